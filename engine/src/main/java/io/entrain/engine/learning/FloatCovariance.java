// Template: the double-precision twin is generated from this file.
package io.entrain.engine.learning;

import io.entrain.config.Precision;
import io.entrain.engine.linalg.RealArray;
import java.util.Arrays;
import java.util.function.IntPredicate;

/**
 * Covariances P of a range of neurons: one packed array per batch, and up to {@link FloatPackedKernel#PENDING_STEPS} pending rank-1 updates
 * per batch. Pending updates are applied when there is no room for another one, and at the end of a loop.
 */
public final class FloatCovariance extends StoredCovariance implements FloatGainSolver {
  private static final int LANES = LaneLayout.LANES;
  private static final int DEPTH = FloatPackedKernel.PENDING_STEPS;

  private final FloatPackedKernel kernel;
  private final float[][] packed;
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
    for (int batch = 0; batch < packed.length; batch++) {
      packed[batch] = new float[batches.test(batch) ? FloatPackedKernel.length(layout.inputs(batch)) : 0];
    }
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
      kernel.multiply(packed[batch], n, r, k);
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
    kernel.columns(packed[batch], layout.inputs(batch), pending, pendingOf(batch), first, row, end, columns);
  }

  @Override
  public void flush() {
    float[] r = new float[FloatPackedKernel.vectorLength(layout.maxInputs())];
    float[] unused = new float[r.length];
    for (int batch = 0; batch < packed.length; batch++) {
      if (packed[batch].length > 0) {
        apply(batch, r, unused);
      }
    }
  }

  private void apply(int batch, float[] r, float[] product) {
    int n = layout.inputs(batch);
    int at = pendingOf(batch);
    kernel.applyPendingAndMultiply(packed[batch], n, pending, at, r, product);
    Arrays.fill(pending, at, at + DEPTH * n * LANES, 0);
    steps[batch] = 0;
  }

  /** Index of the first pending update of a batch. */
  private int pendingOf(int batch) {
    return FloatPackedKernel.BEGIN + layout.offset(batch) * DEPTH;
  }

  @Override
  public long bytes() {
    long numbers = 0;
    for (float[] triangle : packed) {
      numbers += triangle.length;
    }
    return numbers * Float.BYTES;
  }

  @Override
  public LearnedRows allocateCopy() {
    return new FloatCovariance(layout, kernel, batch -> packed[batch].length > 0, 0);
  }

  @Override
  public void copyTo(LearnedRows blank) {
    FloatCovariance other = (FloatCovariance) blank;
    for (int batch = 0; batch < packed.length; batch++) {
      System.arraycopy(packed[batch], 0, other.packed[batch], 0, packed[batch].length);
    }
  }

  @Override
  public void copy(int local, RealArray target, int at) {
    float[] values = ((RealArray.Float32) target).values();
    float[] triangle = packed[layout.batch(local)];
    int n = layout.inputs(layout.batch(local));
    int next = at;
    for (int row = 0; row < layout.inDegree(local); row++) {
      int element = FloatPackedKernel.index(n, row, 0) + layout.lane(local);
      int step = PackedTriangle.toOddColumn(n, row) * LANES;
      for (int column = 0; column <= row; column++) {
        values[next++] = triangle[element];
        element += step;
        step = LANES - step;
      }
    }
  }

  @Override
  public void set(int local, RealArray source, int at, int length) {
    float[] values = ((RealArray.Float32) source).values();
    float[] triangle = packed[layout.batch(local)];
    int n = layout.inputs(layout.batch(local));
    int next = at;
    for (int row = 0; row < layout.inDegree(local); row++) {
      int element = FloatPackedKernel.index(n, row, 0) + layout.lane(local);
      int step = PackedTriangle.toOddColumn(n, row) * LANES;
      for (int column = 0; column <= row; column++) {
        triangle[element] = values[next++];
        element += step;
        step = LANES - step;
      }
    }
  }
}
