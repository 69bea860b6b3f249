package io.entrain.training;

import io.entrain.cell.NeuronConstants;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.RollingWindow;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.CorrelationMeter;
import io.entrain.engine.simulation.DrawnInputs;
import io.entrain.engine.simulation.LearnedState;
import io.entrain.engine.simulation.LocalNetworkPart;
import io.entrain.engine.simulation.RemoteSpikes;
import io.entrain.engine.simulation.TrialInputs;
import io.entrain.engine.simulation.TrialKind;
import io.entrain.engine.simulation.TrialObserver;
import io.entrain.engine.simulation.TrialTime;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;
import io.entrain.training.checkpoint.ExperimentDigest;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.NetworkCut;
import io.entrain.training.experiment.RandomTrialInputs;
import io.entrain.training.experiment.TaskTables;
import io.entrain.training.experiment.VariedTrials;
import io.entrain.training.metrics.CorrelationSum;
import io.entrain.training.metrics.PartSummary;
import io.entrain.training.metrics.Validation;
import io.entrain.training.metrics.ValidationMeter;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Trains the shards of a network that are placed on this process, loop by loop. Callers run each shard on a separate thread; a shard may
 * use further threads internally. Within a loop, the shards run in lockstep with each other and with those of other processes.
 */
public final class NetworkTrainer {
  /** With fewer neurons, a thread spends more time waiting for others than computing. */
  private static final int NEURONS_PER_THREAD = 1000;

  /** Drawing its noise takes several times as long as the rest of a step of a neuron. */
  private static final int NOISY_NEURONS_PER_THREAD = 400;

  private final ExperimentConfig config;
  private final NeuronConstants constants;
  private final List<TaskTables> tasks;
  private final Optional<VariedTrials> varied;
  private final ExperimentDigest digest;
  private final NetworkCut cut;
  private final LocalNetworkPart part;

  private NetworkTrainer(Backend backend, Experiment experiment, NetworkCut cut, @Nullable RemoteSpikes remote) {
    config = experiment.config();
    constants = experiment.model().constants();
    tasks = experiment.trainedTasks();
    varied = VariedTrials.of(experiment);
    digest = experiment.digest();
    this.cut = cut;
    part = LocalNetworkPart.forTraining(backend, experiment.model(), cut.partitions(), remote);
  }

  /**
   * Reads the shards of this process from an initialised data directory, and trains them on processors.
   *
   * @param ranges neurons of each shard of this process, ascending
   * @param threads number of threads per shard
   * @param remote spikes of the neurons that other processes simulate; null: there are none
   */
  public static NetworkTrainer open(ExperimentDirectory directory, List<NeuronRange> ranges, int threads, @Nullable RemoteSpikes remote) {
    return of(Backend.processors(), Experiment.read(directory, new NetworkCut(ranges, 1).neurons()), ranges, threads, remote);
  }

  /** As {@link #open}, on the hardware of {@code backend}, for an experiment that was read for these neurons. */
  public static NetworkTrainer of(
      Backend backend, Experiment experiment, List<NeuronRange> ranges, int threads, @Nullable RemoteSpikes remote) {
    return new NetworkTrainer(backend, experiment, new NetworkCut(ranges, backend.partitions(threads)), remote);
  }

  /** Creates a trainer for the whole network as one shard. */
  static NetworkTrainer whole(Backend backend, Experiment experiment, int threads) {
    NeuronRange all = new NeuronRange(0, experiment.config().population().neurons());
    return of(backend, experiment, List.of(all), threads, null);
  }

  /** The number of threads that simulate one network of this size, without noise, fastest on this machine. */
  public static int usefulThreads(int neurons) {
    return Math.clamp(neurons / NEURONS_PER_THREAD, 1, Runtime.getRuntime().availableProcessors());
  }

  /** The number of threads that simulate the network of these parameters fastest on this machine. */
  public static int usefulThreads(ExperimentConfig config) {
    return Math.min(maxThreads(config), Runtime.getRuntime().availableProcessors());
  }

  /** The same on a machine with any number of processors. */
  static int maxThreads(ExperimentConfig config) {
    int each = config.dynamics().noise().isZero() ? NEURONS_PER_THREAD : NOISY_NEURONS_PER_THREAD;
    return Math.max(1, config.population().neurons() / each);
  }

