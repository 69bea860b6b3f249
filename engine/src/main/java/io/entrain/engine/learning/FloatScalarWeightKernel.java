// Template: the double-precision twin is generated from this file.
package io.entrain.engine.learning;

/** {@link FloatWeightKernel} in plain Java. */
final class FloatScalarWeightKernel implements FloatWeightKernel {
  private static final int LANES = LaneLayout.LANES;
  private static final int BEGIN = FloatPackedKernel.BEGIN;

  @Override
  public void addOutput(float[] weights, int at, int n, float[] r, float[] error) {
    for (int b = 0; b < n * LANES; b += LANES) {
      for (int lane = 0; lane < LANES; lane++) {
        error[lane] = Math.fma(weights[at + b + lane], r[BEGIN + b + lane], error[lane]);
      }
    }
  }

  @Override
  public void addOutput(float[] weights, int at, int n, int columns, float[] r, int lane, float[] error) {
    for (int b = 0; b < n; b++) {
      for (int column = 0; column < columns; column++) {
        error[column] = Math.fma(weights[at + b * columns + column], r[BEGIN + b * LANES + lane], error[column]);
      }
    }
  }

  @Override
  public void addSegments(float[] weights, int[] at, int first, int end, float[] charge, int[] to) {
    for (int segment = first; segment < end; segment++) {
      addRow(weights, at[segment], LANES, charge, to[segment]);
    }
  }

  @Override
  public void addFourRows(float[] weights, int[] at, int n, float[] charge, int to) {
    for (int first : at) {
      addRow(weights, first, n, charge, to);
    }
  }

  @Override
  public void addRow(float[] weights, int at, int n, float[] charge, int to) {
    for (int i = 0; i < n; i++) {
      charge[to + i] += weights[at + i];
    }
  }

  @Override
  public void correct(float[] weights, int at, int n, float[] k, float[] error) {
    for (int b = 0; b < n * LANES; b += LANES) {
      for (int lane = 0; lane < LANES; lane++) {
        weights[at + b + lane] = Math.fma(-error[lane], k[BEGIN + b + lane], weights[at + b + lane]);
      }
    }
  }

  @Override
  public void correct(float[] weights, int at, int n, int columns, float[] k, int lane, float[] error) {
    for (int b = 0; b < n; b++) {
      int row = at + b * columns;
      for (int column = 0; column < columns; column++) {
        weights[row + column] = Math.fma(-error[column], k[BEGIN + b * LANES + lane], weights[row + column]);
      }
    }
  }
}
