package io.entrain.training.plugin;

import io.entrain.config.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Finds source files in the plugin folder, which the operator of this process has chosen. */
final class TrustedSource {
  private TrustedSource() {}

  /**
   * Finds the trusted copy of a source file.
   *
   * @param named the source file that the experiment names
   * @throws ConfigException if the folder has no file of this name, or one with different content
   */
  static Path of(Path named, Optional<Path> folder) {
    if (folder.isEmpty()) {
      throw refuse(
          named, "this node does not compile plugins from source files; its operator can allow a folder of plugins with --plugins");
    }
    Path trusted = folder.get().resolve(named.getFileName());
    if (!Files.isRegularFile(trusted)) {
      throw refuse(named, "must also be in the plugin folder of this node; there is no " + trusted);
    }
    try {
      if (Files.mismatch(named, trusted) != -1) {
        throw refuse(named, "differs from " + trusted + " in the plugin folder of this node");
      }
    } catch (IOException e) {
      throw new ConfigException("plugin " + named + ": cannot be compared with " + trusted + ": " + e.getMessage(), e);
    }
    return trusted;
  }

  private static ConfigException refuse(Path named, String rule) {
    return new ConfigException("plugin " + named + ": " + rule);
  }
}
