package io.entrain.linalg;

import java.util.Arrays;

/** Arithmetic with arrays of numbers. */
public final class Vectors {
  private Vectors() {}

  /** The scalar product, summed in ascending order. */
  public static double dot(double[] x, double[] y) {
    double sum = 0;
    for (int i = 0; i < x.length; i++) {
      sum += x[i] * y[i];
    }
    return sum;
  }

  public static double mean(double[] values) {
    return Arrays.stream(values).sum() / values.length;
  }

  /** The mean squared deviation from the mean. */
  public static double variance(double[] values) {
    double mean = mean(values);
    return Arrays.stream(values).map(value -> (value - mean) * (value - mean)).sum() / values.length;
  }

  /** Adds {@code factor * values} to {@code sum}. */
  public static void addScaled(double[] sum, double[] values, double factor) {
    for (int i = 0; i < sum.length; i++) {
      sum[i] += factor * values[i];
    }
  }

  /** Replaces each number by the sum of those up to it (prefix sum). */
  public static void accumulate(int[] numbers) {
    for (int i = 1; i < numbers.length; i++) {
      numbers[i] += numbers[i - 1];
    }
  }
}
