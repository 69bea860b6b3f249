package io.entrain.training.experiment;

import io.entrain.files.AtomicFile;
import io.entrain.files.Directories;
import io.entrain.files.IoFailures;
import io.entrain.files.RetryingFiles;
import io.entrain.files.SafeText;
import io.entrain.training.checkpoint.CheckpointStore;
import io.entrain.training.output.ResultFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/**
 * Puts aside what a new initialisation outdates. Results name only their plastic weights, so those of other synapses, stimuli or targets
 * would pass for current if they stayed in the directory.
 */
final class EarlierNetwork {
  private EarlierNetwork() {}

  /**
   * Moves the results of another network to a folder {@code earlier-N}, and copies the table of neurons there if it loses cells that may be
   * the user's.
   *
   * @param next has the files of the new initialisation
   */
  static void setAside(Path directory, Path next, Consumer<String> warnings) {
    List<Path> stored = ResultFiles.ofNetworkIn(directory);
    List<Path> results = stored.isEmpty() || isSameNetwork(directory, next) ? List.of() : stored;
    List<String> columns = NeuronAttributes.lostColumns(directory, next);
    if (results.isEmpty() && columns.isEmpty()) {
      return;
    }
    Path folder = CheckpointStore.newEarlierFolder(directory);
    if (!columns.isEmpty()) {
      AtomicFile.copy(directory.resolve(NeuronAttributes.FILE), folder.resolve(NeuronAttributes.FILE));
      warnings.accept(
          "%s loses values of the columns %s; the earlier table is kept in %s"
              .formatted(NeuronAttributes.FILE, SafeText.printableWords(String.join(", ", columns)), folder));
    }
    if (!results.isEmpty()) {
      results.forEach(file -> move(file, folder.resolve(directory.relativize(file))));
      warnings.accept("the stored results describe the earlier network, and were moved to " + folder);
    }
  }

  /** Equal arrays give equal files, and each has the digest of the parameters. */
  private static boolean isSameNetwork(Path directory, Path next) {
    return ExperimentFiles.ALL.stream().filter(name -> name.endsWith(".h5"))
        .allMatch(name -> isSame(directory.resolve(name), next.resolve(name)));
  }

  private static boolean isSame(Path earlier, Path next) {
    try {
      return Files.exists(earlier) ? Files.exists(next) && Files.mismatch(earlier, next) < 0 : !Files.exists(next);
    } catch (IOException e) {
      throw IoFailures.reading(earlier, e);
    }
  }

  private static void move(Path file, Path target) {
    Directories.create(Directories.of(target));
    try {
      RetryingFiles.move(file, target);
    } catch (IOException e) {
      throw IoFailures.writing(target, e);
    }
  }
}
