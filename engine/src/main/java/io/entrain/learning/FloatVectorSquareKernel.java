// Template: the double-precision twin is generated from this file.
package io.entrain.learning;

import static io.entrain.learning.FloatRowBatch.BEGIN;
import static io.entrain.learning.FloatRowBatch.DEPTH;
import static io.entrain.learning.FloatRowBatch.LANES;
import static io.entrain.learning.FloatRowBatch.TILE;
import static io.entrain.learning.FloatRowBatch.inTiles;
import static jdk.incubator.vector.FloatVector.broadcast;
import static jdk.incubator.vector.FloatVector.fromArray;

import io.entrain.linalg.FloatLanes;
import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.VectorSpecies;

/**
 * The part of {@link FloatVectorRowKernel} that works on the square of one lane. Blocks of P that would reach beyond its last row or column
 * repeat one of their own. They compute the same numbers twice, and need no code of their own.
 */
final class FloatVectorSquareKernel {
  private static final VectorSpecies<Float> SPECIES = FloatLanes.SPECIES;

  /** Rows that are updated together. */
  private static final int ROWS = 5;

  /** The pending vectors of the lane, in tiles that have vectors in the place of lanes; and the same with the other sign. */
  private final float[] tiles;

  private final float[] negated;
  private final float[] row;

  FloatVectorSquareKernel(int maxWidth) {
    tiles = new float[BEGIN + maxWidth * DEPTH];
    negated = new float[tiles.length];
    row = new float[BEGIN + maxWidth];
  }

  /** Applies the pending vectors to the square of a lane. */
  void applyPending(FloatRowBatch batch, int lane) {
    if (batch.steps == 0) {
      return;
    }
    for (int part = 0; part < LANES; part += SPECIES.length()) {
      copyPending(batch, lane, part);
    }
    for (int first = 0; first < Math.ceilDiv(batch.inputs, ROWS); first++) {
      applyToRows(batch, lane, first);
    }
  }

  /** Copies one vector of the machine from each tile of each pending vector. */
  private void copyPending(FloatRowBatch batch, int lane, int part) {
    float[] pending = batch.pending;
    int length = batch.width * LANES;
    int end = batch.vector(batch.steps);
    int to = part;
    for (int from = BEGIN + lane * LANES + part; from < end; from += TILE) {
      FloatVector q = fromArray(SPECIES, pending, from);
      q.intoArray(tiles, BEGIN + to);
      q.neg().intoArray(negated, BEGIN + to);
      to += TILE;
      to -= ((length - 1 - to) >> 31) & (length - LANES); // after the last tile, on to the next vector; a branch would be guessed wrongly
    }
  }

  /** The rows of a block are a fifth of P apart, because the processor reads ahead in one stream for each page of memory. */
  private static int rowOfBlock(FloatRowBatch batch, int first, int index) {
    int row = first + index * ((batch.inputs + ROWS - 1) / ROWS);
    return row < batch.inputs ? row : first;
  }

