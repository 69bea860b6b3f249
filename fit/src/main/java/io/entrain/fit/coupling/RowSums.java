package io.entrain.fit.coupling;

import io.entrain.engine.linalg.Vectors;

/** Sums of scaled rows. The order of additions is fixed, so that the result is the same on every machine. */
final class RowSums {
  private RowSums() {}

  /** Adds {@code factors[k] * rows[indices[k]]} to {@code sum}, for all {@code k}. */
  static void add(double[] sum, double[][] rows, int[] indices, double[] factors) {
    int k = 0;
    for (; k + 4 <= indices.length; k += 4) {
      add(
          sum, rows[indices[k]], factors[k], rows[indices[k + 1]], factors[k + 1], rows[indices[k + 2]], factors[k + 2],
          rows[indices[k + 3]], factors[k + 3]);
    }
    for (; k < indices.length; k++) {
      Vectors.addScaled(sum, rows[indices[k]], factors[k]);
    }
  }

  // checkstyle:off ParameterNumber
  private static void add(double[] sum, double[] a, double f, double[] b, double g, double[] c, double h, double[] d, double l) {
    // checkstyle:on ParameterNumber
    for (int i = 0; i < sum.length; i++) {
      sum[i] += (f * a[i] + g * b[i]) + (h * c[i] + l * d[i]);
    }
  }
}
