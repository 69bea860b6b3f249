package io.entrain.job;

import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.NetworkMemory;
import io.entrain.engine.simulation.NetworkSize;
import io.entrain.training.DataSizes;
import io.entrain.training.SpeedEstimate;
import io.entrain.training.TrainingForecast;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.ExperimentFiles;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * What a step of a job asks of the hardware, as far as the choice between processors and GPUs depends on it.
 *
 * @param threads those that would simulate: together if the network learns, and otherwise one trial each. Less than 1 if there are
 *     more networks than processors
 * @param networks number of such networks that are simulated side by side, each with these threads, but all on the same GPUs
 * @param heapBytes memory that they share on processors
 * @param trials the number of trials of each network that form a batch; 0 for training and for the initial pass
 */
record Workload(NetworkSize network, double threads, int networks, long heapBytes, long trials) {
  /** Reading a network takes memory besides the network, and so do its checkpoints. */
  private static final int MEMORY_FACTOR = 2;

  private static final String OVERRIDE = " To use a GPU anyway, set `gpu`=1, or gpus-required on a node.";

  /** A workload without a batch of trials. */
  Workload(NetworkSize network, double threads, int networks, long heapBytes) {
    this(network, threads, networks, heapBytes, 0);
  }

  /** The workload of a data directory. {@code trials}: their number for each task; 0 for training. */
  static Workload of(ExperimentDirectory directory, int trials, JobContext context) {
    ExperimentFiles files = directory.files();
    NetworkSize size = files.storedSize().orElseGet(() -> new TrainingForecast(directory.path(), 1).network());
    if (trials == 0) {
      return of(size, Integer.MAX_VALUE, context);
    }
    long all = (long) trials * files.tasks();
    Workload one = of(size.withoutLearning(), all, context);
    return new Workload(one.network, one.threads, one.networks, one.heapBytes, all);
  }

  /** The workload of a network that has no use for more than {@code maxThreads}. */
  static Workload of(NetworkSize size, long maxThreads, JobContext context) {
    double threads = Math.max(1, Math.min(context.parallelism() / context.jobs(), maxThreads));
    double share = Math.min(1, (double) Runtime.getRuntime().availableProcessors() / context.jobs());
    return new Workload(size, share * threads, context.jobs(), Runtime.getRuntime().maxMemory());
  }

  /** Why processors are the better choice, as sentences; empty if GPUs should be faster, or if the heap is too small. Opens no GPU. */
  Optional<String> reasonForProcessors(Backend gpus) {
    if (networks > 1 && networks * gpus.minDeviceBytes(network) > gpus.deviceBytes()) {
      return Optional.of("A GPU has no room for %d networks side by side.".formatted(networks) + OVERRIDE);
    }
    NetworkMemory memory = DataSizes.of(network, 1).memory();
    long bytes = memory.total() - (network.learns() ? 0 : memory.covariances());
    SpeedEstimate speed = SpeedEstimate.of(network, gpus);
    double onProcessors = network.learns() ? speed.onProcessors(threads) : speed.oneThread() / threads;
    double onGpu = networks * speed.oneThread() / SpeedEstimate.THREADS_PER_GPU + waitingSeconds(gpus, speed);
    if (onGpu <= onProcessors || MEMORY_FACTOR * bytes * networks > heapBytes) {
      return Optional.empty();
    }
    String unit = network.learns() ? "loop" : "trial";
    return Optional.of("A %s takes %s.".formatted(unit, SpeedEstimate.comparison(onProcessors, onGpu)) + OVERRIDE);
  }

  /** For how long a GPU waits in a loop or a trial of every network. */
  private double waitingSeconds(Backend gpus, SpeedEstimate speed) {
    OptionalDouble batch = trials == 0 ? OptionalDouble.empty() : gpus.batchLatencySeconds(network, trials * networks);
    return batch.isPresent() ? batch.getAsDouble() / trials : Math.ceilDiv(networks, gpus.concurrentNetworks(network)) * speed.latency();
  }
}
