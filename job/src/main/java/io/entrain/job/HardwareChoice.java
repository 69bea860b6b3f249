package io.entrain.job;

import io.entrain.config.ConfigException;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.DeviceFailedException;
import io.entrain.engine.simulation.NetworkSize;
import io.entrain.training.experiment.ExperimentDirectory;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The hardware that simulates a network.
 *
 * @param gpus number of GPUs; 0: processors
 * @param obstacle why there is no GPU, as a sentence; empty if there is
 */
record HardwareChoice(int gpus, String obstacle) {
  /**
   * Chooses the hardware for the network of a data directory.
   *
   * @param trials number of trials of each task; 0 for training, which needs more memory
   * @throws ConfigException if a number of GPUs was given that cannot be used
   */
  static Backend backend(JobContext context, ExperimentDirectory directory, int trials) {
    return backend(context, () -> Workload.of(directory, trials, context));
  }

  /** Chooses the hardware for any workload, which is computed only if there are GPUs. */
  static Backend backend(JobContext context, Supplier<Workload> workload) {
    Integer gpus = context.gpus();
    if (gpus == null) {
      return Backend.selected();
    }
    Optional<Backend> offered = offered(context);
    HardwareChoice choice = offered.map(backend -> ofGpus(backend, workload, gpus))
        .orElse(new HardwareChoice(0, "This installation does not support GPUs."));
    if (choice.gpus() > 0) {
      return offered.orElseThrow().using(choice.gpus());
    } else if (gpus > 0) {
      throw new ConfigException("`gpu`=" + gpus + ": " + choice.obstacle());
    }
    context.listener().processorsUsed(choice.obstacle());
    return Backend.processors();
  }

  /** All GPUs that a job may choose from; empty if this installation does not support any. */
  static Optional<Backend> offered(JobContext context) {
    return Optional.ofNullable(context.devices()).or(() -> Backend.named(Backend.GPU).map(all -> all.using(all.devices().size())));
  }

  /**
   * Chooses among the GPUs that a backend uses.
   *
   * @param workload computed only if there are GPUs
   * @param wanted number of GPUs; 0: as few as the memory of the network needs, if they should be faster than processors
   */
  static HardwareChoice ofGpus(Backend backend, Supplier<Workload> workload, int wanted) {
    Optional<String> obstacle = backend.unavailable();
    if (obstacle.isPresent()) {
      return new HardwareChoice(0, obstacle.get());
    }
    Workload work = workload.get();
    NetworkSize size = work.network();
    obstacle = wanted > 0 ? Optional.empty() : backend.unsupported(size.config()).or(() -> work.reasonForProcessors(backend));
    // Here, each GPU simulates other trials of the whole network. A number of GPUs is not refused for this, since shards can divide it.
    if (obstacle.isEmpty() && wanted == 0 && !size.learns()) {
      obstacle = backend.unsupported(size, 1);
    }
    if (obstacle.isPresent()) {
      return new HardwareChoice(0, obstacle.get());
    }
    int most = wanted > 0 ? wanted : backend.partitions(1);
    for (int gpus = Math.max(1, wanted); gpus <= most; gpus++) {
      obstacle = backend.unsupported(size, gpus);
      if (obstacle.isEmpty()) {
        return new HardwareChoice(gpus, "");
      }
    }
    return new HardwareChoice(0, obstacle.orElseThrow());
  }

  /** Does work on this hardware. If a GPU fails, says so and does the work again on processors, unless the context insists on GPUs. */
  static <T> T run(Backend backend, Function<Backend, T> work, JobContext context) {
    try {
      return work.apply(backend);
    } catch (DeviceFailedException e) {
      if (context.insistsOnGpus()) {
        throw e;
      }
      context.listener().processorsUsed(e.getMessage() + ".");
      return work.apply(Backend.processors());
    }
  }
}
