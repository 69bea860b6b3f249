// Template: the double-precision twin is generated from this file.
package io.entrain.engine.learning;

import io.entrain.config.Precision;
import io.entrain.engine.linalg.RealArray;
import java.util.Arrays;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;

/**
 * Covariances P that many neurons share, so that there are few of them. {@link FloatCovariance} computes 16 side by side, which would be
 * mostly zeros here. This class stores each as a {@link FloatCovarianceMatrix}, which the partitions of a process may share. Both round
 * at the same places in the same order: the bits are the same. Threads may update different batches at the same time.
 */
public final class FloatSharedCovariance extends StoredCovariance implements FloatGainSolver {
  private static final int LANES = LaneLayout.LANES;
  private static final int BEGIN = FloatPackedKernel.BEGIN;
  private static final int DEPTH = FloatPackedKernel.PENDING_STEPS;

  /** With more lanes of full length in use, less is computed with all of them side by side. */
  private static final int MOST_LANES = 4;

  /** P of each lane in use, at index {@code 16 batch + lane}; others are empty. */
  private final FloatCovarianceMatrix[] matrices;
  /** The rank of this partition among those that share each P. */
  private final int[] ranks;

  private final float[][][] pending;
  private final int[] steps;

  /** Working memory of each batch: the traces x of a lane, y = P x, and the inputs that are not silent. */
  private final float[][] xs;
  private final float[][] ys;
  private final int[][] active;

  /** Covariances that no other partition shares. */
  public FloatSharedCovariance(LaneLayout layout) {
    this(layout, local -> new FloatCovarianceMatrix(layout.inDegree(local)));
  }

  /** {@code ofNeuron}: the P of a neuron of the range. */
  public FloatSharedCovariance(LaneLayout layout, IntFunction<FloatCovarianceMatrix> ofNeuron) {
    this(layout, ofNeuron, _ -> true);
  }

  /** Stores the covariances of some batches only. */
  FloatSharedCovariance(LaneLayout layout, IntFunction<FloatCovarianceMatrix> ofNeuron, IntPredicate batches) {
    super(layout);
    matrices = new FloatCovarianceMatrix[layout.batches() * LANES];
    ranks = new int[matrices.length];
    pending = new float[matrices.length][][];
    for (int slot = 0; slot < matrices.length; slot++) {
      boolean used = layout.members(slot) > 0 && batches.test(slot / LANES);
      matrices[slot] = used ? ofNeuron.apply(layout.neuron(slot / LANES, slot % LANES, 0)) : new FloatCovarianceMatrix(0);
      ranks[slot] = matrices[slot].join();
      pending[slot] = new float[DEPTH][matrices[slot].rows.length];
    }
    steps = new int[matrices.length];
    active = new int[layout.batches()][];
    xs = new float[layout.batches()][];
    ys = new float[layout.batches()][];
    for (int batch = 0; batch < layout.batches(); batch++) {
      int n = batches.test(batch) ? layout.inputs(batch) : 0;
      active[batch] = new int[n];
      xs[batch] = new float[n];
      ys[batch] = new float[n];
    }
  }

  /** Whether a batch has so few lanes in use, or so few long ones, that this class is faster than {@link FloatCovariance}. */
  static boolean suits(LaneLayout layout, int batch) {
    long elements = 0;
    for (int lane = 0; lane < LANES; lane++) {
      long n = layout.members(batch, lane) > 0 ? layout.inDegree(layout.neuron(batch, lane, 0)) : 0;
      elements += n * n;
    }
    return elements <= (long) MOST_LANES * layout.inputs(batch) * layout.inputs(batch);
  }

  @Override
  public boolean needsInitialValue(int local) {
    return firstEqual(local) == local && ranks[layout.laneIndex(local)] == 0;
  }

  @Override
  public void prepare(int[] sources, float[] traces) {
    for (int slot = 0; slot < matrices.length; slot++) {
      if (matrices[slot].isDivided()) {
        float[] x = xs[slot / LANES];
        int first = layout.offset(slot / LANES) + slot % LANES;
        for (int input = 0; input < matrices[slot].rows.length; input++) {
          x[input] = traces[sources[first + input * LANES]];
        }
        multiply(slot);
      }
    }
  }

  @Override
  public Precision precision() {
    return Precision.FLOAT32;
  }

  @Override
  public void update(int batch, float[] r, float[] k) {
    float[] x = xs[batch];
    float[] y = ys[batch];
    Arrays.fill(k, BEGIN, BEGIN + layout.inputs(batch) * LANES, 0);
    for (int lane = 0; lane < LANES; lane++) {
      int slot = batch * LANES + lane;
      int n = matrices[slot].rows.length;
      if (n > 0) {
        for (int input = 0; input < n; input++) {
          x[input] = r[BEGIN + input * LANES + lane];
        }
        update(slot);
        for (int input = 0; input < n; input++) {
          k[BEGIN + input * LANES + lane] = y[input];
        }
      }
    }
  }

