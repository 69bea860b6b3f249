package io.entrain.cluster.transfer;

import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import io.entrain.config.ConfigException;
import io.entrain.config.DatasetReference;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.GivenSettings;
import io.entrain.config.loading.NamedFile;
import io.entrain.config.parsing.ParameterFile;
import io.entrain.files.SafeText;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;

/**
 * Checks that the parameters of a data directory make a node neither compile a plugin nor read a file outside of the directory. Includes
 * are confined wherever parameters are read.
 */
public final class SentParameters {
  static final String NO_PLUGINS =
      "plugins cannot be sent, nor used by a submitted job; copy the directory into the root of the cluster yourself, and use 'submit'";

  private SentParameters() {}

  /**
   * Checks a data directory. What is written is checked first, because loading the parameters opens the files that they name. What is
   * loaded is checked, too, because it can come from {@code param.json}.
   *
   * @param directory absolute and normalised
   * @param settings given in addition to the files of the directory, which need not have any yet
   * @throws ConfigException if a parameter is invalid or not allowed
   */
  public static void check(Path directory, GivenSettings settings) {
    for (String line : settings.lines()) {
      ParameterFile.parse(line, settings.source(), directory).root().forEach((key, value) -> check(key, value, settings.source()));
    }
    for (String name : List.of(ConfigLoader.FILE_NAME, GivenSettings.FILE_NAME)) {
      if (Files.exists(directory.resolve(name))) {
        ParameterFile.read(directory.resolve(name), directory).root().forEach((key, value) -> check(key, value, name));
      }
    }
    if (!Files.exists(directory.resolve(ConfigLoader.FILE_NAME))) {
      settings.requireKnownKeys(directory);
      return;
    }
    for (NamedFile file : NamedFile.in(ConfigLoader.inspect(directory, settings).parameters())) {
      check(file.parameter().key(), file.parameter().value(), file.parameter().origin());
    }
  }

  private static void check(String key, ConfigValue value, String place) {
    switch (value) {
      case ConfigObject block -> block.forEach((name, inner) -> check(key + "." + name, inner, place));
      case ConfigList list -> list.forEach(inner -> check(key, inner, place));
      default -> check(key, String.valueOf(value.unwrapped()), place);
    }
  }

  private static void check(String key, String value, String place) {
    if (value.endsWith(".java")) {
      throw refused(key, value, NO_PLUGINS, place);
    }
    if (DatasetReference.isMeantBy(value) && !isInside(value)) {
      throw refused(key, value, "must name a file in the data directory, by a relative path", place);
    }
  }

  private static boolean isInside(String reference) {
    try {
      Path file = DatasetReference.parse(reference.strip()).file();
      return file.getRoot() == null && !file.normalize().startsWith("..");
    } catch (InvalidPathException _) {
      return false;
    }
  }

  private static ConfigException refused(String key, String value, String rule, String place) {
    return new ConfigException("%s = %s: %s (%s)".formatted(SafeText.printable(key), SafeText.printable(value), rule, place));
  }
}
