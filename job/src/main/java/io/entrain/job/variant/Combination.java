package io.entrain.job.variant;

import io.entrain.config.ConfigException;
import io.entrain.config.loading.GivenSettings;
import io.entrain.files.Sha256;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What one network of a sweep does not have in common with the others.
 *
 * @param settings one for each swept parameter; the seed is the last one
 */
public record Combination(List<Setting> settings) {
  /** Longest name of a folder; file systems permit 255 bytes. */
  private static final int LONGEST = 200;

  public Combination {
    settings = List.copyOf(settings);
  }

  /**
   * Every value of each parameter with every value of the others. Without a seed among the parameters, all have seed 1.
   *
   * @throws ConfigException if a parameter appears twice
   */
  public static List<Combination> of(List<SweptParameter> parameters) {
    List<SweptParameter> ordered = new ArrayList<>(parameters.stream().filter(parameter -> !parameter.key().equals(Setting.SEED)).toList());
    List<SweptParameter> seeds = parameters.stream().filter(parameter -> parameter.key().equals(Setting.SEED)).toList();
    ordered.addAll(seeds.isEmpty() ? List.of(SweptParameter.seeds(1)) : seeds);
    List<String> keys = ordered.stream().map(SweptParameter::key).toList();
    for (String key : keys) {
      if (keys.indexOf(key) != keys.lastIndexOf(key)) {
        throw new ConfigException(key + ": is given twice; separate its values by commas: " + key + " = VALUE, VALUE");
      }
    }
    List<List<Setting>> combinations = List.of(List.of());
    for (SweptParameter parameter : ordered) {
      combinations = combinations.stream().flatMap(some -> parameter.settings().stream().map(setting -> with(some, setting))).toList();
    }
    return combinations.stream().map(Combination::new).toList();
  }

  private static List<Setting> with(List<Setting> some, Setting setting) {
    List<Setting> more = new ArrayList<>(some);
    more.add(setting);
    return more;
  }

  /** Name of the folder of the network, such as {@code penlambda=0.01,seed=3}. */
  public String name() {
    String name = settings.stream().map(Setting::name).collect(Collectors.joining(","));
    return name.length() <= LONGEST ? name : name.substring(0, LONGEST) + "~" + Sha256.fingerprint(name);
  }

  /** The settings without the seed, such as {@code penlambda = 0.01, K = 100}; empty if only seeds differ. */
  public String kind() {
    return settings.subList(0, settings.size() - 1).stream().map(Setting::toString).collect(Collectors.joining(", "));
  }

  public String seed() {
    return settings.getLast().value();
  }

  /** The settings as an initialisation takes them. {@code source}: where they come from, for messages. */
  GivenSettings given(String source) {
    return new GivenSettings(source, settings.stream().map(Setting::line).toList());
  }
}
