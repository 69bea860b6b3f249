package io.entrain.training;

import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.GivenSettings;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.NetworkSize;
import io.entrain.network.InitialActivity;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import io.entrain.recordings.VectorReader;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentGenerator;
import io.entrain.training.experiment.TargetPlan;
import io.entrain.training.plugin.PluginLoader;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * What the training of an experiment will need on this machine. Nothing is written to the data directory, which need not be initialised.
 */
public final class TrainingForecast {
  /**
   * The measured network has at most this many neurons, and at most this many bytes of covariances. Its data then exceed the cache, as
   * those of larger networks do. Machines with many processors need more neurons, so that each thread has enough.
   */
  private static final int MOST_NEURONS = 10_240;

  private static final int NEURONS_PER_PROCESSOR = 2048;
  private static final long MOST_BYTES = 256L << 20;

  /** The measured network has at least this many neurons for each input of a neuron. */
  private static final int NEURONS_PER_INPUT = 4;

  /** Duration of one measurement at least, because the clock for processor time is coarse on some systems; and of all together at most. */
  private static final long LEAST_NANOS = 200_000_000;

  private static final long MOST_NANOS = 8_000_000_000L;
  private static final int LEAST_LOOPS = 3;
  private static final int ENOUGH_SLOWER = 5;

  /** Durations that differ by less than this part are taken as equal. */
  private static final double SIMILAR = 0.05;

  /** Number of neurons whose plastic inputs are drawn to compute sizes. */
  private static final int SAMPLED_ROWS = 1024;

  private final Path directory;
  private final GivenSettings given;
  private final ExperimentConfig config;
  private final PluginLoader plugins = PluginLoader.ofAnySource();
  private final DataSizes sizes;
  private final NetworkSize network;

  /**
   * Reads the parameters of a data directory.
   *
   * @throws ConfigException if a parameter is invalid
   */
  public TrainingForecast(Path directory, int tasks) {
    this(directory, GivenSettings.NONE, tasks);
  }

  /** As the other constructor, with settings besides {@code entrain.conf}. */
  public TrainingForecast(Path directory, GivenSettings given, int tasks) {
    this.directory = directory;
    this.given = given;
    config = ConfigLoader.inspect(directory, given).experiment();
    network = NetworkSize.of(config, somePlasticSynapses());
    sizes = DataSizes.of(network, tasks);
  }

  /**
   * Duration of a loop.
   *
   * @param seconds estimated duration with the whole network
   */
  public record LoopTime(int threads, double seconds) {}

  /**
   * Estimated durations of a loop.
   *
   * @param measuredNeurons number of neurons in the network that was measured; if there are more, the time is proportional to their number
   * @param times for ascending numbers of threads
   */
  public record Speed(int measuredNeurons, List<LoopTime> times) {
    /** The fastest choice; of similar ones, that with the fewest threads. */
    public LoopTime best() {
      double least = times.stream().mapToDouble(LoopTime::seconds).min().orElseThrow();
      return times.stream().filter(time -> time.seconds() * (1 - SIMILAR) <= least).findFirst().orElseThrow();
    }
  }

  /** Memory and disk space. */
  public DataSizes sizes() {
    return sizes;
  }

  /** Size of the network, from which follows the memory that it needs on a device. */
  public NetworkSize network() {
    return network;
  }

  /** The synaptic delay, ms. */
  public double delayMs() {
    return config.time().synapticDelayMs();
  }

  /** How often the nodes of a cluster exchange spikes in a loop: once in every synaptic delay, and before every update of the weights. */
  public int exchanges() {
    return SpeedEstimate.exchanges(config.time());
  }

  private SynapseTable somePlasticSynapses() {
    int neurons = config.population().neurons();
    NeuronRange some = new NeuronRange(0, Math.min(neurons, SAMPLED_ROWS));
    InitialActivity silence = new InitialActivity(new int[neurons], new double[neurons], 0, 0, 0);
    return new ExperimentGenerator(config, some, plugins, ProgressListener.NONE).plasticSynapses(TargetPlan.generated(1), silence);
  }

  /**
   * Trains a network in memory for some seconds, with different numbers of threads. Each of its neurons has as many inputs as in the
   * experiment. If the experiment is large, the network has fewer neurons.
   *
   * @param processors largest number of threads
   * @throws ConfigException if the parameters do not permit fewer neurons
   */
  public Speed measure(int processors) {
    int neurons = measuredNeurons(processors);
    Experiment sample = sample(neurons, processors);
    double scale = (double) config.population().neurons() / neurons;
    List<LoopTime> times = new ArrayList<>();
    for (int threads = 1; threads < 2 * processors; threads *= 2) {
      int used = Math.min(threads, processors);
      times.add(new LoopTime(used, scale * secondsPerLoop(NetworkTrainer.whole(Backend.processors(), sample, used))));
    }
    return new Speed(neurons, times);
  }

  private int measuredNeurons(int processors) {
    int neurons = config.population().neurons();
    int inputs = Math.max(sizes.plasticInputs(), 2 * config.dynamics().synapses().k());
    long bytesPerNeuron = Math.max(1, sizes.memory().covariances() / neurons);
    long most = Math.min(Math.max(MOST_NEURONS, (long) NEURONS_PER_PROCESSOR * processors), MOST_BYTES / bytesPerNeuron);
    return (int) Math.min(neurons, Math.max(most, (long) NEURONS_PER_INPUT * inputs));
  }

  private Experiment sample(int neurons, int threads) {
    int all = config.population().neurons();
    ExperimentConfig smaller =
        neurons == all ? config : ConfigLoader.resized(directory, given, neurons, dataset -> VectorReader.read(dataset, all)).experiment();
    return BackendSpeed.generate(smaller, plugins, threads);
  }

  /**
   * Duration of a loop on an idle machine: the processor time of the calling thread, which computes or waits actively during the whole
   * loop. Loops are slower at first, until the code is compiled, so the fastest ones count. Ends when no more are faster than those before.
   */
  private static double secondsPerLoop(NetworkTrainer trainer) {
    ThreadMXBean clock = ManagementFactory.getThreadMXBean();
    long begin = System.nanoTime();
    double least = Double.POSITIVE_INFINITY;
    int loop = 0;
    for (int slower = 0; slower < ENOUGH_SLOWER && (loop < LEAST_LOOPS || System.nanoTime() - begin < MOST_NANOS); slower++) {
      int first = loop;
      long start = clock.getCurrentThreadCpuTime();
      long nanos;
      do {
        trainer.run(0, new PlannedLoop(++loop, 0, true, 0));
        nanos = clock.getCurrentThreadCpuTime() - start;
      } while (nanos < LEAST_NANOS);
      double seconds = nanos * 1e-9 / (loop - first);
      if (seconds < least * (1 - SIMILAR)) {
        slower = 0;
      }
      least = Math.min(least, seconds);
    }
    return least;
  }
}
