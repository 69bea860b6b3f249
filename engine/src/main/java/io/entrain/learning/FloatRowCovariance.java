// Template: the double-precision twin is generated from this file.
package io.entrain.learning;

import io.entrain.config.Precision;
import io.entrain.linalg.RealArray;
import java.util.Arrays;

/**
 * Covariances P of a range of neurons, of which most updates read only the rows of the inputs that fired. The traces of all other inputs
 * have decayed by the same factor since the last update, and so has their part of the product P r. P itself stays as it is until
 * {@link FloatRowKernel#PENDING_STEPS} updates are pending; then they are applied, and the product is computed anew.
 *
 * <p>The result is right for any traces: one that decays by another factor counts as an input that fired. Not thread-safe.
 */
public final class FloatRowCovariance extends StoredCovariance implements FloatGainSolver {
  /** Number of updates that can be pending. */
  public static final int DEPTH = FloatRowKernel.PENDING_STEPS;

  /** Numbers that are kept for each input besides P: the pending updates, a trace and a product. */
  public static final int NUMBERS_OF_INPUT = DEPTH + 2;

  private static final int LANES = LaneLayout.LANES;
  private static final int BEGIN = FloatRowKernel.BEGIN;

  private final float decay;
  private final FloatRowKernel rowKernel;
  private final FloatPackedKernel packedKernel;

  /** P of each batch and lane. */
  private final float[][][] squares;

  /** For each batch: its pending updates, their number, the traces of the last one, and the product of the stored P with these. */
  private final float[][] pending;

  private final int[] steps;
  private final float[][] traces;
  private final float[][] products;

  /** {@code decay}: factor by which a spike trace decays from one update to the next. */
  public FloatRowCovariance(LaneLayout layout, float decay) {
    this(layout, decay, FloatRowKernel.create(layout.maxInputs()), FloatPackedKernel.create(), layout.batches());
  }

  /** {@code learning}: number of batches that can learn; 0 for a copy. */
  FloatRowCovariance(LaneLayout layout, float decay, FloatRowKernel rowKernel, FloatPackedKernel packedKernel, int learning) {
    super(layout);
    this.decay = decay;
    this.rowKernel = rowKernel;
    this.packedKernel = packedKernel;
    squares = new float[layout.batches()][LANES][];
    for (int batch = 0; batch < squares.length; batch++) {
      int n = layout.inputs(batch);
      for (int lane = 0; lane < LANES; lane++) {
        squares[batch][lane] = new float[layout.members(batch, lane) == 0 ? 0 : Math.toIntExact(BEGIN + numbers(n))];
      }
    }
    pending = new float[learning][];
    steps = new int[learning];
    traces = new float[learning][];
    products = new float[learning][];
    for (int batch = 0; batch < learning; batch++) {
      pending[batch] = new float[FloatPackedKernel.vectorLength(DEPTH * layout.inputs(batch))];
      traces[batch] = new float[FloatPackedKernel.vectorLength(layout.inputs(batch))];
      products[batch] = new float[traces[batch].length];
    }
  }

  /** How many numbers P has for {@code n} inputs. */
  public static long numbers(int n) {
    return (long) n * FloatRowKernel.width(n);
  }

  @Override
  public Precision precision() {
    return Precision.FLOAT32;
  }

  @Override
  public void update(int batch, float[] r, float[] k) {
    int n = layout.inputs(batch);
    if (steps[batch] == DEPTH) {
      apply(batch);
    }
    rowKernel.advanceProduct(squares[batch], n, steps[batch] == 0 ? 0 : decay, r, traces[batch], products[batch]);
    System.arraycopy(products[batch], BEGIN, k, BEGIN, n * LANES);
    packedKernel.subtractPending(n, pending[batch], BEGIN, steps[batch], r, k);
    packedKernel.defer(n, r, k, pending[batch], BEGIN + steps[batch]++ * n * LANES);
  }

  @Override
  public void columns(int batch, int first, int row, int end, float[] columns) {
    rowKernel.columns(squares[batch], layout.inputs(batch), pending[batch], steps[batch], first, row, end, columns);
  }

  @Override
  public void flush() {
    for (int batch = 0; batch < steps.length; batch++) {
      apply(batch);
    }
  }

  private void apply(int batch) {
    rowKernel.applyPending(squares[batch], layout.inputs(batch), pending[batch], steps[batch]);
    steps[batch] = 0;
  }

  @Override
  public long bytes() {
    return Arrays.stream(squares).flatMap(Arrays::stream).mapToLong(square -> square.length).sum() * Float.BYTES;
  }

  @Override
  public LearnedRows allocateCopy() {
    return new FloatRowCovariance(layout, decay, rowKernel, packedKernel, 0);
  }

  @Override
  public void copyTo(LearnedRows blank) {
    FloatRowCovariance other = (FloatRowCovariance) blank;
    for (int batch = 0; batch < squares.length; batch++) {
      for (int lane = 0; lane < LANES; lane++) {
        System.arraycopy(squares[batch][lane], 0, other.squares[batch][lane], 0, squares[batch][lane].length);
      }
    }
  }

  @Override
  public void copy(int local, RealArray target, int at) {
    float[] values = ((RealArray.Float32) target).values();
    for (int row = 0; row < layout.inDegree(local); row++) {
      System.arraycopy(square(local), BEGIN + row * width(local), values, at + PackedTriangle.size(row), row + 1);
    }
  }

  @Override
  public void set(int local, RealArray source, int at, int length) {
    float[] values = ((RealArray.Float32) source).values();
    int next = at;
    for (int row = 0; row < layout.inDegree(local); row++) {
      float[] square = square(local);
      int width = width(local);
      for (int column = 0; column <= row; column++) {
        square[BEGIN + row * width + column] = values[next];
        square[BEGIN + column * width + row] = values[next++];
      }
    }
  }

  private float[] square(int local) {
    return squares[layout.batch(local)][layout.lane(local)];
  }

  private int width(int local) {
    return FloatRowKernel.width(layout.inputs(layout.batch(local)));
  }
}
