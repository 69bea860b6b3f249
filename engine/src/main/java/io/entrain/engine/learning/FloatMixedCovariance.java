// Template: the double-precision twin is generated from this file.
package io.entrain.engine.learning;

import io.entrain.config.Precision;
import io.entrain.engine.linalg.RealArray;
import java.util.function.IntFunction;

/**
 * A few large covariances P among many small ones, as in a fit of pooled sessions. {@link FloatCovariance} would pad the 16 lanes of their
 * batch to the largest of them, so {@link FloatSharedCovariance} stores such batches.
 */
public final class FloatMixedCovariance extends StoredCovariance implements FloatGainSolver {
  /** The padding of a batch with fewer inputs does not repay a second kind of storage. */
  private static final int MIN_INPUTS = 256;

  /** Whether each batch is in {@link #squares}, and not in {@link #packed}. */
  private final boolean[] inSquares;

  private final FloatGainSolver packed;
  private final FloatGainSolver squares;

  private FloatMixedCovariance(LaneLayout layout, boolean[] inSquares, FloatGainSolver packed, FloatGainSolver squares) {
    super(layout);
    this.inSquares = inSquares;
    this.packed = packed;
    this.squares = squares;
  }

  /** The fastest storage for a layout; all give the same bits. {@code ofNeuron}: the P of a neuron, in case it is stored as a square. */
  public static FloatGainSolver fastest(LaneLayout layout, IntFunction<FloatCovarianceMatrix> ofNeuron) {
    boolean[] inSquares = new boolean[layout.batches()];
    int count = 0;
    for (int batch = 0; batch < inSquares.length; batch++) {
      inSquares[batch] = FloatSharedCovariance.suits(layout, batch) && (inSquares.length == 1 || layout.inputs(batch) >= MIN_INPUTS);
      count += inSquares[batch] ? 1 : 0;
    }
    if (count == inSquares.length) {
      return new FloatSharedCovariance(layout, ofNeuron);
    }
    FloatCovariance packed = new FloatCovariance(layout, FloatPackedKernel.create(), batch -> !inSquares[batch]);
    return count == 0
        ? packed
        : new FloatMixedCovariance(layout, inSquares, packed, new FloatSharedCovariance(layout, ofNeuron, batch -> inSquares[batch]));
  }

  private FloatGainSolver ofBatch(int batch) {
    return inSquares[batch] ? squares : packed;
  }

  private FloatGainSolver ofNeuron(int local) {
    return ofBatch(layout.batch(local));
  }

  @Override
  public Precision precision() {
    return Precision.FLOAT32;
  }

  @Override
  public boolean needsInitialValue(int local) {
    return ofNeuron(local).needsInitialValue(local);
  }

  @Override
  public void prepare(int[] sources, float[] traces) {
    squares.prepare(sources, traces);
  }

  @Override
  public void update(int batch, float[] r, float[] k) {
    ofBatch(batch).update(batch, r, k);
  }

  @Override
  public boolean allowsConcurrentUpdates() {
    return true;
  }

  @Override
  public void columns(int batch, int first, int row, int end, float[] columns) {
    ofBatch(batch).columns(batch, first, row, end, columns);
  }

  @Override
  public void flush() {
    packed.flush();
    squares.flush();
  }

  @Override
  public long bytes() {
    return packed.bytes() + squares.bytes();
  }

  @Override
  public LearnedRows allocateCopy() {
    return new FloatMixedCovariance(layout, inSquares, (FloatGainSolver) packed.allocateCopy(), (FloatGainSolver) squares.allocateCopy());
  }

  @Override
  public void copyTo(LearnedRows blank) {
    FloatMixedCovariance other = (FloatMixedCovariance) blank;
    packed.copyTo(other.packed);
    squares.copyTo(other.squares);
  }

  @Override
  public void copy(int local, RealArray target, int at) {
    ofNeuron(local).copy(local, target, at);
  }

  @Override
  public void set(int local, RealArray source, int at, int length) {
    ofNeuron(local).set(local, source, at, length);
  }
}
