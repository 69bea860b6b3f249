package io.entrain.config.expression;

import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import io.entrain.config.ConfigException;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Formats configuration values and numbers for display. */
public final class ValueText {
  private static final Pattern NUMBER = Pattern.compile("\\s*[-+]?(?:\\d+\\.?\\d*|\\.\\d+)(?:[eE][-+]?\\d+)?\\s*");
  private static final double LARGEST_EXACT = 1e15;

  private ValueText() {}

  /** A value as it was written; lists and objects on one line. */
  public static String of(ConfigValue value) {
    return switch (value.valueType()) {
      case STRING -> (String) value.unwrapped();
      case NUMBER -> value.atKey("value").getString("value");
      case BOOLEAN, NULL -> String.valueOf(value.unwrapped());
      case LIST -> value.render(ConfigRenderOptions.concise().setJson(false));
      case OBJECT -> "{" + value.render(ConfigRenderOptions.concise().setJson(false)) + "}";
    };
  }

  /** Whether a value is a single number, expression or word. */
  public static boolean isSingle(ConfigValue value) {
    return value.valueType() == ConfigValueType.NUMBER || value.valueType() == ConfigValueType.STRING;
  }

  /** The choice with this name, ignoring case. Otherwise the error names {@code key} and all choices. */
  public static <E extends Enum<E>> E choice(String key, String name, E[] choices) {
    String all = Arrays.stream(choices).map(choice -> choice.name().toLowerCase(Locale.ROOT)).collect(Collectors.joining(", "));
    return Arrays.stream(choices).filter(choice -> choice.name().equalsIgnoreCase(name)).findFirst()
        .orElseThrow(() -> new ConfigException(key + " = " + name + ": must be " + all.replaceFirst(", (\\w+)$", " or $1")));
  }

  /** Whether a text is a number without unit. */
  public static boolean isNumber(String text) {
    return NUMBER.matcher(text).matches();
  }

  /** The shortest text that identifies this number; whole numbers have no decimal point. */
  public static String plain(double value) {
    return value == Math.rint(value) && Math.abs(value) < LARGEST_EXACT ? String.valueOf((long) value) : String.valueOf(value);
  }

  /** A value with its unit, which may be empty, as it can be written in {@code entrain.conf}: {@code 20 ms}, {@code 0.002/ms}. */
  public static String withUnit(String value, String unit) {
    return unit.startsWith("1/") ? value + unit.substring(1) : (value + " " + unit).strip();
  }
}
