package io.entrain.config.loading;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.entrain.config.Parameter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Reads the parameters of an initialised directory. What its {@code entrain.conf} leaves open has the value of the initialisation, also if
 * the default has changed since. Rules that are newer than the initialisation are only noted. If the user has changed a setting, the
 * directory needs a new initialisation, and the parameters are those that it will have.
 */
final class InitialisedParameters {
  private final ParameterSnapshot initial;
  private final AddedParameters added;
  private final Supplier<Seed> seed;

  /** {@code seed}: gives the seed if {@code entrain.conf} does not set it. */
  InitialisedParameters(ParameterSnapshot initial, AddedParameters added, Supplier<Seed> seed) {
    this.initial = initial;
    this.added = added;
    this.seed = seed;
  }

  /**
   * Evaluates the parameters.
   *
   * @param settings settings in {@code entrain.conf}
   * @throws io.entrain.config.ConfigException if a parameter is invalid
   */
  ParameterReading read(Config settings, Path directory) {
    Config written = withInitialScale(settings, directory);
    ParameterReading now = new ParameterReading(written, directory);
    Map<String, String> open = changes(now);
    open.keySet().removeIf(key -> RecordedValue.path(key).filter(path -> !written.hasPath(path)).isEmpty());
    ParameterReading before = open.isEmpty() ? now : new ParameterReading(written.withFallback(settings(open)), directory);
    if (!before.isUsable() || !changes(before).isEmpty()) {
      return ParameterReading.ofNewNetwork(settings, directory);
    }
    before.problems().forEach(problem -> before.note(problem + "; used nevertheless, because the network was initialised with it"));
    for (Parameter parameter : now.parameters()) {
      String value = open.get(parameter.key());
      boolean noted = before.problems().stream().anyMatch(problem -> problem.startsWith(parameter.key() + " = "));
      if (value != null && !noted && !now.dependsOnAny(parameter.key(), open.keySet())) {
        before.note(
            "%s = %s, as when the network was initialised, because %s does not set it; a new initialisation would use %s"
                .formatted(parameter.key(), value, ConfigLoader.FILE_NAME, parameter.text()));
      }
    }
    return before;
  }

  /** The settings without {@code PScale}, if the initialisation has used its default in place of a value that is too large. */
  private Config withInitialScale(Config settings, Path directory) {
    if (!settings.hasPath(ParameterReading.SCALE)) {
      return settings;
    }
    Config without = settings.withoutPath(ParameterReading.SCALE);
    return changes(new ParameterReading(settings, directory)).containsKey(ParameterReading.SCALE)
        && !changes(new ParameterReading(without, directory)).containsKey(ParameterReading.SCALE) ? without : settings;
  }

  /** Parameters that are not those of the initialisation, with the value that they had then. */
  private Map<String, String> changes(ParameterReading reading) {
    List<Parameter> parameters = new ArrayList<>(reading.parameters());
    parameters.add(reading.seed(seed).parameter());
    Map<String, String> changes = new TreeMap<>(initial.changes(parameters, added));
    changes.keySet().removeIf(key -> !key.equals(Seed.KEY) && RecordedValue.path(key).isEmpty()); // these depend on others
    return changes;
  }

  private static Config settings(Map<String, String> recorded) {
    Config settings = ConfigFactory.empty();
    for (Map.Entry<String, String> entry : recorded.entrySet()) {
      String path = RecordedValue.path(entry.getKey()).orElseThrow();
      settings = settings.withValue(path, RecordedValue.setting(entry.getValue(), ParameterSnapshot.FILE_NAME));
    }
    return settings;
  }
}
