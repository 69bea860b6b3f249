// Template: the double-precision twin is generated from this file.
package io.entrain.engine.learning;

import static io.entrain.engine.learning.FloatRowBatch.BEGIN;
import static io.entrain.engine.learning.FloatRowBatch.DEPTH;
import static io.entrain.engine.learning.FloatRowBatch.LANES;
import static io.entrain.engine.learning.FloatRowBatch.TILE;
import static jdk.incubator.vector.FloatVector.broadcast;
import static jdk.incubator.vector.FloatVector.fromArray;

import io.entrain.engine.linalg.CacheLine;
import io.entrain.engine.linalg.FloatLanes;
import java.util.Arrays;
import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.VectorSpecies;

/**
 * {@link FloatRowKernel} with the Vector API. The inputs that fired are listed for the whole batch, not lane by lane: loops over this list
 * are long, have no branches that the processor could guess wrongly, and wait for many rows of P at a time.
 */
final class FloatVectorRowKernel implements FloatRowKernel {
  private static final VectorSpecies<Float> SPECIES = FloatLanes.SPECIES;
  private static final int CACHE_LINE = CacheLine.BYTES / Float.BYTES;
  private static final int WIDTH = FloatPackedKernel.WIDTH;
  private static final int NEXT = FloatVectorPackedKernel.NEXT;

  /** Pending vectors that are read in one pass. */
  private static final int TOGETHER = 4;

  private final FloatVectorPackedKernel packedKernel = new FloatVectorPackedKernel();
  private final FloatVectorSquareKernel squareKernel;

  /** For each input that fired: its row of P. */
  private final int[] rows;

  /** The product with P, in tiles. */
  private final float[] product;

  /** For each of the pending vectors that are read together, its factor in each lane. */
  private final float[] factors = new float[BEGIN + TOGETHER * LANES];

  /** Sum of numbers that were read only to load their cache lines. It is stored, so that the compiler does not remove the reads. */
  @SuppressWarnings("UnusedVariable")
  private float loaded;

  FloatVectorRowKernel(int maxInputs) {
    int width = FloatRowBatch.width(maxInputs);
    squareKernel = new FloatVectorSquareKernel(width);
    rows = new int[width * LANES];
    product = new float[FloatPackedKernel.vectorLength(width)];
  }

  @Override
  public void update(FloatRowBatch batch, FloatChangedTraces traces, float[] r, float[] k) {
    Arrays.fill(product, BEGIN, BEGIN + batch.width * LANES, 0);
    if (batch.steps % DEPTH == 0) {
      applyAndMultiply(batch, r);
    } else {
      loaded = loadRows(batch, traces);
      sumRows(batch, traces);
    }
    FloatTiles.transpose(product, BEGIN, batch.width * LANES, k, BEGIN, LANES);
    for (int step = 0; step < batch.steps; step += TOGETHER) {
      addFourPending(batch, step, traces, k);
    }
    packedKernel.defer(batch.inputs, r, k, batch.pending, batch.vector(batch.steps++), batch.scales);
  }

  /**
   * Adds four pending vectors from {@code first} on, times their factors, to the gain. The loops over lanes are here because the compiler
   * sometimes leaves the bounds checks in a loop that is inside another one.
   */
  private void addFourPending(FloatRowBatch batch, int first, FloatChangedTraces traces, float[] k) {
    int count = Math.min(TOGETHER, batch.steps - first);
    Arrays.fill(factors, 0);
    for (int lane = 0; first + count == batch.steps && lane < LANES; lane++) {
      factors[BEGIN + (count - 1) * LANES + lane] = traces.decay * batch.scales[lane];
    }
    for (int lane = 0; lane < LANES; lane += 2 * SPECIES.length()) {
      findFactors(batch, first, lane, traces.changes);
    }
    Arrays.fill(factors, BEGIN + count * LANES, factors.length, 0);
    for (int lane = 0; lane < LANES; lane += 2 * SPECIES.length()) {
      addPending(batch, first, lane, k);
    }
  }

  /** Applies the pending vectors, and then multiplies all of P by {@code x}. */
  private void applyAndMultiply(FloatRowBatch batch, float[] x) {
    for (int step = 0; step < batch.steps; step += TOGETHER) {
      loaded = loadPending(batch, step);
      for (int next = step; next < Math.min(step + TOGETHER, batch.steps); next++) {
        squareKernel.take(batch, next);
      }
    }
    for (int lane = 0; lane < batch.lanes; lane++) {
      squareKernel.applyAndMultiply(batch, lane, x, product);
    }
    batch.steps = 0;
  }

