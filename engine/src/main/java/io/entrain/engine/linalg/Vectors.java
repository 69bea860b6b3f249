package io.entrain.engine.linalg;

import java.util.Arrays;
import java.util.Collection;
import java.util.function.IntToDoubleFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** Arithmetic with arrays of numbers. */
public final class Vectors {
  private Vectors() {}

  /** A new array with a value for each index. */
  public static double[] of(int length, IntToDoubleFunction value) {
    double[] values = new double[length];
    Arrays.setAll(values, value);
    return values;
  }

  /** The scalar product, summed in ascending order. */
  public static double dot(double[] x, double[] y) {
    double sum = 0;
    for (int i = 0; i < x.length; i++) {
      sum += x[i] * y[i];
    }
    return sum;
  }

  /** The {@link #dot} product of each of the first {@code count} rows with a vector. Four sums at a time need not wait for each other. */
  public static double[] dots(double[][] rows, int count, double[] vector) {
    double[] products = new double[count];
    int row = 0;
    for (; row + 4 <= count; row += 4) {
      fourDots(rows, row, vector, products);
    }
    for (; row < count; row++) {
      products[row] = dot(rows[row], vector);
    }
    return products;
  }

  private static void fourDots(double[][] rows, int first, double[] vector, double[] products) {
    double a = 0;
    double b = 0;
    double c = 0;
    double d = 0;
    for (int i = 0; i < vector.length; i++) {
      a += rows[first][i] * vector[i];
      b += rows[first + 1][i] * vector[i];
      c += rows[first + 2][i] * vector[i];
      d += rows[first + 3][i] * vector[i];
    }
    products[first] = a;
    products[first + 1] = b;
    products[first + 2] = c;
    products[first + 3] = d;
  }

  /** The elements with these indices. */
  public static int[] select(int[] values, int[] indices) {
    int[] selected = new int[indices.length];
    for (int i = 0; i < indices.length; i++) {
      selected[i] = values[indices[i]];
    }
    return selected;
  }

  /** The elements with these indices. */
  public static double[] select(double[] values, int[] indices) {
    double[] selected = new double[indices.length];
    for (int i = 0; i < indices.length; i++) {
      selected[i] = values[indices[i]];
    }
    return selected;
  }

  /** The indices of at most {@code maxCount} elements, at equal distances among so many. */
  public static int[] evenlySpaced(int elements, int maxCount) {
    int count = Math.min(elements, maxCount);
    return IntStream.range(0, count).map(i -> (int) ((long) i * elements / count)).toArray();
  }

  /** A new array with each value divided by a number. */
  public static double[] divided(double[] values, double divisor) {
    double[] quotients = new double[values.length];
    for (int i = 0; i < values.length; i++) {
      quotients[i] = values[i] / divisor;
    }
    return quotients;
  }

  /** A new array with {@code x - y}. */
  public static double[] difference(double[] x, double[] y) {
    double[] difference = x.clone();
    addScaled(difference, y, -1);
    return difference;
  }

  /** A new array with the deviations from the mean. */
  public static double[] centred(double[] values) {
    double mean = mean(values);
    return Arrays.stream(values).map(value -> value - mean).toArray();
  }

  /** The first {@code count} rows, one after the other. They must be equally long. */
  public static double[] concatenate(double[][] rows, int count) {
    int length = rows[0].length;
    double[] all = new double[count * length];
    for (int row = 0; row < count; row++) {
      System.arraycopy(rows[row], 0, all, row * length, length);
    }
    return all;
  }

  /** The sum of the squared deviations from the mean. */
  public static double scatter(double[] values) {
    return Arrays.stream(centred(values)).map(deviation -> deviation * deviation).sum();
  }

  /** The values that are not NaN. */
  public static double[] defined(double[] values) {
    return Arrays.stream(values).filter(value -> !Double.isNaN(value)).toArray();
  }

  /** The compensated (Kahan) sum, whose last bit can differ from the result of a plain loop. */
  public static double sum(double[] values) {
    return Arrays.stream(values).sum();
  }

  public static double mean(double[] values) {
    return sum(values) / values.length;
  }

  /** The mean of a value of each item; NaN if there are none. */
  public static <T> double mean(Collection<T> items, ToDoubleFunction<T> value) {
    return items.stream().mapToDouble(value).average().orElse(Double.NaN);
  }

  /** The mean squared deviation from the mean. */
  public static double variance(double[] values) {
    return scatter(values) / values.length;
  }

  /** Adds {@code factor * values} to {@code sum}. */
  public static void addScaled(double[] sum, double[] values, double factor) {
    for (int i = 0; i < sum.length; i++) {
      sum[i] += factor * values[i];
    }
  }

  /** The sum of some rows, of which there must be one, each times its factor. */
  public static double[] combination(double[][] rows, double[] factors) {
    double[] sum = new double[rows[0].length];
    for (int i = 0; i < rows.length; i++) {
      addScaled(sum, rows[i], factors[i]);
    }
    return sum;
  }

  /** The mean of some rows, of which there must be one. */
  public static double[] meanRow(double[][] rows) {
    return combination(rows, of(rows.length, _ -> 1.0 / rows.length));
  }

  /** Replaces each number by the sum of those up to it (prefix sum). */
  public static void accumulate(int[] numbers) {
    for (int i = 1; i < numbers.length; i++) {
      numbers[i] += numbers[i - 1];
    }
  }
}
