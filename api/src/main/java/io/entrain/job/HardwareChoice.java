package io.entrain.job;

import io.entrain.config.ConfigException;
import io.entrain.experiment.ExperimentFiles;
import io.entrain.simulation.Backend;
import io.entrain.simulation.DeviceFailedException;
import io.entrain.simulation.NetworkSize;
import io.entrain.training.TrainingForecast;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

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
   * @param gpus as in {@link JobContext}
   * @param learns whether the network is trained, which needs more memory
   * @throws ConfigException if a number of GPUs was given that cannot be used
   */
  static Backend backend(@Nullable Integer gpus, Path directory, boolean learns, Reporter reporter) {
    if (gpus == null) {
      return Backend.selected();
    }
    Optional<Backend> offered =
        Optional.ofNullable(reporter.context().devices()).or(() -> Backend.named(Backend.GPU).map(all -> all.using(all.devices().size())));
    // Perturbations leave out the tasks with stimulations, so a number of GPUs is refused for trials only when such a task is to run.
    boolean holds = (learns || gpus == 0) && !ExperimentFiles.stimulations(directory).isEmpty();
    HardwareChoice choice = offered.map(backend -> ofGpus(backend, () -> size(directory, learns), holds, gpus))
        .orElse(new HardwareChoice(0, "This installation does not support GPUs."));
    if (choice.gpus() > 0) {
      return offered.orElseThrow().using(choice.gpus());
    } else if (gpus > 0) {
      throw new ConfigException("`gpu`=" + gpus + ": " + choice.obstacle());
    }
    reporter.warn("processors are used: " + choice.obstacle());
    return Backend.processors();
  }

  private static NetworkSize size(Path directory, boolean learns) {
    NetworkSize size = new TrainingForecast(directory, 1).network();
    return learns ? size : size.withoutLearning();
  }

  /**
   * Chooses among the GPUs that a backend uses.
   *
   * @param network computed only if there are GPUs
   * @param holds whether stimulated neurons must be held at their targets
   * @param wanted number of GPUs; 0: as few as the memory of the network needs
   */
  static HardwareChoice ofGpus(Backend backend, Supplier<NetworkSize> network, boolean holds, int wanted) {
    Optional<String> obstacle = backend.unavailable().or(() -> holds ? backend.unableToHold() : Optional.empty());
    if (obstacle.isPresent()) {
      return new HardwareChoice(0, obstacle.get());
    }
    NetworkSize size = network.get();
    int most = wanted > 0 ? wanted : backend.partitions(1);
    for (int gpus = Math.max(1, wanted); gpus <= most; gpus++) {
      obstacle = backend.unsupported(size, gpus);
      if (obstacle.isEmpty()) {
        return new HardwareChoice(gpus, "");
      }
    }
    return new HardwareChoice(0, obstacle.orElseThrow());
  }

  /** Does work on this hardware. If a GPU fails, says so and does the work again on processors. */
  static <T> T run(Backend backend, Function<Backend, T> work, JobListener listener) {
    try {
      return work.apply(backend);
    } catch (DeviceFailedException e) {
      listener.warn("processors are used: " + e.getMessage() + ".");
      return work.apply(Backend.processors());
    }
  }
}
