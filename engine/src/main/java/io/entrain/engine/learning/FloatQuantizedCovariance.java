// Template: the double-precision twin is generated from this file.
package io.entrain.engine.learning;

import io.entrain.config.CovarianceConfig;
import io.entrain.config.CovarianceFormat;
import io.entrain.config.Precision;
import io.entrain.engine.linalg.HalfPrecision;
import io.entrain.engine.linalg.RealArray;
import java.util.Arrays;

/**
 * Covariances P that are stored in half precision or as integers. Products are computed in the precision of the state; each update is
 * rounded once. An integer stands for P times {@code scale}; what is added to it is rounded to an integer, and the sum saturates. P is
 * converted in bands of rows, which stay in the fastest cache while they are used. Not thread-safe.
 */
public final class FloatQuantizedCovariance extends StoredCovariance implements FloatGainSolver {
  private static final int LANES = LaneLayout.LANES;
  private static final int BEGIN = FloatPackedKernel.BEGIN;

  /** Number of elements that a band has at most, unless it is a single pair of rows. */
  private static final int MAX_BAND_SIZE = 16 * 1024 / (LANES * Float.BYTES);

  private final FloatQuantizedKernel kernel;
  private final CovarianceConfig.Stored stored;
  private final CovarianceFormat format;
  private final float scale;

  /** P of each batch, in the order of {@link FloatQuantizedKernel}; 16-bit formats use the first, INT32 the second. */
  private final short[][] shorts;

  private final int[][] ints;

  private final float[] band;
  private final float[] gain = new float[LANES];

  private long saturated;

  /**
   * @param stored format FLOAT16, INT32 or INT16, and the scale
   */
  public FloatQuantizedCovariance(LaneLayout layout, FloatPackedKernel kernel, CovarianceConfig.Stored stored) {
    this(layout, FloatQuantizedKernel.matching(kernel), stored);
  }

  private FloatQuantizedCovariance(LaneLayout layout, FloatQuantizedKernel kernel, CovarianceConfig.Stored stored) {
    super(layout);
    this.kernel = kernel;
    this.stored = stored;
    format = stored.format();
    scale = (float) stored.scale();
    shorts = new short[layout.batches()][];
    ints = new int[layout.batches()][];
    for (int batch = 0; batch < layout.batches(); batch++) {
      int size = FloatQuantizedKernel.index(layout.inputs(batch));
      shorts[batch] = new short[format == CovarianceFormat.INT32 ? 0 : size];
      ints[batch] = new int[format == CovarianceFormat.INT32 ? size : 0];
    }
    band = new float[BEGIN + Math.max(MAX_BAND_SIZE, PackedTriangle.ROWS * layout.maxInputs()) * LANES];
  }

  @Override
  public void update(int batch, float[] r, float[] k) {
    int n = layout.inputs(batch);
    for (int from = 0; from < n; from = endOfBand(from, n)) {
      int to = endOfBand(from, n);
      widen(batch, from, to);
      kernel.multiply(band, from, to, r, k);
    }
    kernel.findFactors(n, r, k, scale, gain);
    if (format == CovarianceFormat.INT16) {
      saturated += kernel.addRoundedOuterProduct(shorts[batch], n, k, gain);
      return;
    }
    for (int from = 0; from < n; from = endOfBand(from, n)) {
      addOuterProduct(batch, from, endOfBand(from, n), k);
    }
  }

  /** Row after the last one of the band that begins at row {@code from}. */
  private static int endOfBand(int from, int n) {
    int to = from + PackedTriangle.ROWS;
    while (PackedTriangle.size(to + PackedTriangle.ROWS) - PackedTriangle.size(from) <= MAX_BAND_SIZE) {
      to += PackedTriangle.ROWS;
    }
    return Math.min(to, n);
  }

  @Override
  public void columns(int batch, int first, int row, int end, float[] columns) {
    int n = layout.inputs(batch);
    for (int i = 0; i < (end - row) * FloatPackedKernel.WIDTH; i++) {
      int a = row + i / FloatPackedKernel.WIDTH;
      int b = first + i % FloatPackedKernel.WIDTH / LANES;
      columns[i] = b < n ? (float) read(batch, index(Math.max(a, b), Math.min(a, b)) + i % LANES) / scale : 0;
    }
  }

