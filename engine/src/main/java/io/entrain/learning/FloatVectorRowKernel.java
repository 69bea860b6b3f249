// Template: the double-precision twin is generated from this file.
package io.entrain.learning;

import static io.entrain.learning.FloatRowBatch.BEGIN;
import static io.entrain.learning.FloatRowBatch.DEPTH;
import static io.entrain.learning.FloatRowBatch.LANES;
import static io.entrain.learning.FloatRowBatch.TILE;
import static io.entrain.learning.FloatRowBatch.inTiles;
import static io.entrain.learning.FloatRowBatch.laneAt;
import static jdk.incubator.vector.FloatVector.broadcast;
import static jdk.incubator.vector.FloatVector.fromArray;

import io.entrain.linalg.CacheLine;
import io.entrain.linalg.FloatLanes;
import java.util.Arrays;
import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.VectorOperators;
import jdk.incubator.vector.VectorSpecies;

/**
 * {@link FloatRowKernel} with the Vector API. The inputs that fired are listed for the whole batch, not lane by lane: loops over this list
 * are long, have no branches that the processor could guess wrongly, and wait for many rows of P at a time.
 */
final class FloatVectorRowKernel implements FloatRowKernel {
  private static final VectorSpecies<Float> SPECIES = FloatLanes.SPECIES;
  private static final int CACHE_LINE = CacheLine.BYTES / Float.BYTES;
  private static final int NEXT = FloatVectorPackedKernel.NEXT;

  /** Pending vectors that are read in one pass, and inputs whose bits fill a long. */
  private static final int TOGETHER = 4;

  private final FloatVectorSquareKernel squareKernel;

  /** The changes d, a vector of {@link FloatPackedKernel}, and for each input a bit for each lane in which d is not zero. */
  private final float[] changes;

  private final char[] notZero;

  /** For each change that is not zero: its value, its row of P, and its place in tiles. */
  private final float[] firedChange;

  private final int[] firedRow;
  private final int[] firedPlace;
  private int fired;

  /** The gain, in tiles. */
  private final float[] gain;

  /** For each lane, the factors of the pending vectors that are read together. */
  private final float[] factors = new float[LANES * TOGETHER];

  /** Sum of numbers that were read only to load their cache lines. It is stored, so that the compiler does not remove the reads. */
  @SuppressWarnings("UnusedVariable")
  private float loaded;

  FloatVectorRowKernel(int maxInputs) {
    int width = FloatRowBatch.width(maxInputs);
    squareKernel = new FloatVectorSquareKernel(width);
    changes = new float[FloatPackedKernel.vectorLength(width)];
    notZero = new char[width];
    firedChange = new float[width * LANES];
    firedRow = new int[firedChange.length];
    firedPlace = new int[firedChange.length];
    gain = new float[changes.length];
  }

  @Override
  public void update(FloatRowBatch batch, float decay, float[] r, float[] k) {
    Arrays.fill(gain, BEGIN, BEGIN + batch.width * LANES, 0);
    if (batch.steps % DEPTH == 0) {
      for (int step = 0; step < batch.steps; step += TOGETHER) {
        loaded = loadPending(batch, step);
      }
      for (int lane = 0; lane < batch.lanes; lane++) {
        squareKernel.applyPending(batch, lane);
        squareKernel.multiply(batch, lane, r, gain);
      }
      System.arraycopy(r, BEGIN, batch.traces, BEGIN, batch.inputs * LANES);
      batch.steps = 0;
    } else {
      findChanges(batch, decay, r);
      listChanges(batch);
      loaded = loadRows(batch);
      sumRows(batch);
      for (int step = 0; step < batch.steps; step += TOGETHER) {
        loaded = loadPending(batch, step);
        findFactors(batch, step, decay);
        addPending(batch, step);
      }
    }
    copyToLanes(batch.inputs, k);
    defer(batch, r, k);
    batch.steps++;
  }

  private void findChanges(FloatRowBatch batch, float decay, float[] r) {
    float[] traces = batch.traces;
    float[] differences = changes;
    char[] bits = notZero;
    int inputs = batch.inputs;
    FloatVector factor = broadcast(SPECIES, decay);
    FloatVector zero = FloatVector.zero(SPECIES);
    for (int input = 0; input < inputs; input++) {
      long lanes = 0;
      for (int lane = 0; lane < LANES; lane += SPECIES.length()) {
        int i = BEGIN + input * LANES + lane;
        FloatVector now = fromArray(SPECIES, r, i);
        FloatVector change = now.sub(fromArray(SPECIES, traces, i).mul(factor));
        now.intoArray(traces, i);
        change.intoArray(differences, i);
        lanes |= change.compare(VectorOperators.NE, zero).toLong() << lane;
      }
      bits[input] = (char) lanes;
    }
    Arrays.fill(bits, inputs, batch.width, (char) 0);
  }