  /** Applies all pending vectors to five rows, of which two vectors at a time stay in registers. */
  private void applyToRows(FloatRowBatch batch, int lane, int first) {
    float[] p = batch.squares;
    float[] q = tiles;
    int width = batch.width;
    int end = batch.steps * LANES;
    int row0 = batch.row(lane, first);
    int row1 = batch.row(lane, rowOfBlock(batch, first, 1));
    int row2 = batch.row(lane, rowOfBlock(batch, first, 2));
    int row3 = batch.row(lane, rowOfBlock(batch, first, 3));
    int row4 = batch.row(lane, rowOfBlock(batch, first, 4));
    int of0 = BEGIN + inTiles(0, first);
    int of1 = BEGIN + inTiles(0, rowOfBlock(batch, first, 1));
    int of2 = BEGIN + inTiles(0, rowOfBlock(batch, first, 2));
    int of3 = BEGIN + inTiles(0, rowOfBlock(batch, first, 3));
    int of4 = BEGIN + inTiles(0, rowOfBlock(batch, first, 4));
    for (int left = 0; left < width; left += 2 * SPECIES.length()) {
      int right = SPECIES.length() < LANES ? left + SPECIES.length() : Math.min(left + LANES, width - LANES);
      FloatVector l0 = fromArray(SPECIES, p, row0 + left);
      FloatVector r0 = fromArray(SPECIES, p, row0 + right);
      FloatVector l1 = fromArray(SPECIES, p, row1 + left);
      FloatVector r1 = fromArray(SPECIES, p, row1 + right);
      FloatVector l2 = fromArray(SPECIES, p, row2 + left);
      FloatVector r2 = fromArray(SPECIES, p, row2 + right);
      FloatVector l3 = fromArray(SPECIES, p, row3 + left);
      FloatVector r3 = fromArray(SPECIES, p, row3 + right);
      FloatVector l4 = fromArray(SPECIES, p, row4 + left);
      FloatVector r4 = fromArray(SPECIES, p, row4 + right);
      int ofLeft = BEGIN + inTiles(0, left);
      int ofRight = SPECIES.length() < LANES ? ofLeft + SPECIES.length() : BEGIN + inTiles(0, right);
      for (int step = 0; step < end; step += LANES) {
        FloatVector ql = fromArray(SPECIES, q, ofLeft + step);
        FloatVector qr = fromArray(SPECIES, q, ofRight + step);
        FloatVector f0 = broadcast(SPECIES, negated[of0 + step]);
        l0 = f0.fma(ql, l0);
        r0 = f0.fma(qr, r0);
        FloatVector f1 = broadcast(SPECIES, negated[of1 + step]);
        l1 = f1.fma(ql, l1);
        r1 = f1.fma(qr, r1);
        FloatVector f2 = broadcast(SPECIES, negated[of2 + step]);
        l2 = f2.fma(ql, l2);
        r2 = f2.fma(qr, r2);
        FloatVector f3 = broadcast(SPECIES, negated[of3 + step]);
        l3 = f3.fma(ql, l3);
        r3 = f3.fma(qr, r3);
        FloatVector f4 = broadcast(SPECIES, negated[of4 + step]);
        l4 = f4.fma(ql, l4);
        r4 = f4.fma(qr, r4);
      }
      l0.intoArray(p, row0 + left);
      r0.intoArray(p, row0 + right);
      l1.intoArray(p, row1 + left);
      r1.intoArray(p, row1 + right);
      l2.intoArray(p, row2 + left);
      r2.intoArray(p, row2 + right);
      l3.intoArray(p, row3 + left);
      r3.intoArray(p, row3 + right);
      l4.intoArray(p, row4 + left);
      r4.intoArray(p, row4 + right);
    }
  }

  /** Writes the product of the square of a lane with {@code x}, a vector of {@link FloatPackedKernel}, to {@code y}, a vector of tiles. */
  void multiply(FloatRowBatch batch, int lane, float[] x, float[] y) {
    float[] p = batch.squares;
    int width = batch.width;
    int inputs = batch.inputs;
    for (int first = 0; first < width; first += 4 * SPECIES.length()) {
      int second = Math.min(first + SPECIES.length(), width - SPECIES.length());
      int third = Math.min(second + SPECIES.length(), width - SPECIES.length());
      int fourth = Math.min(third + SPECIES.length(), width - SPECIES.length());
      FloatVector s0 = FloatVector.zero(SPECIES);
      FloatVector s1 = s0;
      FloatVector s2 = s0;
      FloatVector s3 = s0;
      int at = batch.row(lane, 0);
      for (int a = 0; a < inputs; a++) {
        FloatVector factor = broadcast(SPECIES, x[BEGIN + lane + a * LANES]);
        s0 = fromArray(SPECIES, p, at + first).fma(factor, s0);
        s1 = fromArray(SPECIES, p, at + second).fma(factor, s1);
        s2 = fromArray(SPECIES, p, at + third).fma(factor, s2);
        s3 = fromArray(SPECIES, p, at + fourth).fma(factor, s3);
        at += width;
      }
      s0.intoArray(y, BEGIN + inTiles(lane, first));
      s1.intoArray(y, BEGIN + inTiles(lane, second));
      s2.intoArray(y, BEGIN + inTiles(lane, third));
      s3.intoArray(y, BEGIN + inTiles(lane, fourth));
    }
  }

  /** Returns an array with row a of {@code P - sum q q'}, from {@code BEGIN} on; only some columns are valid, until the next call. */
  float[] updatedRow(FloatRowBatch batch, int lane, int a, int from, int to) {
    float[] pending = batch.pending;
    for (int column = from & -SPECIES.length(); column < to; column += SPECIES.length()) {
      FloatVector value = fromArray(SPECIES, batch.squares, batch.row(lane, a) + column);
      for (int step = 0; step < batch.steps; step++) {
        int q = batch.vector(step);
        value = broadcast(SPECIES, -pending[q + inTiles(lane, a)]).fma(fromArray(SPECIES, pending, q + inTiles(lane, column)), value);
      }
      value.intoArray(row, BEGIN + column);
    }
    return row;
  }
}
