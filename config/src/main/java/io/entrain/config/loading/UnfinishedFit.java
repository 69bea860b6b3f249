package io.entrain.config.loading;

import io.entrain.config.ConfigException;
import io.entrain.files.AtomicFileSet;
import io.entrain.files.SafeText;
import java.nio.file.Files;
import java.nio.file.Path;

/** A directory whose fit has not made its network yet. Only the plan knows its seed and settings, so nothing but the fit can go on. */
public final class UnfinishedFit {
  /** The file that a fit writes first. */
  public static final String PLAN_FILE = "fit-plan.json";

  private UnfinishedFit() {}

  /** Throws a {@link ConfigException} for such a directory. */
  public static void refuse(Path directory) {
    if (!Files.exists(directory.resolve(PLAN_FILE))) {
      return;
    }
    AtomicFileSet.finish(directory, ParameterSnapshot.FILE_SET);
    if (!Files.exists(directory.resolve(ParameterSnapshot.FILE_NAME))) {
      throw new ConfigException(
          "%s: its fit has not made the network yet; if it was interrupted, repeat it, or go on with 'entrain fit %s'"
              .formatted(directory, SafeText.shellWord(directory.toString())));
    }
  }
}
