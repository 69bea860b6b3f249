// Template: the double-precision twin is generated from this file.
package io.entrain.engine.learning;

import io.entrain.engine.linalg.FloatLanes;
import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.VectorSpecies;

/** {@link FloatWeightKernel} with the Vector API. */
final class FloatVectorWeightKernel implements FloatWeightKernel {
  private static final VectorSpecies<Float> SPECIES = FloatLanes.SPECIES;
  private static final int LANES = LaneLayout.LANES;
  private static final int BEGIN = FloatPackedKernel.BEGIN;
  private static final int NEXT = FloatVectorPackedKernel.NEXT;
  /** Matrices with so many columns are read row by row, in the order of memory. Narrower ones keep their sums in registers. */
  private static final int WIDE = 4 * LANES;

  @Override
  public void addOutput(float[] weights, int at, int n, float[] r, float[] error) {
    for (int lane = 0; lane < LANES; lane += 2 * SPECIES.length()) {
      FloatVector sum = load(error, lane);
      FloatVector next = load(error, lane + NEXT);
      for (int b = lane; b < n * LANES; b += LANES) {
        sum = load(weights, at + b).fma(load(r, BEGIN + b), sum);
        next = load(weights, at + b + NEXT).fma(load(r, BEGIN + NEXT + b), next);
      }
      next.intoArray(error, lane + NEXT);
      sum.intoArray(error, lane);
    }
  }

  @Override
  public void addOutput(float[] weights, int at, int n, int columns, float[] r, int lane, float[] error) {
    int input = 0;
    for (; columns >= WIDE && input + 4 <= n; input += 4) {
      multiplyFourRows(weights, at + input * columns, columns, r, BEGIN + input * LANES + lane, error);
    }
    for (int column = 0; column < columns; column += SPECIES.length()) {
      FloatVector sum = load(error, column);
      int row = at + input * columns + column;
      for (int b = BEGIN + input * LANES + lane; b < BEGIN + n * LANES; b += LANES) {
        sum = load(weights, row).fma(FloatVector.broadcast(SPECIES, r[b]), sum);
        row += columns;
      }
      sum.intoArray(error, column);
    }
  }

  private static void multiplyFourRows(float[] weights, int at, int columns, float[] r, int first, float[] error) {
    FloatVector r0 = FloatVector.broadcast(SPECIES, r[first]);
    FloatVector r1 = FloatVector.broadcast(SPECIES, r[first + LANES]);
    FloatVector r2 = FloatVector.broadcast(SPECIES, r[first + 2 * LANES]);
    FloatVector r3 = FloatVector.broadcast(SPECIES, r[first + 3 * LANES]);
    for (int column = 0; column < columns; column += SPECIES.length()) {
      FloatVector sum = load(weights, at + column).fma(r0, load(error, column));
      sum = load(weights, at + columns + column).fma(r1, sum);
      sum = load(weights, at + 2 * columns + column).fma(r2, sum);
      load(weights, at + 3 * columns + column).fma(r3, sum).intoArray(error, column);
    }
  }

  @Override
  public void correct(float[] weights, int at, int n, float[] k, float[] error) {
    for (int lane = 0; lane < LANES; lane += SPECIES.length()) {
      FloatVector minusError = load(error, lane).neg();
      for (int b = lane; b < n * LANES; b += LANES) {
        minusError.fma(load(k, BEGIN + b), load(weights, at + b)).intoArray(weights, at + b);
      }
    }
  }

  @Override
  public void correct(float[] weights, int at, int n, int columns, float[] k, int lane, float[] error) {
    if (columns >= WIDE) {
      for (int input = n - 1; input >= 0; input--) { // the last rows are still in the cache
        applyToRow(weights, at + input * columns, columns, -k[BEGIN + input * LANES + lane], error);
      }
      return;
    }
    for (int column = 0; column < columns; column += SPECIES.length()) {
      FloatVector minusError = load(error, column).neg();
      int row = at + column;
      for (int b = BEGIN + lane; b < BEGIN + n * LANES; b += LANES) {
        minusError.fma(FloatVector.broadcast(SPECIES, k[b]), load(weights, row)).intoArray(weights, row);
        row += columns;
      }
    }
  }

  private static void applyToRow(float[] weights, int at, int columns, float factor, float[] error) {
    FloatVector factors = FloatVector.broadcast(SPECIES, factor);
    for (int column = 0; column < columns; column += SPECIES.length()) {
      load(error, column).fma(factors, load(weights, at + column)).intoArray(weights, at + column);
    }
  }

  @Override
  public void addSegments(float[] weights, int[] at, int first, int end, float[] charge, int[] to) {
    for (int segment = first; segment < end; segment++) {
      int from = at[segment];
      int target = to[segment];
      for (int i = 0; i < LANES; i += SPECIES.length()) {
        FloatVector.fromArray(SPECIES, charge, target + i).add(FloatVector.fromArray(SPECIES, weights, from + i))
            .intoArray(charge, target + i);
      }
    }
  }

  @Override
  public void addFourRows(float[] weights, int[] at, int n, float[] charge, int to) {
    int a = at[0];
    int b = at[1];
    int c = at[2];
    int d = at[3];
    for (int i = 0; i < n; i += SPECIES.length()) {
      load(charge, to + i).add(load(weights, a + i)).add(load(weights, b + i)).add(load(weights, c + i)).add(load(weights, d + i))
          .intoArray(charge, to + i);
    }
  }

  @Override
  public void addRow(float[] weights, int at, int n, float[] charge, int to) {
    if (n == LANES) { // the usual size of a group; the compiler unrolls a loop of constant length
      for (int i = 0; i < LANES; i += SPECIES.length()) {
        load(charge, to + i).add(load(weights, at + i)).intoArray(charge, to + i);
      }
      return;
    }
    int i = 0;
    for (; i < SPECIES.loopBound(n); i += SPECIES.length()) {
      load(charge, to + i).add(load(weights, at + i)).intoArray(charge, to + i);
    }
    for (; i < n; i++) {
      charge[to + i] += weights[at + i];
    }
  }

  private static FloatVector load(float[] array, int i) {
    return FloatVector.fromArray(SPECIES, array, i);
  }
}
