package io.entrain.conversion;

import io.entrain.comparison.SpikeTrains;
import io.entrain.config.ExperimentConfig;
import io.entrain.experiment.ConstantsFactory;
import io.entrain.experiment.Experiment;
import io.entrain.experiment.ProgressListener;
import io.entrain.experiment.TargetPlan;
import io.entrain.experiment.TaskTables;
import io.entrain.initialisation.TargetRefinement;
import io.entrain.input.RicciardiTransfer;
import io.entrain.linalg.RealArray;
import io.entrain.linalg.Vectors;
import io.entrain.network.NeuronTable;
import io.entrain.network.SynapseTable;
import io.entrain.training.PilotRun;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.DoubleFunction;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Corrects targets for what a network makes of them. A trained network misses the recorded rates in a systematic way: penalties blunt sharp
 * responses, and fluctuating currents make neurons fire more than Ricciardi's formula says. So the network is trained for a short time, and
 * each target moves by half of the difference between the current that the recorded rate needs and the one that the network's own rate
 * needs. Networks with static synapses keep their targets: their noise is not known well enough to compare currents.
 *
 * <p>The pilot run also validates the {@link CouplingStrength}, with the trials that are learned. Couplings amplify what one correction
 * leaves, so it may be repeated. Each repetition has new trials, because corrections would otherwise fit their noise.
 */
public final class PilotRunRefinement implements TargetRefinement {
  private static final int MAX_LOOPS = 20;

  /** Number of trials of all tasks together. */
  private static final int TRIALS = 100;

  private static final int MIN_TRIALS_PER_TASK = 20;
  /** Couplings with a high loop gain make all neurons fluctuate together, so pilot runs need so many times as many trials. */
  private static final int TRIALS_AT_HIGH_GAIN = 4;
  private static final double STEP_SIZE = 0.5;

  /** Largest change of a target, in units of the threshold. */
  private static final double MAX_CHANGE = 0.25;

  /** Differences between lower rates do not count, Hz. */
  private static final double MIN_RATE_HZ = 0.5;

  /** If a network with couplings has a larger correctable error, the corrected targets get another pilot run. */
  private static final double MIN_CORRECTABLE = 0.03;

  private static final int MAX_ROUNDS = 4;
  /** A correction has harmed if the error has grown by this factor. Pilot runs with other trials differ by less. */
  private static final double HARMFUL = 1.5;

  /** Responses below this fraction of the mean rate are too small to choose couplings by. */
  private static final double MIN_MODULATION = 0.2;

  private final double afterMs;
  private final int loops;
  private final int parallel;
  private final @Nullable CouplingStrength couplings;
  private volatile boolean complete;

  /**
   * @param afterMs time of the rates to be learned after the centres of their rows
   * @param loops number of loops of each task that the network will be trained; the pilot run has no more
   * @param parallel number of trials without learning that run at the same time; does not change the result
   * @param couplings chooses their strength; null: they stay as they are, and targets are corrected once
   */
  public PilotRunRefinement(double afterMs, int loops, int parallel, @Nullable CouplingStrength couplings) {
    this.afterMs = afterMs;
    this.loops = Math.max(loops, 1);
    this.parallel = parallel;
    this.couplings = couplings;
  }

  /**
   * The outcome of a pilot run.
   *
   * @param excessHz by how much the rates of the network exceed those to be learned, for each task
   * @param correctable the fraction of the variance of the responses that this is
   * @param unexplained the fraction that the network misses. It is larger if trials differ much, as in an unstable network, because the
   *     excess is then reduced as uncertain
   */
  record Pilot(double strength, List<float[]> excessHz, double correctable, double unexplained) {}

  @Override
  public List<NeuronTable> refine(Experiment draft, int threads, ProgressListener progress) {
    return new PilotRunRefinement(afterMs, loops, parallel, null).refineWithCouplings(draft, threads, progress).targets();
  }

