package io.entrain.training;

import io.entrain.config.ExperimentConfig;
import io.entrain.engine.simulation.LearnedState;
import io.entrain.files.AtomicFile;
import io.entrain.files.DataFileException;
import io.entrain.files.IoFailures;
import io.entrain.training.checkpoint.CheckpointStore;
import io.entrain.training.checkpoint.TaskCorrelations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The folder in which a failed {@link DeviceCheck} keeps checkpoints and its report. It is created with the first file. A file that cannot
 * be written causes only a warning, so that it does not hide the result of the check.
 */
public final class DeviceEvidence {
  private final Path parent;
  private final Consumer<String> warnings;
  private @Nullable Path folder;

  /** {@code parent}: the directory in which the folder is created. */
  public DeviceEvidence(Path parent, Consumer<String> warnings) {
    this.parent = parent;
    this.warnings = warnings;
  }

  /** Saves the state after the first loop. Returns the directory of the checkpoint, which has this name; empty if it was not written. */
  Optional<Path> save(String name, ExperimentConfig config, LearnedState state, long digest) {
    return write(
        name.replace(' ', '-'),
        directory -> new CheckpointStore(directory, config.digest()).save(1, state, TaskCorrelations.none(1), digest));
  }

  /** Writes {@code report.txt}. Returns the folder; empty if the file was not written. */
  public Optional<Path> report(List<String> lines) {
    return write("", directory -> AtomicFile.writeText(directory.resolve("report.txt"), String.join("\n", lines) + "\n"));
  }

  private Optional<Path> write(String name, Consumer<Path> files) {
    try {
      Path directory = create(name);
      files.accept(directory);
      return Optional.of(directory);
    } catch (DataFileException e) {
      warnings.accept("evidence is not kept: " + e.getMessage());
      return Optional.empty();
    }
  }

  private Path create(String name) {
    try {
      if (folder == null) {
        folder = Files.createTempDirectory(Files.createDirectories(parent), "entrain-devices-");
      }
      return Files.createDirectories(folder.resolve(name));
    } catch (IOException e) {
      throw IoFailures.writing(parent, e);
    }
  }
}