  private void listChanges(FloatRowBatch batch) {
    int next = 0;
    for (int first = 0; first < batch.inputs; first += TOGETHER) {
      long bits = notZero[first] | (long) notZero[first + 1] << 16 | (long) notZero[first + 2] << 32 | (long) notZero[first + 3] << 48;
      for (; bits != 0; bits &= bits - 1) {
        firedPlace[next++] = first * LANES + Long.numberOfTrailingZeros(bits);
      }
    }
    fired = next;
    for (int i = 0; i < next; i++) {
      int lane = firedPlace[i] & (LANES - 1);
      int input = firedPlace[i] / LANES;
      firedChange[i] = changes[BEGIN + firedPlace[i]];
      firedRow[i] = batch.row(lane, input);
      firedPlace[i] = inTiles(lane, input);
    }
  }

  /** Reads one number from each cache line of the rows that are needed, so that these lines are loaded in parallel. */
  private float loadRows(FloatRowBatch batch) {
    float[] p = batch.squares;
    int[] rows = firedRow;
    int count = fired;
    float sum = 0;
    for (int column = 0; column < batch.width; column += 2 * CACHE_LINE) {
      int second = Math.min(column + CACHE_LINE, batch.width - 1);
      for (int i = 0; i < count; i++) {
        sum += p[rows[i] + column] + p[rows[i] + second];
      }
    }
    return sum;
  }