  /** Converts rows to the band. The Vector API has no half precision, but the compiler vectorises such simple loops. */
  private void widen(int batch, int from, int to) {
    short[] narrow = shorts[batch];
    int[] whole = ints[batch];
    int at = index(from, 0);
    int length = index(to, 0) - at;
    switch (format) {
      case FLOAT16 -> {
        for (int i = 0; i < length; i++) {
          band[BEGIN + i] = HalfPrecision.value(narrow[at + i]);
        }
      }
      case INT16 -> {
        for (int i = 0; i < length; i++) {
          band[BEGIN + i] = narrow[at + i];
        }
      }
      default -> {
        for (int i = 0; i < length; i++) {
          band[BEGIN + i] = whole[at + i];
        }
      }
    }
  }

  /** Updates a band of FLOAT16 or INT32. */
  private void addOuterProduct(int batch, int from, int to, float[] k) {
    int at = index(from, 0);
    int length = index(to, 0) - at;
    if (format == CovarianceFormat.FLOAT16) {
      widen(batch, from, to);
      kernel.addOuterProduct(band, from, to, k, gain);
      round(shorts[batch], at, length);
    } else {
      Arrays.fill(band, BEGIN, BEGIN + length, 0); // the change is rounded before it is added
      kernel.addOuterProduct(band, from, to, k, gain);
      addRounded(ints[batch], at, length);
    }
  }

  private void round(short[] narrow, int at, int length) {
    for (int i = 0; i < length; i++) {
      narrow[at + i] = HalfPrecision.round(band[BEGIN + i]);
    }
  }

  private void addRounded(int[] whole, int at, int length) {
    for (int i = 0; i < length; i++) {
      long sum = whole[at + i] + (long) Math.rint(band[BEGIN + i]);
      whole[at + i] = Math.clamp(sum, Integer.MIN_VALUE, Integer.MAX_VALUE);
      saturated += sum == whole[at + i] ? 0 : 1;
    }
  }

  @Override
  public long takeSaturated() {
    long taken = saturated;
    saturated = 0;
    return taken;
  }

  /** The precision that holds every number of the format. */
  @Override
  public Precision precision() {
    return stored.copyPrecision(Precision.FLOAT32);
  }

  @Override
  public void flush() {}

  @Override
  public void copy(int local, RealArray target, int at) {
    for (int i = 0; i < PackedTriangle.size(layout.inDegree(local)); i++) {
      target.set(at + i, read(layout.batch(local), index(0, 0) + i * LANES + layout.lane(local)));
    }
  }

  @Override
  public void set(int local, RealArray source, int at, int length) {
    for (int i = 0; i < PackedTriangle.size(layout.inDegree(local)); i++) {
      write(layout.batch(local), index(0, 0) + i * LANES + layout.lane(local), source.get(at + i));
    }
  }

  /** Index at which element (row, column) of all lanes begins; column must not exceed row. */
  private static int index(int row, int column) {
    return FloatQuantizedKernel.index(row) + column * LANES;
  }

  private double read(int batch, int element) {
    return switch (format) {
      case FLOAT16 -> HalfPrecision.value(shorts[batch][element]);
      case INT16 -> shorts[batch][element];
      default -> ints[batch][element];
    };
  }

  private void write(int batch, int element, double value) {
    switch (format) {
      case FLOAT16 -> shorts[batch][element] = HalfPrecision.round(value);
      case INT16 -> shorts[batch][element] = (short) Math.clamp((long) Math.rint(value), Short.MIN_VALUE, Short.MAX_VALUE);
      default -> ints[batch][element] = Math.clamp((long) Math.rint(value), Integer.MIN_VALUE, Integer.MAX_VALUE);
    }
  }

  @Override
  public long bytes() {
    long bytes = 0;
    for (int batch = 0; batch < shorts.length; batch++) {
      bytes += (long) Short.BYTES * shorts[batch].length + (long) Integer.BYTES * ints[batch].length;
    }
    return bytes;
  }

  @Override
  public LearnedRows allocateCopy() {
    return new FloatQuantizedCovariance(layout, kernel, stored);
  }

  @Override
  public void copyTo(LearnedRows blank) {
    FloatQuantizedCovariance other = (FloatQuantizedCovariance) blank;
    for (int batch = 0; batch < shorts.length; batch++) {
      System.arraycopy(shorts[batch], 0, other.shorts[batch], 0, shorts[batch].length);
      System.arraycopy(ints[batch], 0, other.ints[batch], 0, ints[batch].length);
    }
  }
}
