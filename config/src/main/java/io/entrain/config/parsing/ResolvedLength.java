package io.entrain.config.parsing;

import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An upper bound of the length of parameters once their substitutions are resolved. Each line can double that length, so a short file could
 * otherwise fill any heap.
 */
final class ResolvedLength {
  private static final Pattern SUBSTITUTION = Pattern.compile("\\$\\{\\??((?:[^\"}]++|\"(?:[^\"\\\\]++|\\\\.)*+\")++)}");

  private final ConfigObject unresolved;
  private final Map<String, Double> lengths = new HashMap<>();
  private final Set<String> begun = new HashSet<>();

  private ResolvedLength(ConfigObject unresolved) {
    this.unresolved = unresolved;
  }

  static double of(ConfigObject unresolved) {
    return unresolved.keySet().stream().mapToDouble(new ResolvedLength(unresolved)::ofKey).sum();
  }

  /** A substitution adds the whole key that it names. If that is this one or leads here, it doubles what there is. */
  private double ofKey(String key) {
    ConfigValue value = unresolved.get(key);
    if (value == null || !begun.add(key)) {
      return lengths.getOrDefault(key, 0.0);
    }
    String text = value.render(ConfigRenderOptions.concise());
    double length = text.length();
    double factor = 1;
    Matcher substitution = SUBSTITUTION.matcher(text);
    while (substitution.find()) {
      // In a file that a block includes, the path begins with that block, but may also mean a key outside of it.
      for (String named : ConfigUtil.splitPath(substitution.group(1))) {
        if (begun.contains(named) && !lengths.containsKey(named)) {
          factor *= 2;
        } else {
          length += ofKey(named);
        }
      }
    }
    lengths.put(key, factor * length);
    return factor * length;
  }
}
