package io.entrain.cli.option;

import io.entrain.checkpoint.RestorePoint;
import io.entrain.config.ConfigException;
import io.entrain.job.NeuronList;
import io.entrain.job.convert.ConvertJob;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** OptionConverters for the values of options. */
public final class OptionConverters {
  private OptionConverters() {}

  /** Whole numbers with a minimum. */
  abstract static class WholeNumber implements ITypeConverter<Integer> {
    private final int minimum;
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
    Positive() {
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

  /** A time in seconds, written with its unit, such as {@code 20ms} or {@code -1.5s}. */
  public static final class Seconds implements ITypeConverter<Double> {
    @Override
    public Double convert(String text) {
      try {
        return ConvertJob.seconds("", text);
      } catch (ConfigException e) {
        throw new TypeConversionException(e.getMessage());
      }
    }
  }

  /** The name of a checkpoint. It stays a text, because {@code --help} must not load classes of the engine. */
  public static final class Checkpoint implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
      if (RestorePoint.parse(text).isEmpty()) {
        throw new TypeConversionException("'" + text + "' must be the number of a loop, 'best' or 'latest'");
      }
      return text;
    }

    /** The checkpoint of an option that this class has checked; null if the option is not set. */
    public static @Nullable RestorePoint point(@Nullable String option) {
      return option == null ? null : RestorePoint.parse(option).orElseThrow();
    }
  }

  /**
   * Neurons as written on the command line, counted from 1: {@code 1:16}, {@code 1,5,9:12}, or as in Julia, {@code [1,5,9]}, {@code 1:2:9}.
   *
   * @param zeroBased the same neurons, counted from 0, in the given order; null: all neurons
   */
  public record Neurons(int @Nullable [] zeroBased) {

    /** The neurons, counted from 0; null if the option is not set, or if it is {@code all}. */
    public static int @Nullable [] indices(@Nullable Neurons option) {
      return option == null ? null : option.zeroBased;
    }

    /** Converts an option that also accepts {@code all}. */
    public static final class AllOrSome implements ITypeConverter<Neurons> {
      @Override
      public Neurons convert(String text) {
        return text.equals("all") ? new Neurons(null) : new Converter().convert(text);
      }
    }

    /** Converts tasks, which are written like neurons, to a list with commas. */
    static final class Tasks implements ITypeConverter<String> {
      @Override
      public String convert(String text) {
        try {
          int[] tasks = Objects.requireNonNull(new Converter().convert(text).zeroBased);
          return Arrays.stream(tasks).mapToObj(task -> String.valueOf(task + 1)).collect(Collectors.joining(","));
        } catch (TypeConversionException _) {
          throw new TypeConversionException("'" + text + "' must be tasks counted from 1, such as 1:2 or 3,1");
        }
      }
    }

    /** Converts a list of neurons, such as {@code 1:16,20}. */
    public static final class Converter implements ITypeConverter<Neurons> {
      @Override
      public Neurons convert(String text) {
        try {
          return new Neurons(NeuronList.parse("", text));
        } catch (ConfigException e) {
          throw new TypeConversionException(e.getMessage());
        }
      }
    }
  }
}
