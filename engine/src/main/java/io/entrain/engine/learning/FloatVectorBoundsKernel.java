// Template: the double-precision twin is generated from this file.
package io.entrain.engine.learning;

import static jdk.incubator.vector.FloatVector.broadcast;
import static jdk.incubator.vector.FloatVector.fromArray;

import io.entrain.engine.linalg.FloatLanes;
import java.util.Arrays;
import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.VectorOperators;
import jdk.incubator.vector.VectorSpecies;

/** {@link FloatBoundsKernel} with the Vector API. */
final class FloatVectorBoundsKernel implements FloatBoundsKernel {
  private static final VectorSpecies<Float> SPECIES = FloatLanes.SPECIES;
  private static final int LANES = LaneLayout.LANES;
  private static final int WIDTH = FloatPackedKernel.WIDTH;

  @Override
  public void solve(
      float[] p, BoundedMatrix matrix, int input, int count, float[] limits, float[] weights, float[] multipliers, float[] changes,
      int block) {
    int step = matrix.columns();
    int first = matrix.changes() + block * COLUMNS * step;
    Arrays.fill(changes, first + count * step, first + COLUMNS * step, NOTHING);
    for (int column = 0; column < step; column += SPECIES.length()) {
      for (int i = 0; i < count; i++) {
        int row = i * WIDTH;
        int weight = matrix.weightsOf(input + i) + column;
        int limit = matrix.limitsOf(input + i);
        FloatVector w = fromArray(SPECIES, weights, weight);
        for (int earlier = 0; earlier < i; earlier++) {
          w = lanes(p, row + earlier * LANES, matrix, column).fma(fromArray(SPECIES, changes, first + earlier * step + column), w);
        }
        FloatVector lowest = lanes(limits, limit, matrix, column);
        FloatVector highest = lanes(limits, limit + LANES, matrix, column);
        change(w, lanes(p, row + i * LANES, matrix, column), lowest, highest, multipliers, weight)
            .intoArray(changes, first + i * step + column);
      }
    }
  }

  /** The numbers that belong to the neurons from {@code column} on, if those of all lanes begin at {@code at}. */
  private static FloatVector lanes(float[] numbers, int at, BoundedMatrix matrix, int column) {
    return matrix.isShared() ? broadcast(SPECIES, numbers[at + matrix.lane()]) : fromArray(SPECIES, numbers, at + column);
  }

  /** Replaces the multipliers from index {@code at} on and returns by how much they change. */
  private static FloatVector change(
      FloatVector w, FloatVector variance, FloatVector lowest, FloatVector highest, float[] multipliers, int at) {
    FloatVector before = fromArray(SPECIES, multipliers, at);
    FloatVector free = variance.neg().fma(before, w);
    FloatVector limited = free.max(lowest).min(highest);
    FloatVector after =
        limited.sub(free).div(variance)
            .blend(0, limited.compare(VectorOperators.EQ, free))
            .blend(before, variance.compare(VectorOperators.LE, 0));
    after.intoArray(multipliers, at);
    return before.sub(after).neg();
  }

  @Override
  public void add(float[] p, BoundedMatrix matrix, int input, int count, float[] changes, int block, float[] weights) {
    int step = matrix.columns();
    int first = matrix.changes() + block * COLUMNS * step;
    for (int column = 0; column < step; column += SPECIES.length()) {
      if (matrix.isShared()) {
        addShared(p, matrix.lane(), count, changes, first + column, weights, matrix.weightsOf(input) + column, step);
      } else {
        addLanes(p, column, count, changes, first + column, weights, matrix.weightsOf(input) + column);
      }
    }
  }

  private static void addLanes(float[] p, int lane, int count, float[] changes, int from, float[] weights, int at) {
    FloatVector c0 = fromArray(SPECIES, changes, from);
    FloatVector c1 = fromArray(SPECIES, changes, from + LANES);
    FloatVector c2 = fromArray(SPECIES, changes, from + 2 * LANES);
    FloatVector c3 = fromArray(SPECIES, changes, from + 3 * LANES);
    FloatVector c4 = fromArray(SPECIES, changes, from + 4 * LANES);
    FloatVector c5 = fromArray(SPECIES, changes, from + 5 * LANES);
    FloatVector c6 = fromArray(SPECIES, changes, from + 6 * LANES);
    FloatVector c7 = fromArray(SPECIES, changes, from + 7 * LANES);
    for (int i = 0; i < count; i++) {
      int row = i * WIDTH + lane;
      FloatVector w = fromArray(SPECIES, weights, at + i * LANES);
      w = fromArray(SPECIES, p, row).fma(c0, w);
      w = fromArray(SPECIES, p, row + LANES).fma(c1, w);
      w = fromArray(SPECIES, p, row + 2 * LANES).fma(c2, w);
      w = fromArray(SPECIES, p, row + 3 * LANES).fma(c3, w);
      w = fromArray(SPECIES, p, row + 4 * LANES).fma(c4, w);
      w = fromArray(SPECIES, p, row + 5 * LANES).fma(c5, w);
      w = fromArray(SPECIES, p, row + 6 * LANES).fma(c6, w);
      fromArray(SPECIES, p, row + 7 * LANES).fma(c7, w).intoArray(weights, at + i * LANES);
    }
  }

  private static void addShared(float[] p, int lane, int count, float[] changes, int from, float[] weights, int at, int step) {
    FloatVector c0 = fromArray(SPECIES, changes, from);
    FloatVector c1 = fromArray(SPECIES, changes, from + step);
    FloatVector c2 = fromArray(SPECIES, changes, from + 2 * step);
    FloatVector c3 = fromArray(SPECIES, changes, from + 3 * step);
    FloatVector c4 = fromArray(SPECIES, changes, from + 4 * step);
    FloatVector c5 = fromArray(SPECIES, changes, from + 5 * step);
    FloatVector c6 = fromArray(SPECIES, changes, from + 6 * step);
    FloatVector c7 = fromArray(SPECIES, changes, from + 7 * step);
    for (int i = 0; i < count; i++) {
      int row = i * WIDTH + lane;
      FloatVector w = fromArray(SPECIES, weights, at + i * step);
      w = broadcast(SPECIES, p[row]).fma(c0, w);
      w = broadcast(SPECIES, p[row + LANES]).fma(c1, w);
      w = broadcast(SPECIES, p[row + 2 * LANES]).fma(c2, w);
      w = broadcast(SPECIES, p[row + 3 * LANES]).fma(c3, w);
      w = broadcast(SPECIES, p[row + 4 * LANES]).fma(c4, w);
      w = broadcast(SPECIES, p[row + 5 * LANES]).fma(c5, w);
      w = broadcast(SPECIES, p[row + 6 * LANES]).fma(c6, w);
      broadcast(SPECIES, p[row + 7 * LANES]).fma(c7, w).intoArray(weights, at + i * step);
    }
  }
}
