// Template: the double-precision twin is generated from this file.
package io.entrain.learning;

import static jdk.incubator.vector.FloatVector.fromArray;

import io.entrain.linalg.CacheLine;
import io.entrain.linalg.FloatLanes;
import java.util.Arrays;
import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.VectorOperators;
import jdk.incubator.vector.VectorSpecies;

/**
 * {@link FloatRowKernel} with the Vector API. Where P is read, a vector holds neighbouring elements of a row; elsewhere it holds one input
 * of several lanes. Plain loops convert between both: gather instructions are no faster, and on some processors much slower.
 *
 * <p>Blocks of P that would reach beyond its last row or column repeat one of their own. They compute the same numbers twice, and need no
 * code of their own.
 */
final class FloatVectorRowKernel implements FloatRowKernel {
  private static final VectorSpecies<Float> SPECIES = FloatLanes.SPECIES;
  private static final int LANES = LaneLayout.LANES;
  private static final int CACHE_LINE = CacheLine.BYTES / Float.BYTES;

  /** A tile has 16 inputs of all pending vectors of one lane, so that the distance between two vectors is a constant. */
  private static final int TILE = PENDING_STEPS * LANES;

  private final FiredInputs changed;

  /** A vector: the changes d, their product with P, or a pending vector. */
  private final float[] vector;

  /** For each lane, the product of P with d. */
  private final float[][] sums;

  /** Tiles of each lane, and those of the present lane with the other sign. */
  private final float[][] tiles;

  private final float[] negated;

  /** Sum of numbers that were read only to load their cache lines. It is stored, so that the compiler does not remove the reads. */
  @SuppressWarnings("UnusedVariable")
  private float loaded;

  FloatVectorRowKernel(int maxInputs) {
    int width = FloatRowKernel.width(maxInputs);
    changed = new FiredInputs(maxInputs);
    vector = new float[FloatPackedKernel.vectorLength(width)];
    sums = new float[LANES][BEGIN + width];
    tiles = new float[LANES][BEGIN + width * PENDING_STEPS];
    negated = new float[tiles[0].length];
  }

  @Override
  public void advanceProduct(float[][] squares, int n, float decay, float[] x, float[] last, float[] y) {
    int width = FloatRowKernel.width(n);
    changed.clear();
    findChanges(n, decay, x, last);
    if (decay != 0) { // otherwise, most rows are needed, and the processor reads ahead by itself
      loaded = loadRows(squares, width);
    }
    for (int lane = 0; lane < LANES; lane++) {
      for (int column = 0; column < width; column += 4 * SPECIES.length()) {
        sumRows(squares[lane], width, lane, column);
      }
    }
    addSums(n, decay, y);
  }

  private void findChanges(int n, float decay, float[] x, float[] last) {
    float[] changes = vector;
    FloatVector factor = FloatVector.broadcast(SPECIES, decay);
    for (int i = 0; i < n * LANES; i += SPECIES.length()) {
      FloatVector now = fromArray(SPECIES, x, BEGIN + i);
      FloatVector change = now.sub(fromArray(SPECIES, last, BEGIN + i).mul(factor));
      now.intoArray(last, BEGIN + i);
      change.intoArray(changes, BEGIN + i);
      for (long lanes = change.compare(VectorOperators.NE, FloatVector.zero(SPECIES)).toLong(); lanes != 0; lanes &= lanes - 1) {
        changed.add(i % LANES + Long.numberOfTrailingZeros(lanes), i / LANES);
      }
    }
  }

  /** Reads one number from each cache line of the rows that are needed, so that these lines are loaded in parallel. */
  private float loadRows(float[][] squares, int width) {
    float sum = 0;
    for (int lane = 0; lane < LANES; lane++) {
      float[] p = squares[lane];
      for (int i = changed.begin(lane); i < changed.end(lane); i++) {
        int row = BEGIN + changed.inputs[i] * width;
        float ofRow = 0;
        for (int column = 0; column < width; column += CACHE_LINE) {
          ofRow += p[row + column];
        }
        sum += ofRow;
      }
    }
    return sum;
  }

