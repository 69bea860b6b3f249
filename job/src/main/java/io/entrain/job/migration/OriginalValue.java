package io.entrain.job.migration;

import com.typesafe.config.ConfigUtil;
import io.entrain.hdf5.JuliaUnit;
import java.util.Arrays;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Collectors;

/**
 * The value of a parameter of TrainSpikingNet.jl.
 *
 * @param text a symbol, a string, a type or a program; empty for numbers
 * @param numbers in ms, V and A
 * @param list whether it is an array, also of a single number
 * @param unit in which the file has the numbers
 */
record OriginalValue(String text, double[] numbers, boolean list, JuliaUnit unit) {
  private static final double LARGEST_EXACT_INTEGER = 1L << 53;

  static OriginalValue of(String text) {
    return new OriginalValue(text, new double[0], false, JuliaUnit.NONE);
  }

  static OriginalValue of(double number) {
    return new OriginalValue("", new double[] {number}, false, JuliaUnit.NONE);
  }

  /** Converts numbers from their unit. */
  static OriginalValue of(double[] stored, boolean list, JuliaUnit unit) {
    return new OriginalValue("", Arrays.stream(stored).map(unit::toMilliseconds).toArray(), list, unit);
  }

  OriginalValue map(DoubleUnaryOperator change) {
    return new OriginalValue(text, Arrays.stream(numbers).map(change).toArray(), list, unit);
  }

  /** The value as {@code entrain.conf} has it. */
  String written() {
    if (numbers.length == 0 && !list) {
      return text.matches("\\w+") ? text : ConfigUtil.quoteString(text);
    }
    String all = Arrays.stream(numbers)
        .mapToObj(number -> number == Math.rint(number) && Math.abs(number) < LARGEST_EXACT_INTEGER ? "" + (long) number : "" + number)
        .collect(Collectors.joining(", "));
    return list ? "[" + all + "]" : all;
  }

  /** The beginning of the value, for messages. */
  String shown() {
    String all = text.isEmpty() ? written() : text;
    return all.length() > 100 ? all.substring(0, 100) + "..." : all;
  }
}
