// Template: the double-precision twin is generated from this file.
package io.entrain.learning;

import io.entrain.config.Precision;
import io.entrain.linalg.RealArray;
import java.util.Arrays;

/**
 * Covariances P that many neurons share, so that there are few of them. {@link FloatCovariance} computes 16 side by side, which would be
 * mostly zeros here. This class stores each as a square, row by row, and computes the elements of a row side by side. Both round at the
 * same places in the same order: the bits are the same. Not thread-safe.
 *
 * <p>Each row is a separate array: then the compiler uses vector instructions.
 */
public final class FloatSharedCovariance extends StoredCovariance implements FloatGainSolver {
  private static final int LANES = LaneLayout.LANES;
  private static final int BEGIN = FloatPackedKernel.BEGIN;
  private static final int DEPTH = FloatPackedKernel.PENDING_STEPS;

  /** With more lanes in use, less is computed with all of them side by side. */
  private static final int MOST_LANES = 4;

  /** Rows of P of each lane in use, at index {@code 16 batch + lane}; others are empty. */
  private final float[][][] squares;

  private final float[][][] pending;
  private final int[] steps;
  private final float[] x;
  private final float[] y;

  public FloatSharedCovariance(LaneLayout layout) {
    this(layout, DEPTH);
  }

  private FloatSharedCovariance(LaneLayout layout, int depth) {
    super(layout);
    squares = new float[layout.batches() * LANES][][];
    pending = new float[squares.length][][];
    for (int slot = 0; slot < squares.length; slot++) {
      int n = inputs(slot);
      squares[slot] = new float[n][n];
      pending[slot] = new float[depth][n];
    }
    steps = new int[squares.length];
    x = new float[layout.maxInputs()];
    y = new float[layout.maxInputs()];
  }

  /** Whether so few lanes of each batch are in use that this class is faster than {@link FloatCovariance}. */
  public static boolean suits(LaneLayout layout) {
    for (int batch = 0; batch < layout.batches(); batch++) {
      int used = 0;
      for (int lane = 0; lane < LANES; lane++) {
        used += layout.members(batch, lane) > 0 ? 1 : 0;
      }
      if (used > MOST_LANES) {
        return false;
      }
    }
    return true;
  }

  private int inputs(int slot) {
    int batch = slot / LANES;
    int lane = slot % LANES;
    return layout.members(batch, lane) == 0 ? 0 : layout.inDegree(layout.neuron(batch, lane, 0));
  }

  @Override
  public Precision precision() {
    return Precision.FLOAT32;
  }

  @Override
  public void update(int batch, float[] r, float[] k) {
    Arrays.fill(k, BEGIN, BEGIN + layout.inputs(batch) * LANES, 0);
    for (int lane = 0; lane < LANES; lane++) {
      int slot = batch * LANES + lane;
      int n = squares[slot].length;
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
    float[][] square = squares[slot];
    float[][] updates = pending[slot];
    if (steps[slot] == DEPTH) {
      apply(square, updates);
      steps[slot] = 0;
    }
    multiply(square, x, y);
    for (int step = 0; step < steps[slot]; step++) {
      add(updates[step], -sum(updates[step], x, 0, square.length), y, square.length);
    }
    float scale = (float) Math.sqrt(1 / sum(x, y, 1, square.length));
    scale(y, scale, updates[steps[slot]++], square.length);
  }

  /** {@code y = P x}; adds the products in the order of the inputs. */
  private static void multiply(float[][] square, float[] x, float[] y) {
    int n = square.length;
    Arrays.fill(y, 0, n, 0);
    int row = 0;
    for (; row + 4 <= n; row += 4) {
      addFour(square[row], square[row + 1], square[row + 2], square[row + 3], x, row, y, n);
    }
    for (; row < n; row++) {
      add(square[row], x[row], y, n);
    }
  }

  private static void addFour(float[] p0, float[] p1, float[] p2, float[] p3, float[] x, int row, float[] y, int n) {
    float x0 = x[row];
    float x1 = x[row + 1];
    float x2 = x[row + 2];
    float x3 = x[row + 3];
    for (int i = 0; i < n; i++) {
      y[i] = Math.fma(p3[i], x3, Math.fma(p2[i], x2, Math.fma(p1[i], x1, Math.fma(p0[i], x0, y[i]))));
    }
  }

  /** {@code y = y + factor p}. */
  private static void add(float[] p, float factor, float[] y, int n) {
    for (int i = 0; i < n; i++) {
      y[i] = Math.fma(p[i], factor, y[i]);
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

  /** {@code P = P - sum q q'} over all pending vectors q, oldest first. */
  private static void apply(float[][] square, float[][] updates) {
    for (int row = 0; row < square.length; row++) {
      applyToRow(square[row], updates[0], updates[1], updates[2], updates[3], row);
    }
  }

  private static void applyToRow(float[] p, float[] q0, float[] q1, float[] q2, float[] q3, int row) {
    float f0 = -q0[row];
    float f1 = -q1[row];
    float f2 = -q2[row];
    float f3 = -q3[row];
    for (int i = 0; i < p.length; i++) {
      p[i] = Math.fma(q3[i], f3, Math.fma(q2[i], f2, Math.fma(q1[i], f1, Math.fma(q0[i], f0, p[i]))));
    }
  }

  @Override
  public void columns(int batch, int first, int row, int end, float[] columns) {
    for (int i = 0; i < (end - row) * FloatPackedKernel.WIDTH; i++) {
      int slot = batch * LANES + i % LANES;
      int a = row + i / FloatPackedKernel.WIDTH;
      int b = first + i % FloatPackedKernel.WIDTH / LANES;
      int n = squares[slot].length;
      float value = a < n && b < n ? squares[slot][a][b] : 0;
      for (int step = 0; a < n && b < n && step < steps[slot]; step++) {
        value = Math.fma(-pending[slot][step][a], pending[slot][step][b], value);
      }
      columns[i] = value;
    }
  }

  @Override
  public void flush() {
    for (int slot = 0; slot < squares.length; slot++) {
      for (int unused = steps[slot]; unused < DEPTH; unused++) {
        Arrays.fill(pending[slot][unused], 0);
      }
      apply(squares[slot], pending[slot]);
      steps[slot] = 0;
    }
  }

  @Override
  public long bytes() {
    long numbers = 0;
    for (float[][] square : squares) {
      numbers += (long) square.length * square.length;
    }
    return numbers * Float.BYTES;
  }

  @Override
  public LearnedRows allocateCopy() {
    return new FloatSharedCovariance(layout, 0);
  }

  @Override
  public void copyTo(LearnedRows blank) {
    FloatSharedCovariance other = (FloatSharedCovariance) blank;
    for (int slot = 0; slot < squares.length; slot++) {
      for (int row = 0; row < squares[slot].length; row++) {
        System.arraycopy(squares[slot][row], 0, other.squares[slot][row], 0, squares[slot].length);
      }
    }
  }

  @Override
  public void copy(int local, RealArray target, int at) {
    float[] values = ((RealArray.Float32) target).values();
    int next = at;
    for (int row = 0; row < layout.inDegree(local); row++) {
      System.arraycopy(squares[layout.laneIndex(local)][row], 0, values, next, row + 1);
      next += row + 1;
    }
  }

  @Override
  public void set(int local, RealArray source, int at, int length) {
    float[] values = ((RealArray.Float32) source).values();
    float[][] square = squares[layout.laneIndex(local)];
    int next = at;
    for (int row = 0; row < layout.inDegree(local); row++) {
      for (int column = 0; column <= row; column++) {
        square[row][column] = values[next];
        square[column][row] = values[next++];
      }
    }
  }
}
