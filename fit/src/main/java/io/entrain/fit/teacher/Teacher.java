package io.entrain.fit.teacher;

import io.entrain.config.ConfigException;
import io.entrain.engine.linalg.RateNetworkKernel;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.input.TransferFunction;
import io.entrain.random.DrawSequence;
import io.entrain.random.RandomStream;
import java.util.Arrays;
import java.util.stream.IntStream;

/** Trains a rate network, and copies its weights to spiking neurons. The result depends neither on threads nor on the width of vectors. */
public final class Teacher {
  /** Each unit stands for a group of spiking neurons with the same weights. */
  public static final int UNITS = RateNetworkKernel.UNITS;

  /** The rate of the input neuron that gives all neurons their constant current. */
  public static final double TONIC_HZ = 1000;

  public static final String PHASE = "training the teacher";

  private static final int WARM_UP_BATCHES = 50;

  /** The training has diverged if so many batches in a row have no finite gradient, or if the last ones have more than this loss. */
  private static final int MAX_FAILED_BATCHES = 20;
  private static final double MAX_FINAL_LOSS = 10;

  private final TeacherDesign design;
  private final Loss loss;
  private final InputTraces inputs;
  private final RateNetwork network;

  private Teacher(TeacherDesign design, TransferFunction cell, StepSeries inputHz, Loss loss) {
    this.design = design;
    this.loss = loss;
    inputs = new InputTraces(inputHz, design);
    network = new RateNetwork(design, cell, inputs, inputHz.teacherStepMs(), loss);
  }

  /**
   * Trains a teacher on the threads of the current job.
   *
   * @param cell the transfer function of the spiking neurons, which get no other current than that of the copied weights
   * @param inputHz the rates of the input neurons, without the tonic one
   * @param progress is called after each batch, on the calling thread; an exception from it ends the training
   * @throws ConfigException if inputs and outputs do not match, or if the training diverges
   */
  public static CopiedWeights train(TeacherDesign design, TransferFunction cell, StepSeries inputHz, Loss loss, ProgressListener progress) {
    loss.requireMatching(inputHz);
    Teacher teacher = new Teacher(design, cell, inputHz, loss);
    double[] losses = teacher.train(progress);
    return new CopiedWeights(teacher.network, teacher.inputs, loss, design.neurons(), cell.unit(), losses);
  }

  private double[] train(ProgressListener progress) {
    Backpropagation backpropagation = new Backpropagation(network, inputs, loss);
    Adam adam = new Adam(network.layers());
    RandomStream random = RandomStream.of(design.seed(), "teacher-batches");
    double[] losses = new double[design.batches()];
    double[] byRates = new double[UNITS];
    int failed = 0;
    for (int batch = 0; batch < losses.length; batch++) {
      DrawSequence draws = random.sequence(0, batch);
      int[] trials = IntStream.range(0, Backpropagation.BATCH).map(_ -> draws.nextIndex(inputs.trials())).toArray();
      Backpropagation.Result result = backpropagation.run(trials, RandomStream.mix(random.key() + batch), byRates);
      losses[batch] = result.loss();
      failed = adam.step(learningRate(batch + 1)) ? 0 : failed + 1;
      if (failed == MAX_FAILED_BATCHES) {
        throw diverged("its gradient is no longer finite after " + (batch + 1 - failed) + " batches");
      }
      network.publish();
      // The rates of the last batch stand for those of the next one, whose groups so need not wait for each other.
      byRates = penaltyGradient(result.rates());
      progress.advanced(PHASE, batch + 1, losses.length);
    }
    double[] last = Arrays.copyOfRange(losses, Math.max(0, losses.length - MAX_FAILED_BATCHES), losses.length);
    Arrays.sort(last);
    if (!(last[last.length / 2] <= MAX_FINAL_LOSS)) {
      throw diverged("its outputs are far worse than constant ones");
    }
    return losses;
  }

  /** The rate rises at first, and then falls as a cosine. */
  private double learningRate(int batch) {
    double rising = Math.min(1, (double) batch / WARM_UP_BATCHES);
    return design.learningRate() * rising * (1 + StrictMath.cos(Math.PI * batch / (design.batches() + 1))) / 2;
  }

  /** The penalty is the mean over the units of {@code (rate / wanted - 1)^2}, times its weight. */
  private double[] penaltyGradient(double[] rates) {
    double wanted = RateNetwork.WANTED_RATE;
    return Vectors.of(UNITS, unit -> 2 * loss.ratePenalty() * (rates[unit] / wanted - 1) / wanted / UNITS);
  }

  private static ConfigException diverged(String symptom) {
    return new ConfigException("the training diverged: " + symptom + "; try another seed, or shorter trials");
  }
}