  /**
   * Adds the rows that are needed, times their changes, to the gain. The loop over a row is a {@code do} loop because the compiler would
   * unroll a {@code for} loop, and rows are too short to gain from that.
   */
  private void sumRows(FloatRowBatch batch) {
    float[] p = batch.squares;
    float[] sums = gain;
    int count = fired;
    for (int i = 0; i < count; i++) {
      int at = BEGIN + (firedPlace[i] & (TILE - LANES));
      int row = firedRow[i];
      int end = row + batch.width;
      FloatVector change = broadcast(SPECIES, firedChange[i]);
      do {
        for (int part = 0; part < LANES; part += SPECIES.length()) {
          fromArray(SPECIES, p, row + part).fma(change, fromArray(SPECIES, sums, at + part)).intoArray(sums, at + part);
        }
        at += TILE;
        row += LANES;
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

  /** Computes the factors of four pending vectors from {@code first} on. Those of vectors that do not exist are zero. */
  private void findFactors(FloatRowBatch batch, int first, float decay) {
    float[] pending = batch.pending;
    float[] sums = factors;
    int last = batch.steps - 1;
    Arrays.fill(sums, 0);
    for (int lane = 0; last < first + TOGETHER && lane < LANES; lane++) {
      sums[lane * TOGETHER + last - first] = decay * batch.scales[lane];
    }
    int q0 = batch.vector(first);
    int q1 = batch.vector(Math.min(first + 1, last));
    int q2 = batch.vector(Math.min(first + 2, last));
    int q3 = batch.vector(Math.min(first + 3, last));
    int count = fired;
    for (int i = 0; i < count; i++) {
      int place = firedPlace[i];
      int at = laneAt(place) * TOGETHER;
      float minus = -firedChange[i];
      sums[at] = Math.fma(minus, pending[q0 + place], sums[at]);
      sums[at + 1] = Math.fma(minus, pending[q1 + place], sums[at + 1]);
      sums[at + 2] = Math.fma(minus, pending[q2 + place], sums[at + 2]);
      sums[at + 3] = Math.fma(minus, pending[q3 + place], sums[at + 3]);
    }
    for (int step = last + 1; step < first + TOGETHER; step++) {
      for (int lane = 0; lane < LANES; lane++) {
        sums[lane * TOGETHER + step - first] = 0;
      }
    }
  }

  /** Adds four pending vectors, times their factors, to the gain. The last vector stands in for those that do not exist. */
  private void addPending(FloatRowBatch batch, int first) {
    float[] pending = batch.pending;
    float[] sums = gain;
    float[] f = factors;
    int last = batch.steps - 1;
    int q0 = batch.vector(first);
    int q1 = batch.vector(Math.min(first + 1, last));
    int q2 = batch.vector(Math.min(first + 2, last));
    int q3 = batch.vector(Math.min(first + 3, last));
    for (int column = 0; column < batch.width; column += SPECIES.length() + NEXT) {
      int begin = inTiles(0, column);
      for (int at = 0; at < LANES * TOGETHER; at += TOGETHER) {
        int i = begin + at * (LANES / TOGETHER);
        FloatVector f0 = broadcast(SPECIES, f[at]);
        FloatVector f1 = broadcast(SPECIES, f[at + 1]);
        FloatVector f2 = broadcast(SPECIES, f[at + 2]);
        FloatVector f3 = broadcast(SPECIES, f[at + 3]);
        FloatVector sum = f0.fma(fromArray(SPECIES, pending, q0 + i), fromArray(SPECIES, sums, BEGIN + i));
        sum = f2.fma(fromArray(SPECIES, pending, q2 + i), f1.fma(fromArray(SPECIES, pending, q1 + i), sum));
        f3.fma(fromArray(SPECIES, pending, q3 + i), sum).intoArray(sums, BEGIN + i);
        if (NEXT > 0) {
          sum = f0.fma(fromArray(SPECIES, pending, q0 + i + NEXT), fromArray(SPECIES, sums, BEGIN + NEXT + i));
          sum = f2.fma(fromArray(SPECIES, pending, q2 + i + NEXT), f1.fma(fromArray(SPECIES, pending, q1 + i + NEXT), sum));
          f3.fma(fromArray(SPECIES, pending, q3 + i + NEXT), sum).intoArray(sums, BEGIN + NEXT + i);
        }
      }
    }
  }

  /** A plain loop: gather instructions are no faster, and on some processors much slower. */
  private void copyToLanes(int inputs, float[] k) {
    float[] tiles = gain;
    for (int input = 0; input < inputs; input++) {
      int from = BEGIN + inTiles(0, input);
      int to = BEGIN + input * LANES;
      for (int lane = 0; lane < LANES; lane++) {
        k[to + lane] = tiles[from + lane * LANES];
      }
    }
  }

  private void defer(FloatRowBatch batch, float[] r, float[] k) {
    float[] scales = batch.scales;
    int end = BEGIN + batch.inputs * LANES;
    FloatVector one = broadcast(SPECIES, 1);
    for (int lane = 0; lane < LANES; lane += 2 * SPECIES.length()) {
      FloatVector sum = one;
      FloatVector next = one;
      for (int i = BEGIN + lane; i < end; i += LANES) {
        sum = fromArray(SPECIES, r, i).fma(fromArray(SPECIES, k, i), sum);
        next = fromArray(SPECIES, r, i + NEXT).fma(fromArray(SPECIES, k, i + NEXT), next);
      }
      one.div(next).sqrt().intoArray(scales, lane + NEXT);
      one.div(sum).sqrt().intoArray(scales, lane);
    }
    float[] tiles = gain;
    float[] pending = batch.pending;
    int q = batch.vector(batch.steps);
    int length = batch.width * LANES;
    for (int i = 0; i < length; i += SPECIES.length()) {
      fromArray(SPECIES, tiles, BEGIN + i).mul(broadcast(SPECIES, scales[laneAt(i)])).intoArray(pending, q + i);
    }
  }

  @Override
  public void applyPending(FloatRowBatch batch) {
    for (int lane = 0; lane < batch.lanes; lane++) {
      squareKernel.applyPending(batch, lane);
    }
    batch.steps = 0;
  }

  @Override
  public void columns(FloatRowBatch batch, int first, int row, int end, float[] columns) {
    Arrays.fill(columns, 0, (end - row) * FloatPackedKernel.WIDTH, 0);
    for (int lane = 0; lane < batch.lanes; lane++) {
      for (int column = first; column < Math.min(first + FloatPackedKernel.COLUMNS, batch.inputs); column++) {
        float[] values = squareKernel.updatedRow(batch, lane, column, row, end);
        int target = (column - first) * LANES + lane;
        for (int a = row; a < end; a++) {
          columns[target + (a - row) * FloatPackedKernel.WIDTH] = values[BEGIN + a];
        }
      }
    }
  }
}
