// Template: the double-precision twin is generated from this file.
package io.entrain.engine.learning;

import java.util.Arrays;

/** {@link FloatPackedKernel} in plain Java, element by element. */
final class FloatScalarPackedKernel implements FloatPackedKernel {
  private static final int LANES = LaneLayout.LANES;

  @Override
  public void multiply(float[] p, int shift, int n, float[] x, float[] y) {
    Arrays.fill(y, BEGIN, BEGIN + n * LANES, 0);
    for (int a = 0; a < n; a++) {
      for (int b = 0; b < a; b++) {
        offDiagonal(p, shift + FloatPackedKernel.index(n, a, b), x, y, BEGIN + a * LANES, BEGIN + b * LANES);
      }
      int diagonal = shift + FloatPackedKernel.index(n, a, a);
      for (int lane = 0; lane < LANES; lane++) {
        y[BEGIN + a * LANES + lane] = Math.fma(p[diagonal + lane], x[BEGIN + a * LANES + lane], y[BEGIN + a * LANES + lane]);
      }
    }
  }

  static void offDiagonal(float[] p, int element, float[] x, float[] y, int a, int b) {
    for (int lane = 0; lane < LANES; lane++) {
      float value = p[element + lane];
      y[a + lane] = Math.fma(value, x[b + lane], y[a + lane]);
      y[b + lane] = Math.fma(value, x[a + lane], y[b + lane]);
    }
  }

  @Override
  public void subtractPending(int n, float[] pending, int at, int steps, float[] x, float[] y) {
    for (int step = 0; step < steps; step++) {
      int q = at + step * n * LANES;
      for (int lane = 0; lane < LANES; lane++) {
        float sum = 0;
        for (int b = lane; b < n * LANES; b += LANES) {
          sum = Math.fma(pending[q + b], x[BEGIN + b], sum);
        }
        for (int b = lane; b < n * LANES; b += LANES) {
          y[BEGIN + b] = Math.fma(-sum, pending[q + b], y[BEGIN + b]);
        }
      }
    }
  }

  @Override
  public void applyPendingAndMultiply(float[] p, int shift, int n, float[] pending, int at, float[] x, float[] y) {
    for (int a = 0; a < n; a++) {
      for (int b = 0; b <= a; b++) {
        int element = shift + FloatPackedKernel.index(n, a, b);
        for (int step = 0; step < PENDING_STEPS; step++) {
          int q = at + step * n * LANES;
          apply(p, element, pending, q + a * LANES, q + b * LANES);
        }
      }
    }
    multiply(p, shift, n, x, y);
  }

  private static void apply(float[] p, int element, float[] pending, int a, int b) {
    for (int lane = 0; lane < LANES; lane++) {
      p[element + lane] = Math.fma(-pending[a + lane], pending[b + lane], p[element + lane]);
    }
  }

  @Override
  public void columns(float[] p, int shift, int n, float[] pending, int at, int first, int row, int end, float[] columns) {
    for (int i = 0; i < (end - row) * WIDTH; i++) {
      int a = row + i / WIDTH;
      int b = first + i % WIDTH / LANES;
      int lane = i % LANES;
      float value = b < n ? p[shift + FloatPackedKernel.index(n, Math.max(a, b), Math.min(a, b)) + lane] : 0;
      for (int q = at + lane; b < n && q < at + PENDING_STEPS * n * LANES; q += n * LANES) {
        value = Math.fma(-pending[q + a * LANES], pending[q + b * LANES], value);
      }
      columns[i] = value;
    }
  }

  @Override
  public void defer(int n, float[] x, float[] y, float[] pending, int at, float[] scales) {
    for (int lane = 0; lane < LANES; lane++) {
      float sum = 1;
      for (int b = lane; b < n * LANES; b += LANES) {
        sum = Math.fma(x[BEGIN + b], y[BEGIN + b], sum);
      }
      scales[lane] = (float) Math.sqrt(1 / sum);
      for (int b = lane; b < n * LANES; b += LANES) {
        pending[at + b] = y[BEGIN + b] * scales[lane];
      }
    }
  }
}
