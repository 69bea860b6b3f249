// Template: the double-precision twin is generated from this file.
package io.entrain.learning;

import java.util.Arrays;

/** {@link FloatRowKernel} in plain Java, lane by lane. */
final class FloatScalarRowKernel implements FloatRowKernel {
  private static final int LANES = LaneLayout.LANES;

  /** One number for each input of a lane. */
  private final float[] values;

  FloatScalarRowKernel(int maxInputs) {
    values = new float[maxInputs];
  }

  @Override
  public void advanceProduct(float[][] squares, int n, float decay, float[] x, float[] last, float[] y) {
    for (int lane = 0; lane < LANES; lane++) {
      Arrays.fill(values, 0, n, 0);
      for (int a = 0; a < n; a++) {
        int at = BEGIN + a * LANES + lane;
        float change = x[at] - last[at] * decay;
        last[at] = x[at];
        if (change != 0) {
          addRow(squares[lane], BEGIN + a * FloatRowKernel.width(n), change, n);
        }
      }
      for (int b = 0; b < n; b++) {
        y[BEGIN + b * LANES + lane] = Math.fma(y[BEGIN + b * LANES + lane], decay, values[b]);
      }
    }
  }

  private void addRow(float[] p, int row, float factor, int n) {
    for (int b = 0; b < n; b++) {
      values[b] = Math.fma(p[row + b], factor, values[b]);
    }
  }

  @Override
  public void applyPending(float[][] squares, int n, float[] pending, int steps) {
    for (int lane = 0; lane < LANES; lane++) {
      for (int step = 0; squares[lane].length > 0 && step < steps; step++) {
        for (int b = 0; b < n; b++) {
          values[b] = pending[BEGIN + (step * n + b) * LANES + lane];
        }
        for (int a = 0; a < n; a++) {
          addToRow(squares[lane], BEGIN + a * FloatRowKernel.width(n), -values[a], n);
        }
      }
    }
  }

  private void addToRow(float[] p, int row, float factor, int n) {
    for (int b = 0; b < n; b++) {
      p[row + b] = Math.fma(factor, values[b], p[row + b]);
    }
  }

  @Override
  public void columns(float[][] squares, int n, float[] pending, int steps, int first, int row, int end, float[] columns) {
    for (int i = 0; i < (end - row) * FloatPackedKernel.WIDTH; i++) {
      int lane = i % LANES;
      int a = row + i / FloatPackedKernel.WIDTH;
      int b = first + i % FloatPackedKernel.WIDTH / LANES;
      float value = b < n && squares[lane].length > 0 ? squares[lane][BEGIN + b * FloatRowKernel.width(n) + a] : 0;
      for (int step = 0; b < n && step < steps; step++) {
        int q = BEGIN + step * n * LANES + lane;
        value = Math.fma(-pending[q + b * LANES], pending[q + a * LANES], value);
      }
      columns[i] = value;
    }
  }
}