  /** Four vectors of {@code P d} of a lane, from column {@code first} on. */
  private void sumRows(float[] p, int width, int lane, int first) {
    int second = Math.min(first + SPECIES.length(), width - SPECIES.length());
    int third = Math.min(second + SPECIES.length(), width - SPECIES.length());
    int fourth = Math.min(third + SPECIES.length(), width - SPECIES.length());
    int[] inputs = changed.inputs;
    float[] changes = vector;
    FloatVector s0 = FloatVector.zero(SPECIES);
    FloatVector s1 = s0;
    FloatVector s2 = s0;
    FloatVector s3 = s0;
    int end = changed.end(lane);
    for (int i = changed.begin(lane); i < end; i++) {
      int row = BEGIN + inputs[i] * width;
      FloatVector change = FloatVector.broadcast(SPECIES, changes[BEGIN + inputs[i] * LANES + lane]);
      s0 = fromArray(SPECIES, p, row + first).fma(change, s0);
      s1 = fromArray(SPECIES, p, row + second).fma(change, s1);
      s2 = fromArray(SPECIES, p, row + third).fma(change, s2);
      s3 = fromArray(SPECIES, p, row + fourth).fma(change, s3);
    }
    s0.intoArray(sums[lane], BEGIN + first);
    s1.intoArray(sums[lane], BEGIN + second);
    s2.intoArray(sums[lane], BEGIN + third);
    s3.intoArray(sums[lane], BEGIN + fourth);
  }

  /** {@code y = decay y + P d}. */
  private void addSums(int n, float decay, float[] y) {
    float[] product = vector;
    for (int lane = 0; lane < LANES; lane++) {
      float[] ofLane = sums[lane];
      for (int b = 0; b < n; b++) {
        product[BEGIN + lane + b * LANES] = ofLane[BEGIN + b];
      }
    }
    FloatVector factor = FloatVector.broadcast(SPECIES, decay);
    for (int i = BEGIN; i < BEGIN + n * LANES; i += SPECIES.length()) {
      fromArray(SPECIES, y, i).fma(factor, fromArray(SPECIES, product, i)).intoArray(y, i);
    }
  }

  @Override
  public void applyPending(float[][] squares, int n, float[] pending, int steps) {
    int width = FloatRowKernel.width(n);
    for (int step = 0; step < PENDING_STEPS; step++) {
      int length = step < steps ? n * LANES : 0;
      System.arraycopy(pending, BEGIN + step * n * LANES, vector, BEGIN, length);
      Arrays.fill(vector, BEGIN + length, BEGIN + width * LANES, 0);
      for (int lane = 0; lane < LANES && squares[lane].length > 0; lane++) {
        fillTiles(tiles[lane], width, step, lane);
      }
    }
    for (int lane = 0; lane < LANES && squares[lane].length > 0; lane++) {
      negate(tiles[lane], width);
      for (int row = 0; row < Math.ceilDiv(n, 4); row++) {
        for (int column = 0; column < width; column += 2 * SPECIES.length()) {
          applyToBlock(squares[lane], n, tiles[lane], negated, row, column);
        }
      }
    }
  }

  /** Index of an input of the oldest pending vector in the tiles of a lane. */
  private static int inTiles(int input) {
    return BEGIN + input / LANES * TILE + input % LANES;
  }

  private void fillTiles(float[] ofLane, int width, int step, int lane) {
    float[] from = vector;
    for (int tile = BEGIN; tile < BEGIN + width * LANES; tile += TILE) {
      for (int b = 0; b < LANES; b++) {
        ofLane[tile + step * LANES + b] = from[tile + lane + b * LANES];
      }
    }
  }

  private void negate(float[] ofLane, int width) {
    for (int i = BEGIN; i < BEGIN + width * PENDING_STEPS; i += SPECIES.length()) {
      fromArray(SPECIES, ofLane, i).neg().intoArray(negated, i);
    }
  }

