package io.entrain;

import java.util.Arrays;

/**
 * The covariance P that recursive least squares keeps for a neuron: a symmetric matrix with a row and a column for each plastic input, in
 * ms².
 */
public final class Covariance {
  private final int[] inputs;
  /** The lower triangle, row by row. */
  private final double[] triangle;

  Covariance(int[] inputs, double[] triangle) {
    this.inputs = inputs;
    this.triangle = triangle;
  }

  /** Number of rows and columns. */
  public int size() {
    return inputs.length;
  }

  /** The input neuron of each row and column, as in {@link Weights#inputs}. */
  public int[] inputs() {
    return inputs.clone();
  }

  /** The value in a row and a column, from 0. */
  public double get(int row, int column) {
    int lower = Math.max(row, column);
    int left = Math.min(row, column);
    if (left < 0 || lower >= inputs.length) {
      throw new IndexOutOfBoundsException("row " + row + ", column " + column + ": must be 0 to " + (inputs.length - 1));
    }
    return triangle[lower * (lower + 1) / 2 + left];
  }

  /** The whole matrix, as rows. */
  public double[][] toArray() {
    double[][] rows = new double[inputs.length][inputs.length];
    for (int row = 0; row < rows.length; row++) {
      int of = row;
      Arrays.setAll(rows[row], column -> get(of, column));
    }
    return rows;
  }

  @Override
  public String toString() {
    return "covariance of " + inputs.length + " plastic inputs";
  }
}