  /** Reads one number from each cache line of the rows that are needed, so that these lines are loaded in parallel. */
  private float loadRows(FloatRowBatch batch, FloatChangedTraces traces) {
    float[] p = batch.squares;
    int count = traces.size;
    for (int i = 0; i < count; i++) {
      int place = traces.places[i] - BEGIN;
      rows[i] = batch.index(place & (LANES - 1), place / LANES, 0);
    }
    float sum = 0;
    for (int column = 0; column < batch.width; column += 2 * CACHE_LINE) {
      int first = batch.index(0, 0, column) - BEGIN;
      int second = batch.index(0, 0, Math.min(column + CACHE_LINE, batch.width - 1)) - BEGIN;
      for (int i = 0; i < count; i++) {
        sum += p[rows[i] + first] + p[rows[i] + second];
      }
    }
    return sum;
  }

  /**
   * Adds the rows that are needed, times their changes, to the product. The loop over a row is a {@code do} loop because the compiler would
   * unroll a {@code for} loop, and rows are too short to gain from that.
   */
  private void sumRows(FloatRowBatch batch, FloatChangedTraces traces) {
    float[] p = batch.squares;
    float[] sums = product;
    int count = traces.size;
    for (int i = 0; i < count; i++) {
      int place = traces.places[i];
      int at = BEGIN + ((place - BEGIN) & (LANES - 1)) * LANES;
      int row = rows[i];
      int end = row + batch.width * batch.height;
      FloatVector change = broadcast(SPECIES, traces.changes[place]);
      do {
        for (int part = 0; part < LANES; part += SPECIES.length()) {
          fromArray(SPECIES, p, row + part).fma(change, fromArray(SPECIES, sums, at + part)).intoArray(sums, at + part);
        }
        at += TILE;
        row += batch.height * LANES;
      } while (row != end);
    }
  }

  /** Loads the cache lines of four pending vectors, as {@link #loadRows} does for rows. */
  private static float loadPending(FloatRowBatch batch, int first) {
    float[] pending = batch.pending;
    int from = batch.vector(first);
    int quarter = (batch.vector(Math.min(first + TOGETHER, batch.steps)) - from) / 4;
    float sum = 0;
    for (int i = from; i < from + quarter; i += CACHE_LINE) {
      sum += pending[i] + pending[i + quarter] + pending[i + 2 * quarter] + pending[i + 3 * quarter];
    }
    return sum;
  }

  /**
   * Subtracts the products of four pending vectors with the changes from their factors, in two vectors of lanes. The place of the next
   * vector stands in for those that do not exist, so that it is in the cache when it is written.
   */
  private void findFactors(FloatRowBatch batch, int first, int lane, float[] changes) {
    float[] pending = batch.pending;
    float[] f = factors;
    int last = batch.steps;
    int q0 = batch.vector(first);
    int q1 = batch.vector(Math.min(first + 1, last));
    int q2 = batch.vector(Math.min(first + 2, last));
    int q3 = batch.vector(Math.min(first + 3, last));
    int length = batch.inputs * LANES;
    FloatVector f0 = fromArray(SPECIES, f, BEGIN + lane);
    FloatVector g0 = fromArray(SPECIES, f, BEGIN + NEXT + lane);
    FloatVector f1 = fromArray(SPECIES, f, BEGIN + LANES + lane);
    FloatVector g1 = fromArray(SPECIES, f, BEGIN + LANES + NEXT + lane);
    FloatVector f2 = fromArray(SPECIES, f, BEGIN + 2 * LANES + lane);
    FloatVector g2 = fromArray(SPECIES, f, BEGIN + 2 * LANES + NEXT + lane);
    FloatVector f3 = fromArray(SPECIES, f, BEGIN + 3 * LANES + lane);
    FloatVector g3 = fromArray(SPECIES, f, BEGIN + 3 * LANES + NEXT + lane);
    for (int i = lane; i < length; i += LANES) {
      FloatVector minus = fromArray(SPECIES, changes, BEGIN + i).neg();
      f0 = minus.fma(fromArray(SPECIES, pending, q0 + i), f0);
      f1 = minus.fma(fromArray(SPECIES, pending, q1 + i), f1);
      f2 = minus.fma(fromArray(SPECIES, pending, q2 + i), f2);
      f3 = minus.fma(fromArray(SPECIES, pending, q3 + i), f3);
      if (NEXT > 0) {
        minus = fromArray(SPECIES, changes, BEGIN + NEXT + i).neg();
        g0 = minus.fma(fromArray(SPECIES, pending, q0 + i + NEXT), g0);
        g1 = minus.fma(fromArray(SPECIES, pending, q1 + i + NEXT), g1);
        g2 = minus.fma(fromArray(SPECIES, pending, q2 + i + NEXT), g2);
        g3 = minus.fma(fromArray(SPECIES, pending, q3 + i + NEXT), g3);
      }
    }
    g0.intoArray(f, BEGIN + NEXT + lane);
    f0.intoArray(f, BEGIN + lane);
    g1.intoArray(f, BEGIN + LANES + NEXT + lane);
    f1.intoArray(f, BEGIN + LANES + lane);
    g2.intoArray(f, BEGIN + 2 * LANES + NEXT + lane);
    f2.intoArray(f, BEGIN + 2 * LANES + lane);
    g3.intoArray(f, BEGIN + 3 * LANES + NEXT + lane);
    f3.intoArray(f, BEGIN + 3 * LANES + lane);
  }

