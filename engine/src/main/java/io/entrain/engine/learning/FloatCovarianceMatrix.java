// Template: the double-precision twin is generated from this file.
package io.entrain.engine.learning;

import java.util.Arrays;

/**
 * One covariance P as a full square, of which each partition that shares it computes some columns. The products in a column are added in
 * the order of the inputs, so the bits do not depend on the number of partitions. A barrier must separate their writes from all reads.
 *
 * <p>Each row is a separate array: then the compiler uses vector instructions.
 */
public final class FloatCovarianceMatrix {
  /** Narrower pieces of rows are read too slowly to be worth another thread. */
  private static final int MIN_COLUMNS = 128;

  final float[][] rows;
  /** P x of the present update. */
  final float[] product;
  private int partitions;

  public FloatCovarianceMatrix(int inputs) {
    rows = new float[inputs][inputs];
    product = new float[inputs];
  }

  /** Adds a partition, and returns its rank, from 0. All must have joined before the first update. */
  synchronized int join() {
    return partitions++;
  }

  boolean isDivided() {
    return partitions > 1;
  }

  /** The first column of a partition. Except for the first one, it begins a cache line. */
  private int firstColumn(int rank) {
    int workers = Math.clamp(rows.length / MIN_COLUMNS, 1, partitions);
    if (rank >= workers) {
      return rows.length;
    }
    return rank == 0 ? 0 : rank * rows.length / workers / LaneLayout.LANES * LaneLayout.LANES + FloatPackedKernel.BEGIN;
  }

  /**
   * Computes the columns of a partition in {@link #product}. The rows of silent inputs are not read.
   *
   * @param y working memory of the calling thread, as is {@code active}
   */
  void multiply(int rank, float[] x, float[] y, int[] active) {
    int from = firstColumn(rank);
    int to = firstColumn(rank + 1);
    int count = 0;
    for (int row = 0; row < rows.length; row++) {
      active[count] = row;
      count += x[row] == 0 ? 0 : 1;
    }
    Arrays.fill(y, from, to, 0);
    int next = 0;
    for (; next + 4 <= count; next += 4) {
      multiplyFourRows(active, next, x, y, from, to);
    }
    for (; next < count; next++) {
      add(rows[active[next]], x[active[next]], y, from, to);
    }
    for (int column = from; column < to; column++) {
      // Only a sum that has underflowed to -0 can be changed by adding zeros.
      product[column] = y[column] == 0 && 1 / y[column] < 0 ? dot(rows, column, x) : y[column];
    }
  }

  private static float dot(float[][] matrix, int column, float[] x) {
    float sum = 0;
    for (int row = 0; row < matrix.length; row++) {
      sum = Math.fma(matrix[row][column], x[row], sum);
    }
    return sum;
  }

  private void multiplyFourRows(int[] active, int first, float[] x, float[] y, int from, int to) {
    float[] p0 = rows[active[first]];
    float[] p1 = rows[active[first + 1]];
    float[] p2 = rows[active[first + 2]];
    float[] p3 = rows[active[first + 3]];
    float x0 = x[active[first]];
    float x1 = x[active[first + 1]];
    float x2 = x[active[first + 2]];
    float x3 = x[active[first + 3]];
    for (int i = from; i < to; i++) {
      y[i] = Math.fma(p3[i], x3, Math.fma(p2[i], x2, Math.fma(p1[i], x1, Math.fma(p0[i], x0, y[i]))));
    }
  }

  /** {@code y = y + factor p}. */
  static void add(float[] p, float factor, float[] y, int from, int to) {
    for (int i = from; i < to; i++) {
      y[i] = Math.fma(p[i], factor, y[i]);
    }
  }

  /** {@code P = P - sum q q'} over four pending vectors q, oldest first, and {@link #multiply} in the same pass. */
  void applyAndMultiply(int rank, float[][] pending, float[] x, float[] y) {
    int from = firstColumn(rank);
    int to = firstColumn(rank + 1);
    Arrays.fill(y, from, to, 0);
    for (int row = 0; row < rows.length; row++) {
      applyToRow(row, pending, x[row], y, from, to);
    }
    System.arraycopy(y, from, product, from, to - from);
  }

  private void applyToRow(int row, float[][] pending, float x, float[] y, int from, int to) {
    float[] p = rows[row];
    float[] q0 = pending[0];
    float[] q1 = pending[1];
    float[] q2 = pending[2];
    float[] q3 = pending[3];
    float f0 = -q0[row];
    float f1 = -q1[row];
    float f2 = -q2[row];
    float f3 = -q3[row];
    for (int i = from; i < to; i++) {
      float element = Math.fma(q3[i], f3, Math.fma(q2[i], f2, Math.fma(q1[i], f1, Math.fma(q0[i], f0, p[i]))));
      p[i] = element;
      y[i] = Math.fma(element, x, y[i]);
    }
  }
}