  /**
   * Applies all pending vectors to two vectors of four rows of P, which stay in registers. The rows are a quarter of P apart, because the
   * processor reads ahead in one stream for each page of memory.
   */
  private static void applyToBlock(float[] p, int n, float[] q, float[] minusQ, int row, int left) {
    int width = FloatRowKernel.width(n);
    int right = Math.min(left + SPECIES.length(), width - SPECIES.length());
    int quarter = Math.ceilDiv(n, 4);
    int second = row + quarter < n ? row + quarter : row;
    int third = row + 2 * quarter < n ? row + 2 * quarter : row;
    int fourth = row + 3 * quarter < n ? row + 3 * quarter : row;
    int row0 = BEGIN + row * width;
    int row1 = BEGIN + second * width;
    int row2 = BEGIN + third * width;
    int row3 = BEGIN + fourth * width;
    FloatVector l0 = fromArray(SPECIES, p, row0 + left);
    FloatVector r0 = fromArray(SPECIES, p, row0 + right);
    FloatVector l1 = fromArray(SPECIES, p, row1 + left);
    FloatVector r1 = fromArray(SPECIES, p, row1 + right);
    FloatVector l2 = fromArray(SPECIES, p, row2 + left);
    FloatVector r2 = fromArray(SPECIES, p, row2 + right);
    FloatVector l3 = fromArray(SPECIES, p, row3 + left);
    FloatVector r3 = fromArray(SPECIES, p, row3 + right);
    int of0 = inTiles(row);
    int of1 = inTiles(second);
    int of2 = inTiles(third);
    int of3 = inTiles(fourth);
    int ofLeft = inTiles(left);
    int ofRight = inTiles(right);
    for (int step = 0; step < TILE; step += LANES) {
      FloatVector ql = fromArray(SPECIES, q, ofLeft + step);
      FloatVector qr = fromArray(SPECIES, q, ofRight + step);
      FloatVector f0 = FloatVector.broadcast(SPECIES, minusQ[of0 + step]);
      l0 = f0.fma(ql, l0);
      r0 = f0.fma(qr, r0);
      FloatVector f1 = FloatVector.broadcast(SPECIES, minusQ[of1 + step]);
      l1 = f1.fma(ql, l1);
      r1 = f1.fma(qr, r1);
      FloatVector f2 = FloatVector.broadcast(SPECIES, minusQ[of2 + step]);
      l2 = f2.fma(ql, l2);
      r2 = f2.fma(qr, r2);
      FloatVector f3 = FloatVector.broadcast(SPECIES, minusQ[of3 + step]);
      l3 = f3.fma(ql, l3);
      r3 = f3.fma(qr, r3);
    }
    l0.intoArray(p, row0 + left);
    r0.intoArray(p, row0 + right);
    l1.intoArray(p, row1 + left);
    r1.intoArray(p, row1 + right);
    l2.intoArray(p, row2 + left);
    r2.intoArray(p, row2 + right);
    l3.intoArray(p, row3 + left);
    r3.intoArray(p, row3 + right);
  }

  @Override
  public void columns(float[][] squares, int n, float[] pending, int steps, int first, int row, int end, float[] columns) {
    Arrays.fill(columns, 0, (end - row) * FloatPackedKernel.WIDTH, 0);
    for (int column = first; column < Math.min(first + FloatPackedKernel.COLUMNS, n); column++) {
      int target = (column - first) * LANES - row * FloatPackedKernel.WIDTH;
      for (int lane = 0; lane < LANES && squares[lane].length > 0; lane++) {
        for (int a = row; a < end; a++) {
          columns[target + a * FloatPackedKernel.WIDTH + lane] = squares[lane][BEGIN + column * FloatRowKernel.width(n) + a];
        }
      }
      for (int step = 0; step < steps; step++) {
        for (int lane = 0; lane < LANES; lane += SPECIES.length()) {
          subtractFromColumn(pending, BEGIN + step * n * LANES + lane, column, row, end, columns, target + lane);
        }
      }
    }
  }

  private static void subtractFromColumn(float[] pending, int q, int column, int row, int end, float[] columns, int target) {
    FloatVector factor = fromArray(SPECIES, pending, q + column * LANES).neg();
    for (int a = row; a < end; a++) {
      int at = target + a * FloatPackedKernel.WIDTH;
      factor.fma(fromArray(SPECIES, pending, q + a * LANES), fromArray(SPECIES, columns, at)).intoArray(columns, at);
    }
  }
}