  /** Adds four pending vectors times their factors, in two vectors of lanes. The last one stands in for those that do not exist. */
  private void addPending(FloatRowBatch batch, int first, int lane, float[] k) {
    float[] pending = batch.pending;
    float[] f = factors;
    int last = batch.steps - 1;
    int q0 = batch.vector(first);
    int q1 = batch.vector(Math.min(first + 1, last));
    int q2 = batch.vector(Math.min(first + 2, last));
    int q3 = batch.vector(Math.min(first + 3, last));
    int length = batch.inputs * LANES;
    FloatVector f0 = fromArray(SPECIES, f, BEGIN + lane);
    FloatVector g0 = fromArray(SPECIES, f, BEGIN + NEXT + lane);
    FloatVector f1 = fromArray(SPECIES, f, BEGIN + LANES + lane);
    FloatVector g1 = fromArray(SPECIES, f, BEGIN + LANES + NEXT + lane);
    FloatVector f2 = fromArray(SPECIES, f, BEGIN + 2 * LANES + lane);
    FloatVector g2 = fromArray(SPECIES, f, BEGIN + 2 * LANES + NEXT + lane);
    FloatVector f3 = fromArray(SPECIES, f, BEGIN + 3 * LANES + lane);
    FloatVector g3 = fromArray(SPECIES, f, BEGIN + 3 * LANES + NEXT + lane);
    for (int i = lane; i < length; i += LANES) {
      FloatVector sum = f0.fma(fromArray(SPECIES, pending, q0 + i), fromArray(SPECIES, k, BEGIN + i));
      sum = f2.fma(fromArray(SPECIES, pending, q2 + i), f1.fma(fromArray(SPECIES, pending, q1 + i), sum));
      f3.fma(fromArray(SPECIES, pending, q3 + i), sum).intoArray(k, BEGIN + i);
      if (NEXT > 0) {
        sum = g0.fma(fromArray(SPECIES, pending, q0 + i + NEXT), fromArray(SPECIES, k, BEGIN + NEXT + i));
        sum = g2.fma(fromArray(SPECIES, pending, q2 + i + NEXT), g1.fma(fromArray(SPECIES, pending, q1 + i + NEXT), sum));
        g3.fma(fromArray(SPECIES, pending, q3 + i + NEXT), sum).intoArray(k, BEGIN + NEXT + i);
      }
    }
  }

  @Override
  public void applyPending(FloatRowBatch batch) {
    if (batch.steps > 0) {
      Arrays.fill(product, 0);
      applyAndMultiply(batch, product); // a product with zeros, which is not used
    }
  }

  @Override
  public void columns(FloatRowBatch batch, int first, int row, int end, float[] columns) {
    Arrays.fill(columns, 0, (end - row) * WIDTH, 0);
    for (int column = first; column < Math.min(first + FloatPackedKernel.COLUMNS, batch.inputs); column++) {
      int target = (column - first) * LANES - row * WIDTH;
      for (int lane = 0; lane < batch.lanes; lane++) {
        for (int a = row; a < end; a++) {
          columns[target + a * WIDTH + lane] = batch.squares[batch.index(lane, 0, column) + a * LANES];
        }
      }
      for (int step = 0; step < batch.steps; step++) {
        subtractFromColumn(batch.pending, batch.vector(step), column, row, end, columns, target);
      }
    }
  }

  /** Applies the pending vector at index {@code q} to some rows of a column; row 0 would be at {@code target}. */
  private static void subtractFromColumn(float[] pending, int q, int column, int row, int end, float[] columns, int target) {
    for (int lane = 0; lane < LANES; lane += SPECIES.length()) {
      FloatVector minus = fromArray(SPECIES, pending, q + column * LANES + lane).neg();
      for (int a = row; a < end; a++) {
        int at = target + lane + a * WIDTH;
        minus.fma(fromArray(SPECIES, pending, q + lane + a * LANES), fromArray(SPECIES, columns, at)).intoArray(columns, at);
      }
    }
  }
}
