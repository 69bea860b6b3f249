package io.entrain.config;

import java.util.Objects;

/** Invalid user input. The message names key, value, rule and place, and is shown to the user unchanged. */
public final class ConfigException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public ConfigException(String message) {
    super(message);
  }

  public ConfigException(String message, Throwable cause) {
    super(message, cause);
  }

  /** Checks a number that the user gave. Throws an exception that names it if it is less than {@code minimum}. */
  public static void requireAtLeast(int minimum, String what, int value) {
    if (value < minimum) {
      throw new ConfigException(what + " = " + value + ": must be at least " + minimum);
    }
  }

  /** Checks a number that the user gave. Throws an exception that names it if it is more than {@code maximum}. */
  public static void requireAtMost(int maximum, String what, int value) {
    if (value > maximum) {
      throw new ConfigException(what + " = " + value + ": must be at most " + maximum);
    }
  }

  /** Never null. */
  @Override
  public String getMessage() {
    return Objects.requireNonNull(super.getMessage());
  }
}
