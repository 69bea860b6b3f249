// Template: the double-precision twin is generated from this file.
package io.entrain.learning;

import io.entrain.config.CovarianceConfig;
import io.entrain.config.CovarianceFormat;
import io.entrain.config.Precision;
import io.entrain.linalg.HalfPrecision;
import io.entrain.linalg.RealArray;
import java.util.Arrays;

/**
 * Covariances P that are stored in half precision or as integers. Products are computed in the precision of the state; each update is
 * rounded once. An integer stands for P times {@code scale}; what is added to it is rounded to an integer, and the sum saturates. Not
 * thread-safe.
 */
public final class FloatQuantizedCovariance extends StoredCovariance implements FloatGainSolver {
  private static final int LANES = LaneLayout.LANES;
  private static final int BEGIN = FloatPackedKernel.BEGIN;

  /** Added to a small number and subtracted again, it leaves the nearest integer, the even one of two. */
  private static final float ROUNDING = 1.5f / Math.ulp(1f);

  private final FloatPackedKernel kernel;
  private final CovarianceConfig.Stored stored;
  private final CovarianceFormat format;
  private final float scale;

  /** P of each batch, in the order of {@link PackedTriangle}, 16 lanes for each element; 16-bit formats use the first, INT32 the second. */
  private final short[][] shorts;

  private final int[][] ints;

  /** P of the batch that is updated. */
  private final float[] wide;

  /** For INT16: new elements of the batch that is updated. */
  private final int[] sums;

  private final float[] gain = new float[LANES];

  private long saturated;

  /**
   * @param stored format FLOAT16, INT32 or INT16, and the scale
   */
  public FloatQuantizedCovariance(LaneLayout layout, FloatPackedKernel kernel, CovarianceConfig.Stored stored) {
    super(layout);
    this.kernel = kernel;
    this.stored = stored;
    format = stored.format();
    scale = (float) stored.scale();
    shorts = new short[layout.batches()][];
    ints = new int[layout.batches()][];
    int longest = 0;
    for (int batch = 0; batch < layout.batches(); batch++) {
      int size = PackedTriangle.size(layout.inputs(batch)) * LANES;
      longest = Math.max(longest, size);
      shorts[batch] = new short[format == CovarianceFormat.INT32 ? 0 : size];
      ints[batch] = new int[format == CovarianceFormat.INT32 ? size : 0];
    }
    wide = new float[BEGIN + longest];
    sums = new int[format == CovarianceFormat.INT16 ? longest : 0];
  }

  @Override
  public void update(int batch, float[] r, float[] k) {
    int n = layout.inputs(batch);
    widen(batch);
    kernel.multiply(wide, n, r, k);
    for (int i = BEGIN; i < BEGIN + n * LANES; i++) {
      k[i] /= scale;
    }
    for (int lane = 0; lane < LANES; lane++) {
      float sum = 1;
      for (int i = BEGIN + lane; i < BEGIN + n * LANES; i += LANES) {
        sum = Math.fma(r[i], k[i], sum);
      }
      gain[lane] = -scale / sum;
    }
    if (format != CovarianceFormat.FLOAT16) {
      Arrays.fill(wide, BEGIN, BEGIN + PackedTriangle.size(n) * LANES, 0); // the change is rounded before it is added
    }
    kernel.addOuterProduct(wide, n, k, gain);
    switch (format) {
      case FLOAT16 -> round(shorts[batch]);
      case INT16 -> addRounded(shorts[batch]);
      default -> addRounded(ints[batch]);
    }
  }

  @Override
  public void columns(int batch, int first, int row, int end, float[] columns) {
    int n = layout.inputs(batch);
    for (int i = 0; i < (end - row) * FloatPackedKernel.WIDTH; i++) {
      int a = row + i / FloatPackedKernel.WIDTH;
      int b = first + i % FloatPackedKernel.WIDTH / LANES;
      int element = b < n ? PackedTriangle.index(n, Math.max(a, b), Math.min(a, b)) * LANES : 0;
      columns[i] = b < n ? (float) read(batch, element + i % LANES) / scale : 0;
    }
  }

  private void widen(int batch) {
    short[] narrow = shorts[batch];
    int[] whole = ints[batch];
    switch (format) {
      case FLOAT16 -> {
        for (int i = 0; i < narrow.length; i++) {
          wide[BEGIN + i] = HalfPrecision.value(narrow[i]);
        }
      }
      case INT16 -> {
        for (int i = 0; i < narrow.length; i++) {
          wide[BEGIN + i] = narrow[i];
        }
      }
      default -> {
        for (int i = 0; i < whole.length; i++) {
          wide[BEGIN + i] = whole[i];
        }
      }
    }
  }

  private void round(short[] narrow) {
    for (int i = 0; i < narrow.length; i++) {
      narrow[i] = HalfPrecision.round(wide[BEGIN + i]);
    }
  }

  /**
   * Adds the rounded change. Each loop has few operations and few types, so that the compiler uses vector instructions. What is rounded
   * wrongly by {@link #ROUNDING} exceeds the format anyway.
   */
  private void addRounded(short[] narrow) {
    for (int i = 0; i < narrow.length; i++) {
      sums[i] = (int) (wide[BEGIN + i] + ROUNDING - ROUNDING);
    }
    for (int i = 0; i < narrow.length; i++) {
      wide[BEGIN + i] = sums[i];
    }
    for (int i = 0; i < narrow.length; i++) {
      sums[i] = (int) (narrow[i] + wide[BEGIN + i]);
    }
    int differences = 0;
    for (int i = 0; i < narrow.length; i++) {
      differences |= sums[i] ^ clamp(sums[i]);
    }
    for (int i = 0; differences != 0 && i < narrow.length; i++) {
      saturated += sums[i] == clamp(sums[i]) ? 0 : 1;
    }
    for (int i = 0; i < narrow.length; i++) {
      sums[i] = clamp(sums[i]);
    }
    for (int i = 0; i < narrow.length; i++) {
      narrow[i] = (short) sums[i];
    }
  }

  private static int clamp(int value) {
    return Math.max(Short.MIN_VALUE, Math.min(Short.MAX_VALUE, value));
  }

  private void addRounded(int[] whole) {
    for (int i = 0; i < whole.length; i++) {
      long sum = whole[i] + (long) Math.rint(wide[BEGIN + i]);
      whole[i] = Math.clamp(sum, Integer.MIN_VALUE, Integer.MAX_VALUE);
      saturated += sum == whole[i] ? 0 : 1;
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
    forEach(local, (element, index) -> target.set(at + index, read(layout.batch(local), element)));
  }

  @Override
  public void set(int local, RealArray source, int at, int length) {
    forEach(local, (element, index) -> write(layout.batch(local), element, source.get(at + index)));
  }

  private interface ElementVisitor {
    void visit(int element, int index);
  }

  /** Visits the elements of a neuron's lower triangle, row by row, with their position in the batch. */
  private void forEach(int local, ElementVisitor visitor) {
    int n = layout.inputs(layout.batch(local));
    int index = 0;
    for (int row = 0; row < layout.inDegree(local); row++) {
      for (int column = 0; column <= row; column++) {
        visitor.visit(PackedTriangle.index(n, row, column) * LANES + layout.lane(local), index++);
      }
    }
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
