package io.entrain.training.experiment;

import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.loading.ParameterSnapshot;
import io.entrain.files.TextFile;
import io.entrain.input.TaskInputs;
import java.nio.file.Files;
import java.nio.file.Path;

/** What a network with the weights of a teacher refuses. They are its initial weights, and it has no checkpoint. */
public final class CopiedNetwork {
  private CopiedNetwork() {}

  /** Throws a {@link ConfigException} if the network has such weights. */
  public static void refuseTraining(Path directory, ExperimentConfig config) {
    if (config.dynamics().learning().rule().hasCopiedWeights()) {
      throw new ConfigException(
          directory + ": its weights are copied from a teacher (learning = teacher), and training by least squares would destroy them; "
              + "the network is complete, so test, perturb or export it");
    }
  }

  /** A sweep trains its variants by least squares. */
  public static void refuseSweep(Path directory) {
    if (ParameterSnapshot.learningRule(directory).hasCopiedWeights()) {
      throw new ConfigException(
          directory + ": its weights are copied from a teacher, but 'sweep' trains by least squares; make a fit for each value with `set`");
    }
  }

  /** Refuses the directory of a task for a job that would make its network anew. */
  public static void refuseTask(Path directory, String job) {
    Path stored = directory.resolve(ExperimentFiles.PARAMETERS); // entrain.conf may have been edited since
    if (Files.isRegularFile(stored) && TextFile.read(stored).contains(TaskInputs.class.getName())) {
      throw new ConfigException(
          "%s: has a network that has learned a task, which '%s' would replace by one that learns by least squares; use a new directory"
              .formatted(directory, job));
    }
  }
}