  /** Neurons of each shard of this process. */
  public List<NeuronRange> ranges() {
    return cut.shards();
  }

  /** Number of tasks in which the network is trained. */
  public int tasks() {
    return tasks.size();
  }

  /** Digest of the synapses, stimulus and targets of all shards of this process. */
  public ExperimentDigest experimentDigest() {
    return digest;
  }

  /** Weights and P of all shards of this process. Use them between loops only. */
  public LearnedState state() {
    return part.learned();
  }

  /** Bytes that a copy of {@link #state} needs on the heap. */
  public long learnedBytes() {
    return part.learnedBytes();
  }

  /**
   * Runs one shard through a loop on the calling thread. Other callers must run all other shards through the same loop at the same time.
   *
   * @param shard index of the shard in {@link #ranges}
   * @param planned the loop, and the validation that follows it
   * @throws io.entrain.engine.learning.DivergenceException if the error of a neuron is not finite, in any shard of this process
   * @throws io.entrain.engine.simulation.NetworkPartLostException if the loop was aborted or another process was lost; no shard can run
   *     again then
   */
  public PartSummary run(int shard, PlannedLoop planned) {
    NeuronRange range = cut.shards().get(shard);
    VariedTrials.Trial trial = varied.map(trials -> trials.of(planned.loop(), planned.task(), planned.guidance()))
        .orElseGet(() -> new VariedTrials.Trial(tasks.get(planned.task()), planned.guidance()));
    TaskTables tables = trial.tables();
    TrialInputs inputs =
        new RandomTrialInputs(config, constants, "training", planned.loop(), tables, trial.guidance()).antithetic(tasks.size());
    CorrelationMeter meter = planned.measure() ? meter(inputs.targets()) : null;
    long spikes = cut.run(part, shard, planned.loop(), TrialKind.TRAINING, inputs, meter == null ? TrialObserver.NONE : meter);
    TrialTime time = cut.time(part, shard);
    CorrelationSum correlations =
        meter == null ? null : CorrelationSum.of(tables.withoutHeld(meter.correlations()), range.from(), range.to());
    Validation.Sums validation = planned.validationTrials() > 0 ? validate(shard, planned) : null;
    return new PartSummary(
        range, spikes, correlations, cut.sum(shard, part::weightDigest), cut.sum(shard, part::takeSaturated), validation, time);
  }

  /** Runs trials of all tasks without learning. They have the same noise after every loop, so that only the weights make a difference. */
  private Validation.Sums validate(int shard, PlannedLoop planned) {
    NeuronRange range = cut.shards().get(shard);
    Validation.Sums sums = Validation.Sums.NONE;
    for (TaskTables tables : tasks) {
      ValidationMeter meter =
          new ValidationMeter(
              RollingWindow.of(config.time()), config.dynamics().learning().correlatedCurrent(), tables.targets(), range);
      // The noise of antithetic pairs can be measured only between two halves, each of which has whole pairs.
      boolean paired = planned.validationTrials() > 2 && tables.trialCurrents().isPresent();
      for (int trial = 0; trial < planned.validationTrials(); trial++) {
        if (paired && trial == 2 * Math.ceilDiv(planned.validationTrials(), 4)) {
          meter.endFirstHalf(trial);
        }
        DrawnInputs inputs = new RandomTrialInputs(config, constants, "validation", trial, tables);
        cut.run(part, shard, planned.loop(), TrialKind.TEST, paired ? inputs.antithetic(1) : inputs, meter);
      }
      sums = sums.plus(meter.sums(planned.validationTrials(), neuron -> part.learned().inDegree(neuron) > 0 && !tables.isHeld(neuron)));
    }
    return sums;
  }

  /**
   * Aborts the running loop: its threads fail with a {@link io.entrain.engine.simulation.NetworkPartLostException}. May be called from any
   * thread.
   */
  public void abort(String reason) {
    part.abort(reason);
  }

  /** Gives back the memory of devices that a shard uses. No shard can run any more. */
  public void release(int shard) {
    cut.release(part, shard);
  }

  private CorrelationMeter meter(NeuronTable targets) {
    return new CorrelationMeter(
        RollingWindow.of(config.time()), config.dynamics().learning().correlatedCurrent(), targets, config.population().neurons());
  }
}
