package io.entrain.job;

import io.entrain.config.loading.ConfigLoader;
import io.entrain.files.AtomicFile;
import io.entrain.files.DataFileException;
import io.entrain.files.Directories;
import io.entrain.files.TextFile;
import io.entrain.training.checkpoint.CheckpointStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;

/**
 * The beginning of a parameter file that an initialisation has chosen for its rates. Unless the user has edited it, the next
 * initialisation takes it out and chooses anew, so that it gives the network that a new directory would get.
 */
final class ChosenParameters {
  /** A copy of this beginning. It is hidden, so a parameter file that is copied elsewhere counts as the user's. */
  private static final String FILE = ".chosen-parameters";

  private ChosenParameters() {}

  /** Remembers the beginning of the parameter file. */
  static void remember(Path directory, String text) {
    AtomicFile.writeText(directory.resolve(FILE), text);
  }

  static void forget(Path directory) {
    Directories.remove(directory.resolve(FILE));
  }

  /** Whether the parameter file begins with such parameters, and no checkpoint depends on them. */
  static boolean areReplaceableIn(Path directory) {
    Path file = directory.resolve(ConfigLoader.FILE_NAME);
    try {
      return Files.isRegularFile(directory.resolve(FILE)) && TextFile.read(file).startsWith(TextFile.read(directory.resolve(FILE)))
          && new CheckpointStore(directory, "").highestLoop().isEmpty();
    } catch (DataFileException _) {
      return false; // the user has deleted the file, or saved it in another encoding
    }
  }

  /** Runs an initialisation with only the rest of the file, and tells it whether there is any. If it fails, the whole file returns. */
  static <T> T without(Path directory, Function<Boolean, T> initialisation) {
    Path file = directory.resolve(ConfigLoader.FILE_NAME);
    String chosen = TextFile.read(directory.resolve(FILE));
    String whole = TextFile.read(file);
    AtomicFile.writeText(file, whole.substring(chosen.length()));
    forget(directory);
    try {
      return initialisation.apply(whole.length() > chosen.length());
    } catch (RuntimeException e) {
      AtomicFile.writeText(file, whole);
      remember(directory, chosen);
      throw e;
    }
  }
}