  @Override
  public Refined refineWithCouplings(Experiment draft, int threads, ProgressListener progress) {
    ExperimentConfig config = draft.config();
    if (config.dynamics().synapses().k() > 0) {
      return TargetRefinement.NONE.refineWithCouplings(draft, threads, progress);
    }
    RicciardiTransfer[] transfers = TargetPlan.transfers(config, ConstantsFactory.noiseStrength(config));
    double[] external = draft.model().constants().synapses().externalInput();
    List<NeuronTable> targets = draft.tasks().stream().map(task -> task.targets()).toList();
    List<float[]> targetHz = targets.stream().map(table -> ratesHz(table, transfers, external)).toList();
    int trials = Math.max(MIN_TRIALS_PER_TASK, TRIALS / draft.tasks().size())
        * (couplings != null && couplings.hasHighLoopGain(1) ? TRIALS_AT_HIGH_GAIN : 1);
    Pilot first = run(draft, 1, new PilotRun.Plan(Math.min(loops, MAX_LOOPS), trials, 0), targetHz, threads, progress);
    SynapseTable estimated = draft.model().plasticSynapses();
    if (couplings == null || draft.model().changePenalty() == null
        || (first.correctable() <= MIN_CORRECTABLE && couplings.suffices(first))) {
      List<float[]> excessHz = withWholeBias(first.excessHz(), targetHz, draft.undisturbed().tasks().size());
      return new Refined(corrected(targets, targetHz, excessHz, transfers), estimated);
    }
    // Where couplings amplify errors, these also change with further training, so a short run would mislead.
    complete = true;
    IntFunction<PilotRun.Plan> plan = round -> new PilotRun.Plan(loops, trials, round);
    DoubleFunction<Experiment> weakened = strength -> draft.withPlasticSynapses(couplings.weakened(estimated, strength));
    DoubleFunction<Pilot> pilot = strength -> run(weakened.apply(strength), strength, plan.apply(0), targetHz, threads, progress);
    Pilot best = couplings.choose(loops > MAX_LOOPS ? pilot.apply(1) : first, pilot);
    Experiment chosen = weakened.apply(best.strength());
    List<NeuronTable> refined = correctRepeatedly(
        targets, best, MAX_ROUNDS, (tables, last) -> corrected(tables, targetHz, last.excessHz(), transfers),
        (tables, round) -> run(withTargets(chosen, tables), best.strength(), plan.apply(round), targetHz, threads, progress));
    return new Refined(refined, chosen.model().plasticSynapses());
  }

  /** Whether pilot runs as long as the training were needed. The corrected targets then suit only the weights at its end. */
  public boolean wasComplete() {
    return complete;
  }

  /** Corrects the targets, and again after further pilot runs while the network misses much. A correction that has harmed is undone. */
  static <T> T correctRepeatedly(T targets, Pilot first, int rounds, BiFunction<T, Pilot, T> correct, BiFunction<T, Integer, Pilot> run) {
    T previous = targets;
    T corrected = correct.apply(targets, first);
    Pilot last = first;
    for (int round = 1; round < rounds && last.correctable() > MIN_CORRECTABLE; round++) {
      Pilot next = run.apply(corrected, round);
      if (next.correctable() >= HARMFUL * last.correctable()) {
        return previous;
      }
      previous = corrected;
      corrected = correct.apply(corrected, next);
      last = next;
    }
    return corrected;
  }

  /**
   * Enlarges an excess, so that one step removes all of its bias: the fraction by which the population fires too much. The step is small
   * because the excess of a single neuron is noisy, but the bias is known from all of them.
   *
   * @param undisturbed the number of tasks, the first ones, in which the bias is measured
   */
  static List<float[]> withWholeBias(List<float[]> excessHz, List<float[]> targetHz, int undisturbed) {
    double bias = bias(excessHz, targetHz.subList(0, undisturbed));
    return IntStream.range(0, excessHz.size()).mapToObj(task -> {
      float[] enlarged = excessHz.get(task).clone();
      for (int i = 0; i < enlarged.length; i++) {
        enlarged[i] += (float) ((1 / STEP_SIZE - 1) * bias * targetHz.get(task)[i]);
      }
      return enlarged;
    }).toList();
  }

  /** A rate of 0 stands for a missing target, so its excess does not count. */
  private static double bias(List<float[]> excessHz, List<float[]> targetHz) {
    double excess = 0;
    double wanted = 0;
    for (int task = 0; task < targetHz.size(); task++) {
      float[] rates = targetHz.get(task);
      for (int i = 0; i < rates.length; i++) {
        excess += rates[i] > 0 ? excessHz.get(task)[i] : 0;
        wanted += rates[i];
      }
    }
    return wanted > 0 ? excess / wanted : 0;
  }

  private static Experiment withTargets(Experiment draft, List<NeuronTable> targets) {
    return new Experiment(draft.config(), draft.model(), IntStream.range(0, targets.size()).mapToObj(task -> {
      TaskTables tables = draft.tasks().get(task);
      return new TaskTables(tables.stimulus(), targets.get(task), tables.feedForwardRates(), tables.stimulation());
    }).toList());
  }

  private static List<NeuronTable> corrected(
      List<NeuronTable> targets, List<float[]> targetHz, List<float[]> excessHz, RicciardiTransfer[] transfers) {
    return IntStream.range(0, targets.size())
        .mapToObj(task -> refined(targets.get(task), targetHz.get(task), excessHz.get(task), transfers)).toList();
  }