  /** Computes y = P x, and defers the update of P. */
  private void update(int slot) {
    if (!matrices[slot].isDivided()) {
      multiply(slot);
    }
    float[] x = xs[slot / LANES];
    float[] y = ys[slot / LANES];
    float[][] updates = pending[slot];
    int n = matrices[slot].rows.length;
    System.arraycopy(matrices[slot].product, 0, y, 0, n);
    for (int step = 0; step < steps[slot]; step++) {
      FloatCovarianceMatrix.add(updates[step], -sum(updates[step], x, 0, n), y, 0, n);
    }
    float scale = (float) Math.sqrt(1 / sum(x, y, 1, n));
    scale(y, scale, updates[steps[slot]++], n);
  }

  /** Multiplies the columns of this partition by x. Pending updates are applied if there is no room for another one. */
  private void multiply(int slot) {
    int batch = slot / LANES;
    if (steps[slot] == DEPTH) {
      matrices[slot].applyAndMultiply(ranks[slot], pending[slot], xs[batch], ys[batch]);
      steps[slot] = 0;
    } else {
      matrices[slot].multiply(ranks[slot], xs[batch], ys[batch], active[batch]);
    }
  }

  /** {@code start + a'b}, in the order of the inputs. */
  private static float sum(float[] a, float[] b, float start, int n) {
    float sum = start;
    for (int i = 0; i < n; i++) {
      sum = Math.fma(a[i], b[i], sum);
    }
    return sum;
  }

  private static void scale(float[] y, float factor, float[] target, int n) {
    for (int i = 0; i < n; i++) {
      target[i] = y[i] * factor;
    }
  }

  @Override
  public void columns(int batch, int first, int row, int end, float[] columns) {
    for (int i = 0; i < (end - row) * FloatPackedKernel.WIDTH; i++) {
      int slot = batch * LANES + i % LANES;
      int a = row + i / FloatPackedKernel.WIDTH;
      int b = first + i % FloatPackedKernel.WIDTH / LANES;
      int n = matrices[slot].rows.length;
      float value = a < n && b < n ? matrices[slot].rows[a][b] : 0;
      for (int step = 0; a < n && b < n && step < steps[slot]; step++) {
        value = Math.fma(-pending[slot][step][a], pending[slot][step][b], value);
      }
      columns[i] = value;
    }
  }

  @Override
  public void flush() {
    for (int slot = 0; slot < matrices.length; slot++) {
      for (int unused = steps[slot]; unused < DEPTH; unused++) {
        Arrays.fill(pending[slot][unused], 0);
      }
      matrices[slot].applyAndMultiply(ranks[slot], pending[slot], xs[slot / LANES], ys[slot / LANES]); // the product is not used
      steps[slot] = 0;
    }
  }

  @Override
  public long bytes() {
    long numbers = 0;
    for (FloatCovarianceMatrix matrix : matrices) {
      numbers += (long) matrix.rows.length * matrix.rows.length;
    }
    return numbers * Float.BYTES;
  }

  @Override
  public LearnedRows allocateCopy() {
    return new FloatSharedCovariance(layout, local -> new FloatCovarianceMatrix(layout.inDegree(local)), batch -> xs[batch].length > 0);
  }

  @Override
  public void copyTo(LearnedRows blank) {
    FloatSharedCovariance other = (FloatSharedCovariance) blank;
    for (int slot = 0; slot < matrices.length; slot++) {
      for (int row = 0; row < matrices[slot].rows.length; row++) {
        System.arraycopy(matrices[slot].rows[row], 0, other.matrices[slot].rows[row], 0, matrices[slot].rows.length);
      }
    }
  }

  @Override
  public void copy(int local, RealArray target, int at) {
    float[] values = ((RealArray.Float32) target).values();
    int next = at;
    for (int row = 0; row < layout.inDegree(local); row++) {
      System.arraycopy(matrices[layout.laneIndex(local)].rows[row], 0, values, next, row + 1);
      next += row + 1;
    }
  }

  @Override
  public void set(int local, RealArray source, int at, int length) {
    float[] values = ((RealArray.Float32) source).values();
    float[][] square = matrices[layout.laneIndex(local)].rows;
    int next = at;
    for (int row = 0; row < layout.inDegree(local); row++) {
      for (int column = 0; column <= row; column++) {
        square[row][column] = values[next];
        square[column][row] = values[next++];
      }
    }
  }
}
