package io.entrain.request;

import io.entrain.config.ConfigException;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.training.checkpoint.RestorePoint;
import java.time.Duration;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** The rules for the values of options. */
public final class OptionConverters {
  private OptionConverters() {}

  /** Whole numbers with a minimum. */
  abstract static class WholeNumber implements ITypeConverter<Integer> {
    final int minimum;
    private final String rule;

    private WholeNumber(int minimum, String rule) {
      this.minimum = minimum;
      this.rule = rule;
    }

    @Override
    public Integer convert(String text) {
      int number;
      try {
        number = Integer.parseInt(text);
      } catch (NumberFormatException _) {
        throw new TypeConversionException(
            "'" + text + "' must be " + (text.matches("\\d+") ? "at most " + Integer.MAX_VALUE : "a whole number"));
      }
      if (number < minimum) {
        throw new TypeConversionException("'" + text + "' " + rule);
      }
      return number;
    }
  }

  /** Numbers from 1. */
  public static final class Positive extends WholeNumber {
    public Positive() {
      super(1, "must be at least 1");
    }
  }

  /** Numbers from 0. */
  public static final class NotNegative extends WholeNumber {
    NotNegative() {
      super(0, "must not be negative");
    }
  }

  /** A duration such as {@code 30s}, {@code 5m} or {@code 2h}. */
  public static final class Time implements ITypeConverter<Duration> {
    private static final Pattern FORM = Pattern.compile("(\\d{1,9})\\s*(s|m|min|h)");

    @Override
    public Duration convert(String text) {
      Matcher matcher = FORM.matcher(text);
      if (!matcher.matches()) {
        throw new TypeConversionException("'" + text + "' must be a duration such as 30s, 5m or 2h");
      }
      long number = Long.parseLong(matcher.group(1));
      return switch (matcher.group(2)) {
        case "s" -> Duration.ofSeconds(number);
        case "h" -> Duration.ofHours(number);
        default -> Duration.ofMinutes(number);
      };
    }
  }

  /** The same as a number of seconds. */
  public static final class WholeSeconds implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
      return new Time().convert(text).toSeconds();
    }
  }

  /** A time in seconds, written with its unit, such as {@code 20ms} or {@code -1.5s}. */
  public static final class Seconds implements ITypeConverter<Double> {
    private static final Pattern FORM = Pattern.compile("([+-]?(?:\\d+\\.?\\d*|\\.\\d+))\\s*(ms|s)");

    /** Reads such a time. {@code place} begins the message of an error. */
    public static double parse(String place, String text) {
      Matcher matcher = FORM.matcher(text.strip());
      if (!matcher.matches()) {
        throw new ConfigException(place + "'" + text + "' must be a time such as 20ms or 1.5s");
      }
      double value = Double.parseDouble(matcher.group(1));
      return matcher.group(2).equals("ms") ? value / 1000 : value;
    }

    @Override
    public Double convert(String text) {
      return forPicocli(() -> parse("", text));
    }
  }

  /** What tells a network the time and the condition. */
  static final class KindOfInputs implements ITypeConverter<Inputs> {
    @Override
    public Inputs convert(String text) {
      return forPicocli(() -> Inputs.parse(text));
    }
  }

  /** A value that stays a text, as JSON has it. */
  abstract static class CheckedText implements ITypeConverter<String> {
    /** Throws a {@link ConfigException} whose message begins with {@code place} if the text has another form. */
    abstract void check(String place, String text);

    @Override
    public String convert(String text) {
      return forPicocli(() -> {
        check("", text);
        return text;
      });
    }
  }

  /** The name of a checkpoint. */
  public static final class Checkpoint extends CheckedText {
    @Override
    void check(String place, String text) {
      if (RestorePoint.parse(text).isEmpty()) {
        throw new ConfigException(place + "'" + text + "' must be the number of a loop, 'best' or 'latest'");
      }
    }
  }

  /** A {@link NeuronList}. */
  public static final class Neurons extends CheckedText {
    @Override
    void check(String place, String text) {
      NeuronList.parse(place, text);
    }
  }

  /** A {@link NeuronList}, or {@code all}. */
  static final class NeuronsOrAll extends CheckedText {
    @Override
    void check(String place, String text) {
      if (!text.equals("all")) {
        NeuronList.parse(place, text);
      }
    }
  }

  /** Converts conditions, which are written like neurons, to a list with commas. */
  static final class Conditions implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
      try {
        return NeuronList.text(NeuronList.parse("", text));
      } catch (ConfigException _) {
        throw new TypeConversionException("'" + text + "' must be conditions counted from 1, such as 1:2 or 3,1");
      }
    }
  }

  private static <T> T forPicocli(Supplier<T> conversion) {
    try {
      return conversion.get();
    } catch (ConfigException e) {
      throw new TypeConversionException(e.getMessage());
    }
  }
}