  private Pilot run(Experiment draft, double strength, PilotRun.Plan plan, List<float[]> targetHz, int threads, ProgressListener progress) {
    ExperimentConfig config = draft.config();
    int neurons = config.population().neurons();
    List<SpikeTrains.Trial> trials = PilotRun.run(draft, plan, threads, parallel, progress)
        .stream().map(spikes -> new SpikeTrains.Trial(spikes.task(), 0, spikes.timesMs(), spikes.neurons())).toList();
    SpikeTrains spikes = new SpikeTrains(neurons, config.time().trainDurationMs(), trials);
    List<float[]> excessHz = ResponseEstimate.excess(spikes, targetHz, config.time().learnEveryMs(), afterMs);
    int undisturbed = draft.undisturbed().tasks().size();
    List<float[]> certainHz = excessHz.subList(0, undisturbed);
    List<float[]> responsesHz = targetHz.subList(0, undisturbed);
    return new Pilot(
        strength, excessHz, fraction(certainHz, certainHz, responsesHz, neurons),
        unexplained(spikes.select(trial -> trial.task() < undisturbed), responsesHz, config.time().learnEveryMs()));
  }

  /** The fraction of the variance of the responses that trials miss. Their noise cancels in the product of the errors of two halves. */
  static double unexplained(SpikeTrains spikes, List<float[]> targetHz, double rowMs) {
    List<SpikeTrains.Trial> byTask = spikes.trials().stream().sorted(Comparator.comparingInt(SpikeTrains.Trial::task)).toList();
    List<List<float[]>> errorsHz = IntStream.range(0, 2).mapToObj(half -> {
      List<SpikeTrains.Trial> trials = IntStream.range(0, byTask.size()).filter(i -> i % 2 == half).mapToObj(byTask::get).toList();
      return ResponseEstimate.ofChanges(new SpikeTrains(spikes.neurons(), spikes.periodMs(), trials), targetHz, rowMs).changes(0);
    }).toList();
    return fraction(errorsHz.getFirst(), errorsHz.getLast(), targetHz, spikes.neurons());
  }

  /** The product of two errors, relative to the variance of the responses. */
  private static double fraction(List<float[]> oneHz, List<float[]> otherHz, List<float[]> targetHz, int neurons) {
    double missed = 0;
    double variance = 0;
    for (int neuron = 0; neuron < neurons; neuron++) {
      double[] target = ofNeuron(targetHz, neuron, neurons);
      double mean = Arrays.stream(target).average().orElse(0);
      missed += Vectors.dot(ofNeuron(oneHz, neuron, neurons), ofNeuron(otherHz, neuron, neurons));
      variance += Arrays.stream(target).map(rate -> (rate - mean) * (rate - mean) + MIN_MODULATION * MIN_MODULATION * mean * mean).sum();
    }
    return missed / variance;
  }

  private static double[] ofNeuron(List<float[]> tables, int neuron, int neurons) {
    return tables.stream()
        .flatMapToDouble(table -> IntStream.range(0, table.length / neurons).mapToDouble(row -> table[row * neurons + neuron]))
        .toArray();
  }

  private static float[] ratesHz(NeuronTable targets, RicciardiTransfer[] transfers, double[] external) {
    int neurons = transfers.length;
    float[] rates = new float[targets.rows().length * neurons];
    for (int i = 0; i < rates.length; i++) {
      double target = targets.get(i / neurons, i % neurons);
      rates[i] = Double.isNaN(target) ? 0 : (float) transfers[i % neurons].rate(target + external[i % neurons]);
    }
    return rates;
  }

  private static NeuronTable refined(NeuronTable targets, float[] targetHz, float[] excess, RicciardiTransfer[] transfers) {
    int neurons = transfers.length;
    RealArray[] rows = IntStream.range(0, targets.rows().length).parallel().mapToObj(row -> {
      double[] values = new double[neurons];
      for (int neuron = 0; neuron < neurons; neuron++) {
        int i = row * neurons + neuron;
        values[neuron] = targets.get(row, neuron) + change(transfers[neuron], targetHz[i], targetHz[i] + excess[i]);
      }
      return RealArray.copyOf(targets.rows()[row].precision(), values, neurons);
    }).toArray(RealArray[]::new);
    return new NeuronTable(targets.neurons(), rows);
  }

  private static double change(RicciardiTransfer transfer, double targetHz, double modelHz) {
    double needed = transfer.meanInput(Math.max(MIN_RATE_HZ, targetHz));
    double reached = transfer.meanInput(Math.max(MIN_RATE_HZ, modelHz));
    return Math.clamp(STEP_SIZE * (needed - reached), -MAX_CHANGE, MAX_CHANGE);
  }
}
