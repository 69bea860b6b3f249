package io.entrain.job.variant;

import io.entrain.config.ConfigException;
import io.entrain.engine.parallel.Parallel;
import io.entrain.engine.simulation.NetworkSize;
import io.entrain.files.RunLockedException;
import io.entrain.job.variant.NetworkResult.State;
import io.entrain.result.provenance.Refits;
import io.entrain.training.LoopSummary;
import io.entrain.training.TrainingForecast;
import io.entrain.training.TrainingListener;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;

/**
 * Initialises, trains and tests networks that differ in some parameters: several side by side, each on one thread, as far as memory
 * permits. If a sweep is interrupted, another one with the same networks continues it and gives the same results.
 */
public final class Sweep {
  /**
   * Options of a sweep.
   *
   * @param loops last loop of each network
   * @param threads number of networks that are trained at the same time
   */
  public record Options(int loops, int trials, int threads, SweepSteps steps) {
    /**
     * @throws ConfigException if a number is too small
     */
    public Options {
      ConfigException.requireAtLeast(1, "loops", loops);
      ConfigException.requireAtLeast(2, "trials", trials); // with one, the explained variance is not known
      ConfigException.requireAtLeast(1, "threads", threads);
    }
  }

  /** Reading the files of a network takes up memory besides the network. */
  private static final double MEMORY_FACTOR = 1.5;

  /** More than any machine has; twice as many are still an integer. */
  private static final int MOST_MEBIBYTES = 1 << 29;

  private final Path directory;
  private final SweepFolder folder;
  private final Options options;
  private final List<SweptNetwork> networks;
  private final SweepListener listener;

  /** Memory that no network uses, MiB. */
  private final Semaphore memory;

  private final int allMemory;

  /**
   * Plans a sweep. Creates only the directories that take the place of networks of another method.
   *
   * @param directory data directory with the parameters that all networks have in common
   * @throws ConfigException if a setting is invalid, or if a network was trained for longer than the others will be
   */
  public Sweep(Path directory, SweepFolder folder, List<Combination> combinations, Options options, SweepListener listener) {
    this.directory = directory;
    this.folder = folder;
    this.options = options;
    this.listener = listener;
    Refits.begin(
        combinations.stream().map(folder::network).toList(), SweptNetwork::directory,
        network -> network.isComplete(options.loops(), options.trials()), listener::notice);
    networks = combinations.stream().map(folder::network).toList();
    networks.forEach(network -> network.requireAtMost(options.loops()));
    allMemory = Math.toIntExact(Runtime.getRuntime().maxMemory() >> 20);
    memory = new Semaphore(allMemory, true);
  }

  /** Estimates the sizes of the networks. It leaves out those with invalid parameters, which the sweep itself reports. */
  public static Stream<NetworkSize> sizes(Path directory, List<Combination> combinations) {
    return combinations.stream().flatMap(combination -> {
      try {
        return Stream.of(new TrainingForecast(directory, combination.given(SweepFolder.OPTION), 1).network());
      } catch (RuntimeException _) {
        return Stream.empty();
      }
    });
  }

  /** The networks that an earlier sweep has trained and tested. */
  public List<Combination> complete() {
    return networks.stream().filter(network -> network.isComplete(options.loops(), options.trials())).map(SweptNetwork::combination)
        .toList();
  }

  /** Number of loops that were trained already, in all networks together. */
  public int loopsDone() {
    return networks.stream().mapToInt(SweptNetwork::trained).sum();
  }

  /** Runs the sweep and returns the result of each network. If one fails, the others continue. */
  public List<NetworkResult> run() {
    folder.create();
    return Parallel.withThreads(options.threads(), () -> Parallel.map(networks, network -> {
      NetworkResult result;
      try {
        result = result(network);
      } catch (OutOfMemoryError _) {
        result = failed(network, options.steps().outOfMemory((long) estimate(network) << 20));
      }
      listener.ended(result);
      return result;
    }));
  }

  /** Whether the network with this index is trained and tested. */
  public boolean isComplete(int network) {
    return networks.get(network).isComplete(options.loops(), options.trials());
  }

  /** The memory that the network with this index needs; 0 if that is not known. */
  public long estimatedBytes(int network) {
    try {
      return (long) estimate(networks.get(network)) << 20;
    } catch (RuntimeException _) {
      return 0; // the network fails for the same reason when it is run, and the others go on
    }
  }

  /**
   * Trains and tests one network, but does not report its end: a later {@link #run} finds it complete, or tries it again.
   *
   * @throws OutOfMemoryError if it needs a larger heap
   */
  public void runOne(int network) {
    folder.create();
    result(networks.get(network));
  }

  public SweepFolder folder() {
    return folder;
  }

  /** Trains and tests a network when there is enough memory. One that runs out of memory is tried once more, without any other. */
  private NetworkResult result(SweptNetwork network) {
    NetworkResult result;
    try {
      try {
        result = withMemory(Math.min(estimate(network), allMemory), network);
      } catch (OutOfMemoryError _) {
        result = withMemory(allMemory, network);
      }
    } catch (OutOfMemoryError e) {
      throw e; // another node may have enough
    } catch (CancellationException _) {
      result = stopped(network);
    } catch (RuntimeException | Error e) {
      if (e.getCause() instanceof RunLockedException && options.steps().retriesWhenLocked()) {
        throw e;
      }
      result = failed(network, e.getMessage() == null ? e.toString() : e.getMessage().replaceAll("\\R", "; "));
    }
    return result;
  }

  private static NetworkResult failed(SweptNetwork network, String reason) {
    return NetworkResult.incomplete(network.combination(), network.directory(), State.FAILED, reason, 0);
  }

  private NetworkResult withMemory(int mebibytes, SweptNetwork network) {
    memory.acquireUninterruptibly(mebibytes);
    try {
      return trained(network);
    } finally {
      memory.release(mebibytes);
    }
  }

  /** Memory that a network needs, MiB. */
  private int estimate(SweptNetwork network) {
    long bytes = new TrainingForecast(directory, network.given(), 1).sizes().memory().total();
    return Math.clamp(Math.round(MEMORY_FACTOR * (bytes >> 20)), 1, MOST_MEBIBYTES);
  }

  private NetworkResult trained(SweptNetwork network) {
    if (!listener.stopRequested()) {
      network.initialise(options.steps());
      network.train(options.steps(), options.loops(), new Training());
    }
    return network.trained() < options.loops() ? stopped(network) : network.test(options.steps(), options.trials());
  }

  private static NetworkResult stopped(SweptNetwork network) {
    int done = network.trained();
    String where = done == 0 ? "before the first checkpoint" : "after loop " + done;
    return NetworkResult.incomplete(network.combination(), network.directory(), State.STOPPED, "stopped " + where, done);
  }

  /** Passes what happens to a network to the listener of the sweep. */
  private final class Training implements TrainingListener {
    @Override
    public void loopCompleted(LoopSummary summary) {
      listener.loopCompleted();
    }

    @Override
    public boolean stopRequested() {
      return listener.stopRequested();
    }
  }
}
