package io.entrain.training;

import io.entrain.cell.NeuronConstants;
import io.entrain.config.CovarianceConfig;
import io.entrain.config.CovarianceFormat;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.NumericsConfig;
import io.entrain.config.RollingWindow;
import io.entrain.config.TimeConfig;
import io.entrain.engine.learning.GainState;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.CorrelationMeter;
import io.entrain.engine.simulation.LearnedState;
import io.entrain.engine.simulation.LocalNetworkPart;
import io.entrain.engine.simulation.NetworkSize;
import io.entrain.engine.simulation.TrialKind;
import io.entrain.engine.simulation.TrialObserver;
import io.entrain.network.InitialActivity;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import io.entrain.training.experiment.ConstantsFactory;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentGenerator;
import io.entrain.training.experiment.RandomTrialInputs;
import io.entrain.training.experiment.TaskTables;
import io.entrain.training.initialisation.InitialPass;
import io.entrain.training.plugin.PluginLoader;
import java.time.Duration;
import java.util.function.ObjLongConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * How fast a backend simulates and trains a network.
 *
 * @param copyRate bytes per second that it reads and writes when it copies arrays
 * @param trialSeconds duration of a trial without learning
 * @param stepSeconds duration of a step of this trial
 * @param updateSeconds duration of an update of P and the weights: what a trial with learning takes longer, divided by the updates
 * @param updateRate bytes of P per second that an update reads and writes; 0 unless it reads all of P and takes a measurable time
 * @param loopSeconds duration of a loop with the measurement of the correlation
 * @param digest digest of the weights after the first loop, which must be the same on all backends
 */
public record BackendSpeed(
    double copyRate, double trialSeconds, double stepSeconds, double updateSeconds, double updateRate, double loopSeconds, long digest) {
  /** Each kind of trial runs at least so often. The first time takes longer, until the code is compiled. */
  private static final int LEAST_TRIALS = 2;

  /**
   * Generates a network in memory: synapses, stimulus and targets of one task.
   *
   * @param threads number of threads that simulate its initial pass
   */
  public static Experiment generate(ExperimentConfig config, PluginLoader plugins, int threads) {
    NeuronConstants constants = ConstantsFactory.of(config, plugins);
    NeuronRange all = new NeuronRange(0, config.population().neurons());
    ExperimentGenerator generator = new ExperimentGenerator(config, all, plugins, ProgressListener.NONE);
    @Nullable SynapseTable staticSynapses = generator.staticSynapses();
    InitialActivity activity = InitialPass.run(config, constants, staticSynapses, threads);
    return Experiment.generated(config, constants, generator, staticSynapses, activity, 1, plugins);
  }

  /**
   * Measures a backend.
   *
   * @param threads number of threads on processors
   * @param atLeast how long trials of each kind are repeated. The fastest one counts
   */
  public static BackendSpeed measure(Backend backend, Experiment experiment, int threads, Duration atLeast) {
    return measure(backend, experiment, threads, atLeast, (_, _) -> {});
  }

  /** As the other method. {@code afterFirstLoop} gets the learned state, which is valid during this call, and its digest. */
  static BackendSpeed measure(
      Backend backend, Experiment experiment, int threads, Duration atLeast, ObjLongConsumer<LearnedState> afterFirstLoop) {
    double copyRate = backend.copyRate(threads);
    Trials trials = new Trials(backend, experiment, threads, atLeast);
    try {
      return measure(trials, experiment, copyRate, trials.firstLoop(afterFirstLoop));
    } finally {
      trials.release();
    }
  }

  private static BackendSpeed measure(Trials trials, Experiment experiment, double copyRate, long digest) {
    TimeConfig time = experiment.config().time();
    long updates = IntStream.rangeClosed(1, time.steps()).filter(time::updatesWeights).count();
    double trial = trials.seconds(TrialKind.TEST, false);
    double update = Math.max(0, trials.seconds(TrialKind.TRAINING, false) - trial) / Math.max(1, updates);
    double loop = trials.seconds(TrialKind.TRAINING, true);
    double rate = update > 0 ? bytesPerUpdate(experiment) / update : 0;
    return new BackendSpeed(copyRate, trial, trial / time.steps(), update, rate, loop, digest);
  }

  /** Runs only the first loop of a measurement. */
  static void trainOnce(Backend backend, Experiment experiment, int threads, ObjLongConsumer<LearnedState> afterFirstLoop) {
    Trials trials = new Trials(backend, experiment, threads, Duration.ZERO);
    try {
      trials.firstLoop(afterFirstLoop);
    } finally {
      trials.release();
    }
  }

  /** Bytes of P that an update reads and writes on average. */
  private static double bytesPerUpdate(Experiment experiment) {
    NumericsConfig numerics = experiment.config().numerics();
    if (numerics.covariance() instanceof CovarianceConfig.Stored stored && !numerics.byRows()) {
      long bytes = DataSizes.of(NetworkSize.of(experiment.config(), experiment.model().plasticSynapses()), 1).memory().covariances();
      boolean pending = stored.format() == CovarianceFormat.FLOAT32 || stored.format() == CovarianceFormat.FLOAT64;
      // P is read in every update, and written only in those that apply the pending ones.
      return pending ? bytes * (1 + 1.0 / GainState.pendingUpdates(numerics)) : 2.0 * bytes;
    }
    return 0;
  }

  /** Runs trials of the network. */
  private static final class Trials {
    private final Experiment experiment;
    private final LocalNetworkPart part;
    private final long atLeastNanos;
    private int loop;

    Trials(Backend backend, Experiment experiment, int threads, Duration atLeast) {
      this.experiment = experiment;
      atLeastNanos = atLeast.toNanos();
      NeuronRange all = new NeuronRange(0, experiment.model().neurons());
      part = LocalNetworkPart.forTraining(backend, experiment.model(), all.split(backend.partitions(threads)), null);
    }

    /** Duration of the fastest trial of a kind. */
    double seconds(TrialKind kind, boolean measured) {
      long begin = System.nanoTime();
      long least = Long.MAX_VALUE;
      for (int count = 0; count < LEAST_TRIALS || System.nanoTime() - begin < atLeastNanos; count++) {
        long start = System.nanoTime();
        run(kind, measured);
        least = Math.min(least, System.nanoTime() - start);
      }
      return least * 1e-9;
    }

    private void run(TrialKind kind, boolean measured) {
      ExperimentConfig config = experiment.config();
      TaskTables tables = experiment.tasks().getFirst();
      TrialObserver observer =
          measured
              ? new CorrelationMeter(
                  RollingWindow.of(config.time()), config.dynamics().learning().correlatedCurrent(), tables.targets(),
                  config.population().neurons())
              : TrialObserver.NONE;
      part.run(kind, new RandomTrialInputs(config, experiment.model().constants(), "training", ++loop, tables), observer);
    }

    /** Gives back the memory of devices. */
    void release() {
      IntStream.range(0, part.ranges().size()).forEach(part::release);
    }

    /** Trains for one loop, and returns the digest of the weights. */
    long firstLoop(ObjLongConsumer<LearnedState> after) {
      run(TrialKind.TRAINING, false);
      long digest = IntStream.range(0, part.ranges().size()).mapToLong(part::weightDigest).sum();
      after.accept(part.learned(), digest);
      return digest;
    }
  }
}
