// Template: the double-precision twin is generated from this file.
package io.entrain.engine.learning;

import io.entrain.config.Precision;
import io.entrain.engine.linalg.RealArray;
import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Covariances P of a range of neurons: a packed triangle and up to {@link FloatPackedKernel#PENDING_STEPS} pending rank-1 updates for each
 * batch. Pending updates are applied when there is no room for another one, and at the end of a loop.
 */
public final class FloatCovariance extends StoredCovariance implements FloatGainSolver {
  private static final int LANES = LaneLayout.LANES;
  private static final int DEPTH = FloatPackedKernel.PENDING_STEPS;

  /** Triangles share arrays of this size. The JVM places such arrays among the old objects at once, whereas it would copy small ones. */
  private static final int MAX_SHARED_LENGTH = (32 << 20) / Float.BYTES;

  private final FloatPackedKernel kernel;

  /** For each batch, the array of its triangle and its shift in it; and the number of its values, which is 0 if it is not stored. */
  private final float[][] packed;
  private final int[] shifts;
  private final int[] lengths;
  private final float[] pending;
  private final int[] steps;

  /** Working memory of each batch. */
  private final float[][] scales;

  public FloatCovariance(LaneLayout layout, FloatPackedKernel kernel) {
    this(layout, kernel, _ -> true);
  }

  /** Stores the covariances of some batches only. */
  FloatCovariance(LaneLayout layout, FloatPackedKernel kernel, IntPredicate batches) {
    this(layout, kernel, batches, DEPTH);
  }

  private FloatCovariance(LaneLayout layout, FloatPackedKernel kernel, IntPredicate batches, int depth) {
    super(layout);
    this.kernel = kernel;
    packed = new float[layout.batches()][];
    pending = new float[Math.addExact(FloatPackedKernel.BEGIN, Math.multiplyExact(layout.size(), depth))];
    steps = new int[layout.batches()];
    scales = new float[layout.batches()][LANES];
    shifts = new int[packed.length];
    lengths = new int[packed.length];
    Arrays.setAll(lengths, batch -> batches.test(batch) ? FloatPackedKernel.length(layout.inputs(batch)) - FloatPackedKernel.BEGIN : 0);
    for (int first = 0; first < packed.length;) {
      first = allocateFrom(first);
    }
  }

  /** Allocates one array for this batch and as many of the next ones as fit. Returns the batch after them. */
  private int allocateFrom(int first) {
    int end = first;
    int used = 0;
    do {
      shifts[end] = used;
      used += lengths[end++];
    } while (end < packed.length && lengths[end] <= MAX_SHARED_LENGTH - used);
    Arrays.fill(packed, first, end, new float[FloatPackedKernel.BEGIN + used]);
    return end;
  }

  @Override
  public Precision precision() {
    return Precision.FLOAT32;
  }

  @Override
  public void update(int batch, float[] r, float[] k) {
    int n = layout.inputs(batch);
    int at = pendingOf(batch);
    if (steps[batch] == DEPTH) {
      apply(batch, r, k);
    } else {
      kernel.multiply(packed[batch], shifts[batch], n, r, k);
    }
    kernel.subtractPending(n, pending, at, steps[batch], r, k);
    kernel.defer(n, r, k, pending, at + steps[batch]++ * n * LANES, scales[batch]);
  }

  @Override
  public boolean allowsConcurrentUpdates() {
    return true;
  }

  @Override
  public void columns(int batch, int first, int row, int end, float[] columns) {
    kernel.columns(packed[batch], shifts[batch], layout.inputs(batch), pending, pendingOf(batch), first, row, end, columns);
  }

  @Override
  public void flush() {
    float[] r = new float[FloatPackedKernel.vectorLength(layout.maxInputs())];
    float[] unused = new float[r.length];
    for (int batch = 0; batch < packed.length; batch++) {
      if (lengths[batch] > 0) {
        apply(batch, r, unused);
      }
    }
  }

  private void apply(int batch, float[] r, float[] product) {
    int n = layout.inputs(batch);
    int at = pendingOf(batch);
    kernel.applyPendingAndMultiply(packed[batch], shifts[batch], n, pending, at, r, product);
    Arrays.fill(pending, at, at + DEPTH * n * LANES, 0);
    steps[batch] = 0;
  }

  /** Index of the first pending update of a batch. */
  private int pendingOf(int batch) {
    return FloatPackedKernel.BEGIN + layout.offset(batch) * DEPTH;
  }

  @Override
  public long bytes() {
    return Arrays.stream(lengths).asLongStream().sum() * Float.BYTES;
  }

  @Override
  public LearnedRows allocateCopy() {
    return new FloatCovariance(layout, kernel, batch -> lengths[batch] > 0, 0);
  }

  @Override
  public void copyTo(LearnedRows blank) {
    FloatCovariance other = (FloatCovariance) blank;
    for (int batch = 0; batch < packed.length; batch++) {
      copyTriangle(batch, other, batch);
    }
  }

  private void copyTriangle(int batch, FloatCovariance target, int toBatch) {
    int from = FloatPackedKernel.BEGIN + shifts[batch];
    System.arraycopy(packed[batch], from, target.packed[toBatch], FloatPackedKernel.BEGIN + target.shifts[toBatch], lengths[batch]);
  }

  @Override
  public boolean allowsConcurrentCopies() {
    return true;
  }

  @Override
  public void copy(int local, RealArray target, int at) {
    for (int row = 0; row < layout.inDegree(local); row++) {
      copyRow(local, row, ((RealArray.Float32) target).values(), at);
    }
  }

  /** The neurons of a batch share each cache line, so all get a row of their P before the next one is read. */
  @Override
  public void copyAll(int[] locals, RealArray target) {
    float[] values = ((RealArray.Float32) target).values();
    int rows = Arrays.stream(locals).map(layout::inDegree).max().orElse(0);
    for (int row = 0; row < rows; row++) {
      int at = 0;
      for (int local : locals) {
        if (row < layout.inDegree(local)) {
          copyRow(local, row, values, at);
        }
        at += length(local);
      }
    }
  }

  /** Copies one row of a P to its place in the triangle that begins at {@code values[at]}. */
  private void copyRow(int local, int row, float[] values, int at) {
    float[] triangle = packed[layout.batch(local)];
    int n = layout.inputs(layout.batch(local));
    int even = shifts[layout.batch(local)] + FloatPackedKernel.index(n, row, 0) + layout.lane(local);
    int odd = even + PackedTriangle.toOddColumn(n, row) * LANES;
    int to = at + PackedTriangle.size(row);
    int pairs = (row + 1) / 2;
    for (int pair = 0; pair < pairs; pair++) {
      values[to + 2 * pair] = triangle[even + pair * LANES];
      values[to + 2 * pair + 1] = triangle[odd + pair * LANES];
    }
    values[to + row] = triangle[row % 2 == 0 ? even + pairs * LANES : odd + (pairs - 1) * LANES];
  }

  /** Of the batches in which all lanes get the row and none is padded, only the first is arranged. */
  @Override
  public void setAll(int[] locals, RealArray row) {
    if (locals.length < 2 * LANES) {
      super.setAll(locals, row);
      return;
    }
    int[] lanes = new int[packed.length];
    for (int local : locals) {
      lanes[layout.batch(local)] += layout.inDegree(local) == layout.inputs(layout.batch(local)) ? 1 : 0;
    }
    int[] whole = IntStream.range(0, lanes.length).filter(batch -> lanes[batch] == LANES).toArray();
    for (int local : locals) {
      if (lanes[layout.batch(local)] < LANES || layout.batch(local) == whole[0]) {
        set(local, row, 0, row.length());
      }
    }
    for (int i = 1; i < whole.length; i++) {
      copyTriangle(whole[0], this, whole[i]);
    }
  }

  @Override
  public void set(int local, RealArray source, int at, int length) {
    float[] values = ((RealArray.Float32) source).values();
    float[] triangle = packed[layout.batch(local)];
    int n = layout.inputs(layout.batch(local));
    int next = at;
    for (int row = 0; row < layout.inDegree(local); row++) {
      int element = shifts[layout.batch(local)] + FloatPackedKernel.index(n, row, 0) + layout.lane(local);
      int step = PackedTriangle.toOddColumn(n, row) * LANES;
      for (int column = 0; column <= row; column++) {
        triangle[element] = values[next++];
        element += step;
        step = LANES - step;
      }
    }
  }
}
