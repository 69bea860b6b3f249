package io.entrain.fit.teacher;

import static io.entrain.engine.linalg.RateNetworkKernel.TRIALS;

import io.entrain.config.ConfigException;
import io.entrain.engine.linalg.RateNetworkKernel;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.input.TransferFunction;
import io.entrain.random.DrawSequence;
import io.entrain.random.RandomStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Trains a rate network, and copies its weights to spiking neurons. The result depends neither on threads nor on the width of vectors. */
public final class Teacher {
  /** Each unit stands for a group of spiking neurons with the same weights. */
  public static final int UNITS = RateNetworkKernel.UNITS;

  /** The rate of the input neuron that gives all neurons their constant current. */
  public static final double TONIC_HZ = 1000;

  public static final String PHASE = "training the teacher";

  /** The training has diverged if so many batches in a row have no finite gradient, or if the last ones have more than this loss. */
  private static final int MAX_FAILED_BATCHES = 20;
  private static final double MAX_FINAL_LOSS = 10;

  /** A thread predicts so many trials with the same buffers. */
  private static final int PREDICTED_TOGETHER = 16;

  private final TeacherDesign design;
  private final double currentUnit;
  private final InputTraces inputs;
  private final RateNetwork network;
  private final List<Double> losses = new ArrayList<>();
  private Loss loss;

  /**
   * An untrained teacher. Not thread-safe.
   *
   * @param cell the transfer function of the spiking neurons
   * @param inputHz the rates of the input neurons, without the tonic one
   * @throws ConfigException if inputs and outputs do not match
   */
  public Teacher(TeacherDesign design, TransferFunction cell, StepSeries inputHz, Loss loss) {
    loss.requireMatching(inputHz);
    this.design = design;
    this.loss = loss;
    currentUnit = cell.unit();
    inputs = new InputTraces(inputHz, design);
    network = new RateNetwork(design, cell, inputs, inputHz.teacherStepMs(), loss);
  }

  /** Trains a new teacher in all trials, and returns its weights. */
  public static CopiedWeights train(TeacherDesign design, TransferFunction cell, StepSeries inputHz, Loss loss, ProgressListener progress) {
    Teacher teacher = new Teacher(design, cell, inputHz, loss);
    teacher.learn(loss, IntStream.range(0, inputHz.trials().size()).toArray(), progress);
    return teacher.copy();
  }

  /**
   * Trains the present weights in some trials, on the threads of the current job.
   *
   * @param wanted the loss with which this teacher was made, or one in which the outputs mean the same
   * @param progress is called after each batch, on the calling thread; an exception from it ends the training
   * @throws ConfigException if the training diverges
   */
  public void learn(Loss wanted, int[] trials, ProgressListener progress) {
    loss = wanted;
    Backpropagation backpropagation = new Backpropagation(network, inputs, loss);
    Adam adam = new Adam(network.layers(), loss.training().maxLearning());
    Schedule schedule = new Schedule(design, loss.training().canVanish() && design.recurrence() != Recurrence.NONE, inputs.maxSteps());
    RandomStream random = RandomStream.of(design.seed(), "teacher-batches");
    double[] byRates = new double[UNITS];
    int failed = 0;
    while (!schedule.hasEnded()) {
      DrawSequence draws = random.sequence(0, losses.size());
      int[] batch = IntStream.range(0, Backpropagation.BATCH).map(_ -> trials[draws.nextIndex(trials.length)]).toArray();
      Backpropagation.Result result = backpropagation.run(batch, RandomStream.mix(random.key() + losses.size()), byRates);
      losses.add(result.loss());
      failed = adam.step(schedule.learningRate()) ? 0 : failed + 1;
      if (failed == MAX_FAILED_BATCHES) {
        throw diverged("its gradient is no longer finite after " + (losses.size() - failed) + " batches");
      }
      network.publish();
      // The rates of the last batch stand for those of the next one, whose groups so need not wait for each other.
      byRates = penaltyGradient(result.rates());
      schedule.advance(result.loss());
      progress.advanced(PHASE, schedule.position(), design.batches());
    }
    List<Double> last = losses.stream().skip(Math.max(0, losses.size() - MAX_FAILED_BATCHES)).sorted().toList();
    if (!(last.get(last.size() / 2) <= MAX_FINAL_LOSS)) {
      throw diverged("its outputs are far worse than constant ones");
    }
  }

  /**
   * The mean counts that the present weights give in some trials, each in the order of {@link PoissonLoss.Counts}.
   *
   * @param neurons gives those that are wanted in a trial
   * @param repetitions of each trial, with other noise; rounded up to a multiple of four
   */
  public List<float[]> expectedCounts(PoissonLoss counts, int[] trials, IntFunction<int[]> neurons, int repetitions) {
    return Parallel.map(Math.ceilDiv(trials.length, PREDICTED_TOGETHER), part -> {
      TrialGroup group = new TrialGroup(network, inputs, counts);
      return Arrays.stream(trials, part * PREDICTED_TOGETHER, Math.min(trials.length, (part + 1) * PREDICTED_TOGETHER))
          .mapToObj(trial -> expectedCounts(counts, group, trial, neurons.apply(trial), Math.ceilDiv(repetitions, TRIALS))).toList();
    }).stream().flatMap(List::stream).toList();
  }

  private float[] expectedCounts(PoissonLoss counts, TrialGroup group, int trial, int[] neurons, int rounds) {
    long key = RandomStream.of(design.seed(), "teacher-predictions").key();
    float[] sums = new float[counts.bins() * neurons.length];
    int[] copies = IntStream.range(0, TRIALS).map(_ -> trial).toArray();
    for (int round = 0; round < rounds; round++) {
      group.forward(copies, inputs.steps(trial), RandomStream.mix(key + (long) trial * rounds + round));
      for (int i = 0; i < TRIALS; i++) {
        counts.addExpected(neurons, group.outputs(i), 1f / (rounds * TRIALS), sums);
      }
    }
    return sums;
  }

  /** The present weights, for the spiking neurons. */
  public CopiedWeights copy() {
    return new CopiedWeights(network, inputs, loss, design.neurons(), currentUnit, losses.stream().mapToDouble(x -> x).toArray());
  }

  /** The penalty is the mean over the units of {@code (rate / wanted - 1)^2}, times its weight. */
  private double[] penaltyGradient(double[] rates) {
    double wanted = RateNetwork.WANTED_RATE;
    return Vectors.of(UNITS, unit -> 2 * loss.training().ratePenalty() * (rates[unit] / wanted - 1) / wanted / UNITS);
  }

  private static ConfigException diverged(String symptom) {
    return new ConfigException("the training diverged: " + symptom + "; try another seed, or shorter trials");
  }
}
