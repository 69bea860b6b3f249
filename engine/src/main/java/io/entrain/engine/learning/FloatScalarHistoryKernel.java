// Template: the double-precision twin is generated from this file.
package io.entrain.engine.learning;

/** {@link FloatHistoryKernel} in plain Java. */
final class FloatScalarHistoryKernel implements FloatHistoryKernel {
  private static final int LANES = LaneLayout.LANES;
  private static final int BEGIN = FloatPackedKernel.BEGIN;

  @Override
  public void multiply(float[] u, int at, int n, float[] x, float[] y, float[] z, float[] sums) {
    float[][] factors = {x, y, z};
    for (int factor = 0; factor < factors.length; factor++) {
      for (int lane = 0; lane < LANES; lane++) {
        float sum = 0;
        for (int b = lane; b < n * LANES; b += LANES) {
          sum = Math.fma(u[at + b], factors[factor][BEGIN + b], sum);
        }
        sums[factor * LANES + lane] = sum;
      }
    }
  }

  @Override
  public void subtract(float[] u, int at, int n, float[] factor, int lanes, float[] x) {
    for (int b = 0; b < n * LANES; b++) {
      x[BEGIN + b] = Math.fma(u[at + b], -factor[lanes + b % LANES], x[BEGIN + b]);
    }
  }
}
