package io.entrain.job.migration;

import io.entrain.config.ConfigException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The lines of a new {@code entrain.conf}, and what the user must know about parameters that are not among them. */
final class Translation {
  private final Path origin;
  private final Map<String, String> lines = new LinkedHashMap<>();
  private final List<String> notes = new ArrayList<>();
  private final List<Obstacle> obstacles = new ArrayList<>();

  /** A parameter that changes results and has no counterpart, unless the user sets {@code key}. */
  private record Obstacle(String key, String message) {}

  Translation(Path origin, OriginalVersion version) {
    this.origin = origin;
    lines.put("learning", version.learning());
  }

  void set(String key, String value) {
    lines.put(key, value);
  }

  void note(String note) {
    notes.add(note);
  }

  /** Stops the import, unless the user chooses a replacement: {@code example} is such a setting. */
  void stop(String problem, String example) {
    obstacles.add(
        new Obstacle(key(example), "%s: %s; to go on, choose a replacement with `set`, such as '%s'".formatted(origin, problem, example)));
  }

  List<String> notes() {
    return List.copyOf(notes);
  }

  /**
   * The text of the file.
   *
   * @param settings lines of the user, which take the place of translated ones
   * @throws ConfigException if a parameter has no counterpart and no replacement
   */
  String text(List<String> settings) {
    Set<String> replaced = settings.stream().map(Translation::key).collect(Collectors.toSet());
    List<String> problems = obstacles.stream().filter(obstacle -> !replaced.contains(obstacle.key)).map(Obstacle::message).toList();
    if (!problems.isEmpty()) {
      throw new ConfigException(String.join("\n", problems));
    }
    StringBuilder text = new StringBuilder("# Translated from " + origin.toString().replaceAll("\\R", " ") + "\n");
    lines.forEach((key, value) -> text.append(replaced.contains(key) ? "# " : "").append(key).append(" = ").append(value).append('\n'));
    settings.forEach(setting -> text.append(setting).append('\n'));
    return text.toString();
  }

  private static String key(String setting) {
    return setting.strip().replaceFirst("(?s)[^\\w.].*", "");
  }
}
