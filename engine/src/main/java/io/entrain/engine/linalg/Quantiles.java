package io.entrain.engine.linalg;

import java.util.Arrays;

/** Quantiles of the values that are defined. */
public final class Quantiles {
  private final double[] sorted;

  private Quantiles(double[] sorted) {
    this.sorted = sorted;
  }

  /** Sorts values, of which some may be NaN. {@code values} is not modified. */
  public static Quantiles of(double[] values) {
    double[] sorted = values.clone();
    Arrays.sort(sorted); // NaN comes last
    int count = sorted.length;
    while (count > 0 && Double.isNaN(sorted[count - 1])) {
      count--;
    }
    return new Quantiles(count == sorted.length ? sorted : Arrays.copyOf(sorted, count));
  }

  /** Number of values that are defined. */
  public int count() {
    return sorted.length;
  }

  /** The values that are defined, ascending. Not copied. */
  public double[] sorted() {
    return sorted;
  }

  /** The value below which a fraction (0 to 1) of all values is, interpolated linearly; NaN if there are no values. */
  public double at(double fraction) {
    if (sorted.length == 0) {
      return Double.NaN;
    }
    double position = fraction * (sorted.length - 1);
    int below = (int) position;
    int above = Math.min(below + 1, sorted.length - 1);
    return sorted[below] + (position - below) * (sorted[above] - sorted[below]);
  }

  public double median() {
    return at(0.5);
  }
}
