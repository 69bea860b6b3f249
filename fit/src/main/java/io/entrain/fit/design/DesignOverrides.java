package io.entrain.fit.design;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import io.entrain.config.ConfigException;
import io.entrain.files.SafeText;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The settings in which a test or an ablation differs from the default design of a fit. They are not a part of the public API.
 *
 * @param values by the key of the {@link DesignSetting}
 */
public record DesignOverrides(@JsonValue Map<String, String> values) {
  /** The system property with the overrides for the fits that this process begins, in the syntax of {@link #parse}. */
  public static final String PROPERTY = "entrain.fit.design";

  public static final DesignOverrides NONE = new DesignOverrides(Map.of());

  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  public DesignOverrides {
    values = Collections.unmodifiableMap(new TreeMap<>(values));
  }

  /**
   * Parses a text such as {@code calibration=false,max_loop_gain=0.8}.
   *
   * @throws ConfigException if a setting is unknown or repeated, or if its value is invalid
   */
  public static DesignOverrides parse(String text, List<DesignSetting> known) {
    Map<String, String> values = new TreeMap<>();
    for (String entry : text.isBlank() ? new String[0] : text.split(",", -1)) {
      String[] parts = entry.split("=", 2);
      DesignSetting setting = known.stream().filter(candidate -> candidate.key().equalsIgnoreCase(parts[0].strip())).findFirst()
          .orElseThrow(() -> refusal(entry, "must be one of " + String.join(", ", known.stream().map(DesignSetting::key).toList())));
      String value =
          setting.rule().normalise(parts.length == 2 ? parts[1].strip() : "").orElseThrow(() -> refusal(entry, setting.rule().text()));
      if (values.put(setting.key(), value) != null) {
        throw refusal(entry, "this setting is given twice");
      }
    }
    return new DesignOverrides(values);
  }

  private static ConfigException refusal(String entry, String rule) {
    return new ConfigException("%s: %s (%s)".formatted(SafeText.printable(entry.strip()), rule, PROPERTY));
  }

  public boolean isEmpty() {
    return values.isEmpty();
  }

  /** Returns these overrides, or the stored ones of an interrupted job if there are none. */
  public DesignOverrides orElse(DesignOverrides stored) {
    return isEmpty() ? stored : this;
  }

  public boolean isOn(DesignSetting setting) {
    return Boolean.parseBoolean(text(setting));
  }

  public int count(DesignSetting setting) {
    return Integer.parseInt(text(setting));
  }

  public double number(DesignSetting setting) {
    return Double.parseDouble(text(setting));
  }

  private String text(DesignSetting setting) {
    return values.getOrDefault(setting.key(), setting.defaultText());
  }

  /** The inverse of {@link #parse}. */
  @Override
  public String toString() {
    return values.entrySet().stream().map(entry -> entry.getKey() + "=" + entry.getValue()).collect(Collectors.joining(","));
  }
}
