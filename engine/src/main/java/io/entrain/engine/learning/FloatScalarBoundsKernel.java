// Template: the double-precision twin is generated from this file.
package io.entrain.engine.learning;

/** {@link FloatBoundsKernel} in plain Java. */
final class FloatScalarBoundsKernel implements FloatBoundsKernel {
  private static final int LANES = LaneLayout.LANES;
  private static final int WIDTH = FloatPackedKernel.WIDTH;

  @Override
  public void solve(
      float[] p, BoundedMatrix matrix, int input, int count, float[] limits, float[] weights, float[] multipliers, float[] changes,
      int block) {
    int step = matrix.columns();
    int first = matrix.changes() + block * COLUMNS * step;
    for (int i = 0; i < COLUMNS * step; i++) {
      changes[first + i] = NOTHING;
      if (i < count * step) {
        int lane = matrix.laneOf(i % step);
        int row = i / step * WIDTH + lane;
        int weight = matrix.weightsOf(input) + i;
        float w = weights[weight];
        for (int earlier = 0; earlier < i / step; earlier++) {
          w = Math.fma(p[row + earlier * LANES], changes[first + earlier * step + i % step], w);
        }
        int limit = matrix.limitsOf(input + i / step) + lane;
        changes[first + i] = change(w, p[row + i / step * LANES], limits[limit], limits[limit + LANES], multipliers, weight);
      }
    }
  }

  /** Replaces the multiplier at index {@code at} and returns by how much it changes. */
  private static float change(float w, float variance, float lowest, float highest, float[] multipliers, int at) {
    float before = multipliers[at];
    float free = Math.fma(-variance, before, w);
    float limited = Math.min(Math.max(free, lowest), highest);
    if (variance > 0 || Float.isNaN(variance)) {
      multipliers[at] = limited == free ? 0 : (limited - free) / variance;
    }
    return -(before - multipliers[at]);
  }

  @Override
  public void add(float[] p, BoundedMatrix matrix, int input, int count, float[] changes, int block, float[] weights) {
    int step = matrix.columns();
    int first = matrix.changes() + block * COLUMNS * step;
    for (int i = 0; i < count * step; i++) {
      int at = matrix.weightsOf(input) + i;
      int row = i / step * WIDTH + matrix.laneOf(i % step);
      for (int j = 0; j < COLUMNS; j++) {
        weights[at] = Math.fma(p[row + j * LANES], changes[first + j * step + i % step], weights[at]);
      }
    }
  }
}
