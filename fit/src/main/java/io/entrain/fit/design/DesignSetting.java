package io.entrain.fit.design;

import java.util.Optional;
import java.util.Set;

/**
 * A constant of the method of a fit, which tests and ablations can replace by {@link DesignOverrides}.
 *
 * @param defaultText the default, in the form that {@link Rule#normalise} returns
 */
public record DesignSetting(String key, String defaultText, Rule rule) {
  /** The values that a setting can have. */
  public enum Rule {
    /** Turns a step on or off. */
    SWITCH("must be true or false"),
    /** A number of loops or trials. */
    COUNT("must be a whole number above 0"),
    /** A factor or a limit. */
    POSITIVE("must be a number above 0"),
    /** A strength that an ablation may remove. */
    NON_NEGATIVE("must be a number of at least 0"),
    /** A part of a whole. */
    FRACTION("must be a number from 0 to 1");

    private final String text;

    Rule(String text) {
      this.text = text;
    }

    String text() {
      return text;
    }

    /** Returns the usual spelling of a value; empty if it breaks this rule. */
    Optional<String> normalise(String given) {
      try {
        Optional<?> value = switch (this) {
          case SWITCH -> Optional.of(given).filter(Set.of("true", "false")::contains);
          case COUNT -> Optional.of(Integer.parseInt(given)).filter(count -> count > 0);
          case POSITIVE -> finite(given).filter(number -> number > 0);
          case NON_NEGATIVE -> finite(given).filter(number -> number >= 0);
          case FRACTION -> finite(given).filter(number -> number >= 0 && number <= 1);
        };
        return value.map(Object::toString);
      } catch (NumberFormatException _) {
        return Optional.empty();
      }
    }

    private static Optional<Double> finite(String given) {
      return Optional.of(Double.parseDouble(given)).filter(Double::isFinite);
    }
  }

  /** A step that is on by default. */
  public static DesignSetting on(String key) {
    return new DesignSetting(key, "true", Rule.SWITCH);
  }

  public static DesignSetting count(String key, int defaultValue) {
    return new DesignSetting(key, String.valueOf(defaultValue), Rule.COUNT);
  }

  public static DesignSetting number(String key, double defaultValue) {
    return number(key, defaultValue, Rule.POSITIVE);
  }

  public static DesignSetting number(String key, double defaultValue, Rule rule) {
    return new DesignSetting(key, String.valueOf(defaultValue), rule);
  }
}
