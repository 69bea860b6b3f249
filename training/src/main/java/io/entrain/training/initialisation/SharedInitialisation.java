package io.entrain.training.initialisation;

import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.files.DataFileException;
import io.entrain.files.IoFailures;
import io.entrain.network.Coverage;
import io.entrain.network.InitialActivity;
import io.entrain.training.checkpoint.CheckpointPart;
import io.entrain.training.checkpoint.CheckpointStore;
import io.entrain.training.experiment.CopiedNetwork;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.ExperimentFiles;
import io.entrain.training.metrics.CurrentStatistics;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/**
 * Initialises a data directory with several processes, none of which has the whole network in memory. Each process generates the synapses
 * onto its neurons and runs its part of the initial pass ({@link InitialPassRunner}). This class combines the measurements and saves them.
 * Synapses, stimulus and targets are not saved: they are generated again when they are needed.
 */
public final class SharedInitialisation {
  private static final String PARTS = "init-r*-n*.h5";

  private final ExperimentDirectory directory;
  private final ExperimentConfig config;

  public SharedInitialisation(ExperimentDirectory directory) {
    this.directory = directory;
    this.config = directory.loaded().experiment();
  }

  /** Whether the directory is initialised, by one process or by several. */
  public boolean isComplete() {
    return directory.files().complete();
  }

  /**
   * Checks that the weights are not those of a teacher and, if the directory is initialised, that the parameters have not changed since.
   *
   * @throws ConfigException naming each parameter that has changed, with both values
   */
  public void requireTrainable() {
    CopiedNetwork.refuseTraining(directory.path(), config);
    if (isComplete()) {
      Experiment.requireInitialised(directory);
    }
  }

  /**
   * Checks that no checkpoints would become useless.
   *
   * @throws ConfigException if the directory contains checkpoints
   */
  public void requireNoCheckpoints() {
    requireNoCheckpoints(directory.path(), config);
  }

  /**
   * Combines the measurements of all processes and saves them. After this, the directory is initialised.
   *
   * @param parts the parts of all processes; each neuron must be in exactly one
   * @param otherFiles writes files that become valid together with the initialisation
   * @throws DataFileException if a part cannot be read, if neurons are missing, or if the result cannot be written; the directory is then
   *     not initialised
   */
  public InitReport complete(int tasks, List<CheckpointPart> parts, Consumer<ExperimentFiles> otherFiles) {
    int neurons = config.population().neurons();
    Coverage.findGapOrOverlap(parts.stream().map(CheckpointPart::neurons).toList(), neurons)
        .ifPresent(
            flaw -> {
              throw new DataFileException(
                  directory.path(), "the measurements do not match the network: " + flaw, "each neuron must be in exactly one part");
            });
    int[] counts = new int[neurons];
    CurrentStatistics statistics = new CurrentStatistics(config.time().skippedSteps(), config.samples().initialPass(), neurons);
    for (CheckpointPart part : parts) {
      InitialPartFile.read(directory, part, counts, statistics);
    }
    InitialActivity activity = InitialPass.activity(config.time(), config.population(), counts, statistics);
    InitReport report = directory.files().replace(_ -> {}, files -> {
      otherFiles.accept(files);
      files.writeInitial(activity, tasks);
      files.writeParameters(directory.loaded());
      Optional<String> synchrony = SynchronyCheck.warning(config, activity.synchrony(), null);
      return InitReport.of(config, activity, tasks, synchrony.stream().toList(), synchrony);
    });
    removeParts();
    return report;
  }

  /** Deletes the temporary files of all processes, including those of failed ones. Must not be called during an initial pass. */
  public void removeParts() {
    try (DirectoryStream<Path> parts = Files.newDirectoryStream(directory.path(), PARTS)) {
      for (Path part : parts) {
        Files.deleteIfExists(part);
      }
    } catch (IOException e) {
      throw new DataFileException(directory.path(), "the temporary files " + PARTS + " cannot be deleted", IoFailures.reason(e), e);
    }
  }

  public static void requireNoCheckpoints(Path directory, ExperimentConfig config) {
    OptionalInt loop = new CheckpointStore(directory, config.digest()).highestLoop();
    if (loop.isPresent()) {
      throw new ConfigException(
          "%s: holds checkpoints of a training (highest loop: %d), which need this network; use another directory, or delete ckpt*.json"
              .formatted(directory, loop.getAsInt()));
    }
  }
}
