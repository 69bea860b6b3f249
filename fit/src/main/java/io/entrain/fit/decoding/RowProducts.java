package io.entrain.fit.decoding;

import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;

/** Products of matrices in single precision. They add multiples of whole rows, so every vector width gives the same bits. */
final class RowProducts {
  /** So many rows stay in the cache while each row of a Gram matrix visits them. */
  private static final int BLOCK_ROWS = 48;

  private static final int ROWS_PER_TASK = 128;

  private RowProducts() {}

  /** The sum of the rows, of which there must be one, each times its factor. */
  static double[] combination(float[][] rows, double[] factors) {
    float[] narrow = new float[rows.length];
    for (int i = 0; i < narrow.length; i++) {
      narrow[i] = (float) factors[i];
    }
    float[] sum = new float[rows[0].length];
    add(sum, sum.length, rows, 0, narrow, rows.length);
    return Vectors.of(sum.length, i -> sum[i]);
  }

  /** The Gram matrix X'X of some rows with so many columns. */
  static float[][] gram(float[][] rows, int columns) {
    float[][] gram = new float[columns][columns];
    Parallel.forEach(Math.ceilDiv(columns, ROWS_PER_TASK), task -> {
      float[] factors = new float[BLOCK_ROWS];
      int end = Math.min(columns, (task + 1) * ROWS_PER_TASK);
      for (int first = 0; first < rows.length; first += BLOCK_ROWS) {
        int count = Math.min(BLOCK_ROWS, rows.length - first);
        for (int i = task * ROWS_PER_TASK; i < end; i++) {
          for (int k = 0; k < count; k++) {
            factors[k] = rows[first + k][i];
          }
          add(gram[i], end, rows, first, factors, count);
        }
      }
    });
    for (int i = 0; i < columns; i++) {
      for (int j = 0; j < i; j++) {
        gram[j][i] = gram[i][j];
      }
    }
    return gram;
  }

  /** Adds {@code factors[k] rows[first + k]} to the first {@code length} elements of a sum, for each k below {@code count}. */
  private static void add(float[] sum, int length, float[][] rows, int first, float[] factors, int count) {
    int k = 0;
    for (; k + 4 <= count; k += 4) {
      addFour(sum, length, rows, first + k, factors, k);
    }
    for (; k < count; k++) {
      float[] row = rows[first + k];
      float factor = factors[k];
      for (int j = 0; j < length; j++) {
        sum[j] += factor * row[j];
      }
    }
  }

  private static void addFour(float[] sum, int length, float[][] rows, int first, float[] factors, int k) {
    float[] r0 = rows[first];
    float[] r1 = rows[first + 1];
    float[] r2 = rows[first + 2];
    float[] r3 = rows[first + 3];
    float f0 = factors[k];
    float f1 = factors[k + 1];
    float f2 = factors[k + 2];
    float f3 = factors[k + 3];
    for (int j = 0; j < length; j++) {
      sum[j] += f0 * r0[j] + f1 * r1[j] + f2 * r2[j] + f3 * r3[j];
    }
  }
}
