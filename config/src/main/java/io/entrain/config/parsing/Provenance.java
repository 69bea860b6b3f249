package io.entrain.config.parsing;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigValue;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Tracks where values come from: the file and line where they are written, and the parameters from which they are computed. */
public final class Provenance {
  /** Origin of values that the user did not set. */
  public static final String DEFAULT = "default";

  private static final Pattern LINE = Pattern.compile("(?:merge of )?([^,]*): (\\d+)(?:-\\d+)?(?:,.*)?");

  private final Config config;
  private final Map<String, ConfigValue> arguments = new HashMap<>();
  private final Map<String, Set<String>> uses = new HashMap<>();

  public Provenance(Config config) {
    this.config = config;
  }

  /** Registers the value of an argument of a generator under {@code key}. */
  public void argument(String key, ConfigValue value) {
    arguments.put(key, value);
  }

  /** Records that the value of {@code key} is computed from that of {@code other}. */
  public void uses(String key, String other) {
    uses.computeIfAbsent(key, _ -> new LinkedHashSet<>()).add(other);
  }

  /** The value of a parameter or argument, as written. */
  public ConfigValue value(String key) {
    ConfigValue argument = arguments.get(key);
    return Objects.requireNonNull(argument == null ? config.root().get(key) : argument, key);
  }

  /** File and line of a value, or {@value #DEFAULT}. */
  public String origin(String key) {
    return place(value(key).origin());
  }

  public boolean isDefault(String key) {
    return origin(key).equals(DEFAULT);
  }

  /** As {@link #origin}. For a default that is computed from a setting of the user, also names that setting. */
  public String place(String key) {
    String cause = isDefault(key) ? cause(key) : null;
    return cause == null ? origin(key) : "%s, computed from %s at %s".formatted(DEFAULT, cause, origin(cause));
  }

  /** The nearest parameter that the user set and from which {@code key} is computed; null if there is none. */
  private @Nullable String cause(String key) {
    return sources(key).stream().filter(used -> !isDefault(used)).findFirst().orElse(null);
  }

  /** Whether the value of {@code key} is computed from one of {@code others}. */
  public boolean dependsOnAny(String key, Set<String> others) {
    return sources(key).stream().anyMatch(others::contains);
  }

  /** All parameters from which the value of {@code key} is computed, nearest first. */
  private Set<String> sources(String key) {
    Set<String> sources = new LinkedHashSet<>();
    Deque<String> pending = new ArrayDeque<>(Set.of(key));
    while (!pending.isEmpty()) {
      for (String used : uses.getOrDefault(pending.removeFirst(), Set.of())) {
        if (sources.add(used)) {
          pending.addLast(used);
        }
      }
    }
    return sources;
  }

  /** File and line, or {@value #DEFAULT}. */
  public static String place(ConfigOrigin origin) {
    Matcher line = LINE.matcher(origin.description());
    if (!line.matches()) {
      return origin.description();
    }
    return line.group(1).equals(DEFAULT) ? DEFAULT : place(line.group(1), line.group(2));
  }

  /** A line as messages name it. Settings that were given with an option of a command have no lines. */
  static String place(String name, String line) {
    return name.startsWith("--") ? name : name + ":" + line;
  }
}
