package io.entrain.config.loading;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigSyntax;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import io.entrain.config.ConfigException;
import io.entrain.config.LearningRule;
import io.entrain.config.Parameter;
import io.entrain.config.catalog.ParameterCatalog;
import io.entrain.config.expression.ValueText;
import io.entrain.files.AtomicFileSet;
import io.entrain.files.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/**
 * The parameters with which a data directory was initialised, so that later commands can report changes.
 *
 * @param values value with unit of each parameter
 */
public record ParameterSnapshot(Map<String, String> values) {
  /** Name of the file with the snapshot. A data directory is initialised if it contains this file. */
  public static final String FILE_NAME = "param.json";

  /** Name of the {@link AtomicFileSet} to which this file and the others of an initialisation belong. */
  public static final String FILE_SET = "init";

  private static final String ABSENT = "absent";

  public ParameterSnapshot {
    values = Map.copyOf(values);
  }

  public static ParameterSnapshot of(List<Parameter> parameters) {
    Map<String, String> values = new TreeMap<>();
    parameters.forEach(parameter -> values.put(parameter.key(), parameter.text()));
    return new ParameterSnapshot(values);
  }

  /**
   * Parses the output of {@link #json}.
   *
   * @throws ConfigException if the text is something else
   */
  public static ParameterSnapshot parse(String json) {
    try {
      Config config = ConfigFactory.parseString(json, ConfigParseOptions.defaults().setSyntax(ConfigSyntax.JSON));
      Map<String, String> values = new TreeMap<>();
      for (Map.Entry<String, ConfigValue> entry : config.root().entrySet()) {
        values.put(entry.getKey(), String.valueOf(entry.getValue().unwrapped()));
      }
      return new ParameterSnapshot(values);
    } catch (com.typesafe.config.ConfigException e) {
      throw new ConfigException("the recorded parameters cannot be read: " + e.getMessage(), e);
    }
  }

  /** The snapshot in a data directory; empty if the directory is not initialised, or if the file cannot be read. */
  static Optional<ParameterSnapshot> in(Path directory) {
    AtomicFileSet.finish(directory, FILE_SET);
    Path file = directory.resolve(FILE_NAME);
    try {
      return Files.exists(file) ? Optional.of(parse(Files.readString(file))) : Optional.empty();
    } catch (IOException | ConfigException _) {
      return Optional.empty();
    }
  }

  /** The rule with which a directory was initialised, whatever its parameter file says now; the default one if it records none. */
  public static LearningRule learningRule(Path directory) {
    Path file = directory.resolve(FILE_NAME);
    String json = Files.isRegularFile(file) ? TextFile.read(file) : "{}";
    try {
      return ValueText.choice("learning", parse(json).values.getOrDefault("learning", ""), LearningRule.values());
    } catch (ConfigException _) {
      return LearningRule.BALANCED; // a damaged file is reported when the network is opened
    }
  }

  /** The seed, if it was recorded. */
  Optional<Seed> seed() {
    try {
      return Optional.of(new Seed(OptionalLong.of(Long.parseLong(values.getOrDefault(Seed.KEY, ""))), FILE_NAME));
    } catch (NumberFormatException _) {
      return Optional.empty();
    }
  }

  /** A JSON object with one string per parameter. */
  public String json() {
    ConfigRenderOptions options = ConfigRenderOptions.defaults().setOriginComments(false).setJson(true);
    return ConfigValueFactory.fromMap(new TreeMap<>(values)).render(options);
  }

  /** Changes since this snapshot: one line per parameter that can change a result, with both values. */
  public List<String> differences(List<Parameter> now) {
    Map<String, String> current = of(now).values;
    List<String> lines = new ArrayList<>();
    changes(now, AddedParameters.ALL)
        .forEach((key, before) -> lines.add("%s was %s and is now %s".formatted(key, before, current.getOrDefault(key, ABSENT))));
    return lines;
  }

  /** The parameters that can change a result and have another value now, with the value of this snapshot, sorted by key. */
  Map<String, String> changes(List<Parameter> now, AddedParameters added) {
    Map<String, String> current = of(now).values;
    Set<String> keys = new HashSet<>(values.keySet());
    keys.addAll(current.keySet());
    Map<String, String> changes = new TreeMap<>();
    for (String key : keys) {
      String absent = added.earlierValues().getOrDefault(key, ABSENT);
      String before = values.getOrDefault(key, absent);
      if (ParameterCatalog.hasEffect(key) && !before.equals(current.getOrDefault(key, absent))) {
        changes.put(key, before);
      }
    }
    return changes;
  }
}
