package io.entrain.config.loading;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValue;
import io.entrain.config.ConfigException;
import io.entrain.config.parsing.ParameterFile;
import io.entrain.config.parsing.Problems;
import io.entrain.files.AtomicFileSet;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Settings that a user gives besides {@code entrain.conf}. They take effect as if they stood at the end of this file. An initialisation
 * keeps them in the file {@value #FILE_NAME} of the data directory.
 *
 * @param source where they come from, for messages, such as {@code --set}
 * @param lines each is written like a line of {@code entrain.conf}
 */
public record GivenSettings(String source, List<String> lines) {
  /** Name of the file in a data directory. */
  public static final String FILE_NAME = "init-set.conf";

  public static final GivenSettings NONE = new GivenSettings("", List.of());

  private static final String HEADER =
      """
      # Given to 'entrain init' with --set. These settings take the place of those in entrain.conf.
      """;

  public GivenSettings {
    lines = List.copyOf(lines);
  }

  /**
   * These settings and earlier ones; the later one of the same parameter is valid.
   *
   * @param directory files that they include are relative to it
   * @throws ConfigException if a line cannot be read
   */
  Config over(Config earlier, Path directory) {
    Config all = earlier;
    for (String line : lines) {
      Config setting = ParameterFile.parse(line, source, directory);
      if (setting.isEmpty()) {
        throw new ConfigException("%s '%s': must be KEY = VALUE, such as 'K = 100'".formatted(source, line));
      }
      all = setting.withFallback(all);
    }
    return all;
  }

  /**
   * Checks what can be checked before the directory has a parameter file.
   *
   * @throws ConfigException if a line cannot be read, or names no parameter
   */
  public void requireKnownKeys(Path directory) {
    Problems problems = new Problems();
    KeyCheck.usable(over(ConfigFactory.empty(), directory.toAbsolutePath().normalize()), problems);
    problems.throwIfAny();
  }

  /**
   * Refuses a directory into which this file was copied, because its first initialisation would ignore it.
   *
   * @throws ConfigException if it has the file, but no initialisation
   */
  public static void requireNoCopy(Path directory) {
    if (Files.exists(directory.resolve(FILE_NAME)) && ParameterSnapshot.in(directory).isEmpty()) {
      throw new ConfigException(
          "%s: only records what an initialisation was given; move its lines to the end of %s, and delete it"
              .formatted(directory.resolve(FILE_NAME), ConfigLoader.FILE_NAME));
    }
  }

  /** The lines that the last initialisation of a directory has kept. */
  public static List<String> keptLines(Path directory) {
    return lines(kept(directory)).lines().toList();
  }

  /** The settings that the last initialisation of a directory has kept. */
  static Config kept(Path directory) {
    AtomicFileSet.finish(directory, ParameterSnapshot.FILE_SET);
    Path file = directory.resolve(FILE_NAME);
    return Files.exists(file) ? ParameterFile.read(file, directory) : ConfigFactory.empty();
  }

  /** The content of the file with these settings; empty if there are none. */
  static String text(Config settings) {
    return settings.isEmpty() ? "" : HEADER + lines(settings);
  }

  /** Settings as lines of a parameter file, in alphabetical order. */
  static String lines(Config settings) {
    Map<String, ConfigValue> sorted = new TreeMap<>();
    settings.entrySet().forEach(entry -> sorted.put(entry.getKey(), entry.getValue()));
    StringBuilder lines = new StringBuilder();
    sorted.forEach(
        (path, value) -> lines.append(path).append(" = ").append(value.render(ConfigRenderOptions.concise().setJson(false))).append('\n'));
    return lines.toString();
  }
}
