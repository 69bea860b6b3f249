package io.entrain.job.task;

import io.entrain.engine.parallel.ProgressListener;
import io.entrain.engine.simulation.Backend;
import io.entrain.files.DataFileException;
import io.entrain.training.checkpoint.VisibilityTimeout;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.ExperimentIdentity;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** What the process that runs a subtask provides for it. */
public interface Worker {
  /** The number of trials that the task may simulate at the same time. */
  int threads();

  /** Receives the progress of the task, and cancels it by an exception if the job is stopped. */
  ProgressListener progress();

  /** Opens what several tasks need, unless an earlier one has done so with an equal key. Only one value of each type is kept. */
  <T> T shared(Class<T> type, Object key, Supplier<T> open);

  /** Does work on the hardware that suits this number of trials of each task of a network. */
  <T> T onHardware(ExperimentDirectory directory, int trials, Function<Backend, T> work);

  /**
   * Opens a data directory as soon as this process sees its present network.
   *
   * @param identity the {@link ExperimentIdentity} of this network
   */
  default ExperimentDirectory directory(Path path, String identity) {
    return shared(ExperimentDirectory.class, List.of(path, identity), () -> {
      if (!VisibilityTimeout.SHARED.waitUntil(() -> ExperimentIdentity.of(identity).isIn(path))) {
        throw new DataFileException(path, "was removed, or now holds another network", "run the command again");
      }
      return ExperimentDirectory.open(path);
    });
  }
}
