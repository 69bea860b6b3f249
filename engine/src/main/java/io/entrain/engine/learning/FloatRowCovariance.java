// Template: the double-precision twin is generated from this file.
package io.entrain.engine.learning;

import io.entrain.config.Precision;
import io.entrain.engine.linalg.RealArray;
import java.util.Arrays;

/**
 * Covariances P of a range of neurons, of which most updates read only the rows of the inputs that fired. The traces of all other inputs
 * have decayed by the same factor since the last update, so their part of the gain follows from the last one. P itself stays as it is until
 * 13 updates are pending; then they are applied, and the gain is computed from all rows.
 *
 * <p>Not thread-safe.
 */
public final class FloatRowCovariance extends StoredCovariance implements FloatGainSolver {
  /** Number of updates that can be pending. */
  public static final int DEPTH = FloatRowBatch.DEPTH;

  /** Numbers that are kept for each input besides P: the pending updates, a trace, and room to list its change. */
  public static final int NUMBERS_OF_INPUT = DEPTH + 2;

  private final FloatChangedTraces traces;
  private final FloatRowKernel kernel;
  private final FloatRowBatch[] batches;

  /** {@code decay}: factor by which a spike trace decays from one update to the next. */
  public FloatRowCovariance(FloatPlasticSynapses synapses, float decay) {
    this(synapses.layout(), new FloatChangedTraces(synapses, decay), FloatRowKernel.create(synapses.layout().maxInputs()), true);
  }

  /** {@code learns}: false for a copy. */
  FloatRowCovariance(LaneLayout layout, FloatChangedTraces traces, FloatRowKernel kernel, boolean learns) {
    super(layout);
    this.traces = traces;
    this.kernel = kernel;
    batches = new FloatRowBatch[layout.batches()];
    Arrays.setAll(batches, batch -> new FloatRowBatch(layout, batch, learns));
  }

  /** How many numbers P has for {@code n} inputs. */
  public static long numbers(int n) {
    return (long) FloatRowBatch.height(n) * FloatRowBatch.width(n);
  }

  @Override
  public Precision precision() {
    return Precision.FLOAT32;
  }

  /** Those of the synapses for which this was created. */
  @Override
  public FloatInputTraces inputs(FloatPlasticSynapses synapses) {
    return traces;
  }

  @Override
  public void update(int batch, float[] r, float[] k) {
    kernel.update(batches[batch], traces, r, k);
  }

  @Override
  public void columns(int batch, int first, int row, int end, float[] columns) {
    kernel.columns(batches[batch], first, row, end, columns);
  }

  @Override
  public void flush() {
    for (FloatRowBatch batch : batches) {
      kernel.applyPending(batch);
    }
  }

  @Override
  public long bytes() {
    return Arrays.stream(batches).mapToLong(batch -> batch.squares.length).sum() * Float.BYTES;
  }

  @Override
  public LearnedRows allocateCopy() {
    return new FloatRowCovariance(layout, traces, kernel, false);
  }

  @Override
  public void copyTo(LearnedRows blank) {
    for (int batch = 0; batch < batches.length; batch++) {
      float[] squares = batches[batch].squares;
      System.arraycopy(squares, 0, ((FloatRowCovariance) blank).batches[batch].squares, 0, squares.length);
    }
  }

  @Override
  public boolean allowsConcurrentCopies() {
    return true;
  }

  @Override
  public void copy(int local, RealArray target, int at) {
    float[] values = ((RealArray.Float32) target).values();
    for (int row = 0; row < layout.inDegree(local); row++) {
      FloatRowBatch batch = batches[layout.batch(local)];
      for (int column = 0; column <= row; column += LaneLayout.LANES) {
        int from = batch.index(layout.lane(local), row, column);
        System.arraycopy(batch.squares, from, values, at + PackedTriangle.size(row) + column, Math.min(LaneLayout.LANES, row + 1 - column));
      }
    }
  }

  @Override
  public void setAll(int[] locals, RealArray row) {
    set(locals[0], row, 0, row.length());
    for (int i = 1; i < locals.length; i++) {
      repeat(locals[i - 1], locals[i], row);
    }
  }

  private void repeat(int earlier, int local, RealArray row) {
    FloatRowBatch from = batches[layout.batch(earlier)];
    FloatRowBatch to = batches[layout.batch(local)];
    if (from.height == to.height) {
      System.arraycopy(
          from.squares, from.index(layout.lane(earlier), 0, 0), to.squares, to.index(layout.lane(local), 0, 0), to.height * to.width);
    } else {
      set(local, row, 0, row.length());
    }
  }

  @Override
  public void set(int local, RealArray source, int at, int length) {
    float[] values = ((RealArray.Float32) source).values();
    int lane = layout.lane(local);
    int next = at;
    for (int row = 0; row < layout.inDegree(local); row++) {
      FloatRowBatch batch = batches[layout.batch(local)];
      for (int column = 0; column <= row; column++) {
        batch.squares[batch.index(lane, row, column)] = values[next];
        batch.squares[batch.index(lane, column, row)] = values[next++];
      }
    }
  }
}
