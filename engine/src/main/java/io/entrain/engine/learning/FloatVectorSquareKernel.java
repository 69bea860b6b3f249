// Template: the double-precision twin is generated from this file.
package io.entrain.engine.learning;

import static io.entrain.engine.learning.FloatRowBatch.BEGIN;
import static io.entrain.engine.learning.FloatRowBatch.LANES;
import static io.entrain.engine.learning.FloatRowBatch.inTiles;
import static jdk.incubator.vector.FloatVector.broadcast;
import static jdk.incubator.vector.FloatVector.fromArray;

import io.entrain.engine.linalg.FloatLanes;
import java.util.Arrays;
import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.VectorSpecies;

/** The part of {@link FloatVectorRowKernel} that works on the square of one lane. */
final class FloatVectorSquareKernel {
  private static final VectorSpecies<Float> SPECIES = FloatLanes.SPECIES;

  /** The pending vectors of one lane after another, in tiles that have vectors in the place of lanes. */
  private final float[] tiles;

  /** Those of the present lane with the other sign. */
  private final float[] negated;

  /** The lane of x. */
  private final float[] factors;

  FloatVectorSquareKernel(int maxWidth) {
    factors = new float[maxWidth];
    tiles = new float[BEGIN + LANES * lengthOfLane(maxWidth)];
    negated = new float[BEGIN + lengthOfLane(maxWidth)];
  }

  /** An odd number of cache lines, so that the lanes do not compete for the same places in the cache. */
  private static int lengthOfLane(int width) {
    return (width + 1) * LANES;
  }

  /** Copies a pending vector for {@link #applyAndMultiply}. */
  void take(FloatRowBatch batch, int step) {
    FloatTiles.transpose(batch.pending, batch.vector(step), batch.width * LANES, tiles, BEGIN + step * LANES, lengthOfLane(batch.width));
  }

  /**
   * Applies the pending vectors, all of which must have been taken, to the square of a lane. Then writes its product with {@code x}, a
   * vector of {@link FloatPackedKernel}, to {@code y}, a vector of tiles.
   */
  void applyAndMultiply(FloatRowBatch batch, int lane, float[] x, float[] y) {
    for (int input = 0; input < batch.inputs; input++) {
      factors[input] = x[BEGIN + lane + input * LANES];
    }
    Arrays.fill(factors, batch.inputs, batch.height, 0);
    int own = BEGIN + lane * lengthOfLane(batch.width);
    if (batch.steps == 0) {
      // A vector of zeros stands in: after a loop without an iteration, the compiler leaves all bounds checks in it.
      Arrays.fill(tiles, own, own + batch.width * LANES, 0);
    }
    negate(own, batch.width * LANES);
    for (int left = 0; left < batch.width; left += 2 * SPECIES.length()) {
      applyToColumns(batch, lane, left, y);
    }
  }

  private void negate(int from, int length) {
    for (int i = 0; i < length; i += SPECIES.length()) {
      fromArray(SPECIES, tiles, from + i).neg().intoArray(negated, BEGIN + i);
    }
  }

  /**
   * Updates and multiplies two vectors of columns. Four rows at a time stay in registers, for which each vector must be a local variable.
   * If the second vector would be beyond the last column, the first one is computed twice.
   */
  private void applyToColumns(FloatRowBatch batch, int lane, int left, float[] y) {
    float[] p = batch.squares;
    float[] q = tiles;
    float[] minus = negated;
    float[] x = factors;
    int height = batch.height;
    int right = SPECIES.length() < LANES ? left + SPECIES.length() : Math.min(left + LANES, batch.width - LANES);
    int toRight = SPECIES.length() < LANES ? SPECIES.length() : (right - left) * height;
    int toRightOfTiles = SPECIES.length() < LANES ? SPECIES.length() : (right - left) * LANES;
    int top = batch.index(lane, 0, left);
    int ofLeft = lane * lengthOfLane(batch.width) + inTiles(0, left);
    int end = Math.max(batch.steps, 1) * LANES;
    FloatVector sumLeft = FloatVector.zero(SPECIES);
    FloatVector sumRight = sumLeft;
    for (int row = 0; row < height; row += FloatRowBatch.ROWS) {
      int l = top + row * LANES;
      FloatVector l0 = fromArray(SPECIES, p, l);
      FloatVector r0 = fromArray(SPECIES, p, l + toRight);
      FloatVector l1 = fromArray(SPECIES, p, l + LANES);
      FloatVector r1 = fromArray(SPECIES, p, l + toRight + LANES);
      FloatVector l2 = fromArray(SPECIES, p, l + 2 * LANES);
      FloatVector r2 = fromArray(SPECIES, p, l + toRight + 2 * LANES);
      FloatVector l3 = fromArray(SPECIES, p, l + 3 * LANES);
      FloatVector r3 = fromArray(SPECIES, p, l + toRight + 3 * LANES);
      int ofRow = inTiles(0, row);
      for (int step = 0; step < end; step += LANES) {
        FloatVector ql = fromArray(SPECIES, q, BEGIN + ofLeft + step);
        FloatVector qr = fromArray(SPECIES, q, BEGIN + ofLeft + step + toRightOfTiles);
        FloatVector f0 = broadcast(SPECIES, minus[BEGIN + ofRow + step]);
        l0 = f0.fma(ql, l0);
        r0 = f0.fma(qr, r0);
        FloatVector f1 = broadcast(SPECIES, minus[BEGIN + ofRow + step + 1]);
        l1 = f1.fma(ql, l1);
        r1 = f1.fma(qr, r1);
        FloatVector f2 = broadcast(SPECIES, minus[BEGIN + ofRow + step + 2]);
        l2 = f2.fma(ql, l2);
        r2 = f2.fma(qr, r2);
        FloatVector f3 = broadcast(SPECIES, minus[BEGIN + ofRow + step + 3]);
        l3 = f3.fma(ql, l3);
        r3 = f3.fma(qr, r3);
      }
      l0.intoArray(p, l);
      r0.intoArray(p, l + toRight);
      l1.intoArray(p, l + LANES);
      r1.intoArray(p, l + toRight + LANES);
      l2.intoArray(p, l + 2 * LANES);
      r2.intoArray(p, l + toRight + 2 * LANES);
      l3.intoArray(p, l + 3 * LANES);
      r3.intoArray(p, l + toRight + 3 * LANES);
      FloatVector x0 = broadcast(SPECIES, x[row]);
      FloatVector x1 = broadcast(SPECIES, x[row + 1]);
      FloatVector x2 = broadcast(SPECIES, x[row + 2]);
      FloatVector x3 = broadcast(SPECIES, x[row + 3]);
      sumLeft = l3.fma(x3, l2.fma(x2, l1.fma(x1, l0.fma(x0, sumLeft))));
      sumRight = r3.fma(x3, r2.fma(x2, r1.fma(x1, r0.fma(x0, sumRight))));
    }
    sumLeft.intoArray(y, BEGIN + inTiles(lane, left));
    sumRight.intoArray(y, BEGIN + inTiles(lane, right));
  }
}
