// Template: the double-precision twin is generated from this file.
package io.entrain.engine.learning;

import java.util.Arrays;

/** {@link FloatQuantizedKernel} in plain Java, element by element. */
final class FloatScalarQuantizedKernel implements FloatQuantizedKernel {
  private static final int LANES = LaneLayout.LANES;
  private static final int BEGIN = FloatPackedKernel.BEGIN;

  /** Added to a small number and subtracted again, it leaves the nearest integer. What it rounds wrongly exceeds the format anyway. */
  static final float ROUNDING = 1.5f / Math.ulp(1f);

  @Override
  public void multiply(float[] band, int from, int to, float[] x, float[] y) {
    Arrays.fill(y, BEGIN + from * LANES, BEGIN + to * LANES, 0);
    int element = BEGIN;
    for (int a = BEGIN + from * LANES; a < BEGIN + to * LANES; a += LANES) {
      for (int b = BEGIN; b < a; b += LANES) {
        FloatScalarPackedKernel.offDiagonal(band, element, x, y, a, b);
        element += LANES;
      }
      for (int lane = 0; lane < LANES; lane++) {
        y[a + lane] = Math.fma(band[element++], x[a + lane], y[a + lane]);
      }
    }
  }

  @Override
  public void findFactors(int n, float[] x, float[] y, float scale, float[] factors) {
    for (int lane = 0; lane < LANES; lane++) {
      float sum = 1;
      for (int b = BEGIN + lane; b < BEGIN + n * LANES; b += LANES) {
        y[b] /= scale;
        sum = Math.fma(x[b], y[b], sum);
      }
      factors[lane] = -scale / sum;
    }
  }

  @Override
  public void addOuterProduct(float[] band, int from, int to, float[] x, float[] factors) {
    int element = BEGIN;
    for (int a = BEGIN + from * LANES; a < BEGIN + to * LANES; a += LANES) {
      for (int b = BEGIN; b <= a; b += LANES) {
        for (int lane = 0; lane < LANES; lane++) {
          band[element + lane] = Math.fma(factors[lane] * x[a + lane], x[b + lane], band[element + lane]);
        }
        element += LANES;
      }
    }
  }

  @Override
  public int addRoundedOuterProduct(short[] p, int n, float[] x, float[] factors) {
    int saturated = 0;
    for (int row = 0; row < n; row++) {
      for (int lane = 0; lane < LANES; lane++) {
        saturated += addRounded(p, x, factors, row, 0, lane);
      }
    }
    return saturated;
  }

  /**
   * Updates one lane of a row from column {@code first} on, and returns how many sums exceeded the format. A change that is not a number
   * counts as zero.
   */
  static int addRounded(short[] p, float[] x, float[] factors, int row, int first, int lane) {
    float factor = factors[lane] * x[BEGIN + row * LANES + lane];
    int at = FloatQuantizedKernel.index(row);
    int saturated = 0;
    for (int b = first * LANES + lane; b < (row + 1) * LANES; b += LANES) {
      long sum = p[at + b] + (long) (int) (factor * x[BEGIN + b] + ROUNDING - ROUNDING);
      if (sum != (short) sum) {
        sum = sum < 0 ? Short.MIN_VALUE : Short.MAX_VALUE;
        saturated++;
      }
      p[at + b] = (short) sum;
    }
    return saturated;
  }
}
