// Template: the double-precision twin is generated from this file.
package io.entrain.engine.learning;

import io.entrain.config.Precision;
import io.entrain.engine.linalg.RealArray;
import java.util.Arrays;

/**
 * Solves for the gain without a stored covariance P. It keeps the traces g of the inputs in the last updates, and solves
 *
 * <pre>
 * M k = r,  M = D + mu (s s' + t t') + sum g g'
 * </pre>
 *
 * where D has the penalties on its diagonal, and s and t mark the inputs with positive and negative weights. Since M is a diagonal matrix
 * plus a few products, this needs a linear system with one unknown for each product only (Woodbury's identity):
 *
 * <pre>
 * k = D^-1 (r - U y),  (C^-1 + U' D^-1 U) y = U' D^-1 r,  U = [s, t, g, g, ...],  C = diag(mu, mu, 1, 1, ...)
 * </pre>
 *
 * Source: TrainSpikingNet.jl, src/cpu/rls-small.jl at 3bd69d7, which solves the full system. Not thread-safe.
 */
public final class FloatHistorySolver implements FloatGainSolver {
  private static final int LANES = LaneLayout.LANES;
  private static final int BEGIN = FloatPackedKernel.BEGIN;
  private static final int SIGNS = 2;

  private final FloatPlasticSynapses synapses;
  private final LaneLayout layout;
  private final InputPenalties penalties;
  private final int window;
  private final FloatHistoryKernel kernel;

  /** Traces of each batch, one vector for each update that is kept, in a ring: {@code [batch][slot][input][lane]}. */
  private final float[][] history;

  /** Scalar products {@code g' D^-1 g} of the vectors in two slots: {@code [batch][slot][slot][lane]}. */
  private final float[][] products;

  /** Slot of the oldest vector of each batch, and number of vectors. */
  private final int[] oldest;

  private final int[] count;

  /** Whether the products have to be computed again, because the history was replaced. */
  private final boolean[] replaced;

  private final FloatLinearSystem system;
  private final float[] scaled;
  private final float[] positive;
  private final float[] negative;
  private final float[] sums = new float[3 * LANES];

  /** Products of the traces of the present update with the j-th oldest vector. */
  private final float[] present;

  /**
   * @param window number of updates whose traces are kept
   */
  public FloatHistorySolver(FloatPlasticSynapses synapses, InputPenalties penalties, int window) {
    this(synapses, penalties, window, FloatHistoryKernel.create());
  }

  FloatHistorySolver(FloatPlasticSynapses synapses, InputPenalties penalties, int window, FloatHistoryKernel kernel) {
    this.synapses = synapses;
    this.penalties = penalties;
    this.window = window;
    this.kernel = kernel;
    layout = synapses.layout();
    history = new float[layout.batches()][];
    products = new float[layout.batches()][];
    for (int batch = 0; batch < layout.batches(); batch++) {
      history[batch] = new float[Math.addExact(BEGIN, Math.multiplyExact(window, layout.inputs(batch) * LANES))];
      products[batch] = new float[window * window * LANES];
    }
    oldest = new int[layout.batches()];
    count = new int[layout.batches()];
    replaced = new boolean[layout.batches()];
    system = new FloatLinearSystem(SIGNS + window);
    scaled = new float[FloatPackedKernel.vectorLength(layout.maxInputs())];
    positive = new float[scaled.length];
    negative = new float[scaled.length];
    present = new float[window * LANES];
  }

  @Override
  public void update(int batch, float[] r, float[] k) {
    int n = layout.inputs(batch);
    if (replaced[batch]) {
      recomputeProducts(batch);
    }
    scale(n, r, scaled);
    int signs = penalties.penmu() > 0 ? SIGNS : 0;
    if (signs > 0) {
      addSigns(batch);
    }
    for (int j = 0; j < count[batch]; j++) {
      addVector(batch, signs, j);
    }
    system.solve(signs + count[batch]);
    System.arraycopy(r, BEGIN, k, BEGIN, n * LANES);
    if (signs > 0) {
      kernel.subtract(positive, BEGIN, n, system.vector(), 0, k);
      kernel.subtract(negative, BEGIN, n, system.vector(), LANES, k);
    }
    for (int j = 0; j < count[batch]; j++) {
      kernel.subtract(history[batch], vector(batch, slot(batch, j)), n, system.vector(), (signs + j) * LANES, k);
    }
    scale(n, k, k);
    append(batch, r);
  }

  /** {@code target = D^-1 source}. */
  private void scale(int n, float[] source, float[] target) {
    int boundary = Math.min(n, penalties.feedForward()) * LANES;
    float feedForward = (float) (1 / penalties.penlamFF());
    float recurrent = (float) (1 / penalties.penlambda());
    for (int i = BEGIN; i < BEGIN + boundary; i++) {
      target[i] = source[i] * feedForward;
    }
    for (int i = BEGIN + boundary; i < BEGIN + n * LANES; i++) {
      target[i] = source[i] * recurrent;
    }
  }

  /**
   * Marks the inputs by the sign of their present weight, and writes the two rows of the system that belong to the marks. Neurons with a
   * common solution must not depend on signs ({@link Sharing#ofHistory}), so the batch has one matrix.
   */
  private void addSigns(int batch) {
    int n = layout.inputs(batch);
    float[] weights = synapses.weights();
    int at = synapses.begin(synapses.matrices().firstMatrix(batch));
    int boundary = Math.min(n, penalties.feedForward()) * LANES;
    Arrays.fill(positive, BEGIN, BEGIN + boundary, 0);
    Arrays.fill(negative, BEGIN, BEGIN + boundary, 0);
    for (int i = boundary; i < n * LANES; i++) {
      positive[BEGIN + i] = weights[at + i] > 0 ? 1 : 0;
      negative[BEGIN + i] = weights[at + i] < 0 ? 1 : 0;
    }
    addSign(positive, n, 0);
    addSign(negative, n, 1);
    Arrays.fill(system.matrix(), FloatLinearSystem.index(1, 0), FloatLinearSystem.index(1, 1), 0);
  }

  private void addSign(float[] marks, int n, int row) {
    kernel.multiply(marks, BEGIN, n, scaled, marks, marks, sums);
    int diagonal = FloatLinearSystem.index(row, row);
    for (int lane = 0; lane < LANES; lane++) {
      system.vector()[row * LANES + lane] = sums[lane];
      system.matrix()[diagonal + lane] = (float) (1 / penalties.penmu() + sums[LANES + lane] / penalties.penlambda());
    }
  }

  /** Writes the row of the system that belongs to the j-th oldest vector. */
  private void addVector(int batch, int signs, int j) {
    int slot = slot(batch, j);
    int row = signs + j;
    kernel.multiply(history[batch], vector(batch, slot), layout.inputs(batch), scaled, positive, negative, sums);
    System.arraycopy(sums, 0, system.vector(), row * LANES, LANES);
    System.arraycopy(sums, 0, present, j * LANES, LANES);
    float[] matrix = system.matrix();
    for (int sign = 0; sign < signs; sign++) {
      int at = FloatLinearSystem.index(row, sign);
      for (int lane = 0; lane < LANES; lane++) {
        matrix[at + lane] = (float) (sums[(1 + sign) * LANES + lane] / penalties.penlambda());
      }
    }
    for (int earlier = 0; earlier <= j; earlier++) {
      int at = FloatLinearSystem.index(row, signs + earlier);
      System.arraycopy(products[batch], product(slot, slot(batch, earlier)), matrix, at, LANES);
    }
    int diagonal = FloatLinearSystem.index(row, row);
    for (int lane = 0; lane < LANES; lane++) {
      matrix[diagonal + lane] += 1;
    }
  }

  /** Adds the traces of this update to the history, in place of the oldest if it is full. */
  private void append(int batch, float[] r) {
    int n = layout.inputs(batch);
    int dropped = count[batch] == window ? 1 : 0;
    oldest[batch] = slot(batch, dropped);
    count[batch] += 1 - dropped;
    int newest = count[batch] - 1;
    int slot = slot(batch, newest);
    System.arraycopy(r, BEGIN, history[batch], vector(batch, slot), n * LANES);
    for (int j = 0; j < newest; j++) {
      System.arraycopy(present, (j + dropped) * LANES, products[batch], product(slot, slot(batch, j)), LANES);
    }
    multiply(batch, slot, slot);
  }

  /** Computes the product of the vector in slot {@code other} with the one in {@code slot}, from which {@link #scaled} was computed. */
  private void multiply(int batch, int slot, int other) {
    kernel.multiply(history[batch], vector(batch, other), layout.inputs(batch), scaled, scaled, scaled, sums);
    System.arraycopy(sums, 0, products[batch], product(slot, other), LANES);
  }

  private void recomputeProducts(int batch) {
    int n = layout.inputs(batch);
    float[] traces = new float[scaled.length];
    for (int j = 0; j < count[batch]; j++) {
      int slot = slot(batch, j);
      System.arraycopy(history[batch], vector(batch, slot), traces, BEGIN, n * LANES);
      scale(n, traces, scaled);
      for (int earlier = 0; earlier <= j; earlier++) {
        multiply(batch, slot, slot(batch, earlier));
      }
    }
    replaced[batch] = false;
  }

  /** Slot of the j-th oldest vector of a batch. */
  private int slot(int batch, int j) {
    return (oldest[batch] + j) % window;
  }

  /** Index at which the vector in a slot begins. */
  private int vector(int batch, int slot) {
    return BEGIN + slot * layout.inputs(batch) * LANES;
  }

  private int product(int slot, int other) {
    return (slot * window + other) * LANES;
  }

  @Override
  public Precision precision() {
    return Precision.FLOAT32;
  }

  @Override
  public void columns(int batch, int first, int row, int end, float[] columns) {
    throw new UnsupportedOperationException("P is not stored");
  }

  @Override
  public void flush() {}

  @Override
  public int firstEqual(int local) {
    return layout.firstMember(local);
  }

  @Override
  public int length(int local) {
    return layout.inDegree(local) == 0 ? 0 : count[layout.batch(local)] * layout.inDegree(local);
  }

  @Override
  public void copy(int local, RealArray target, int at) {
    int batch = layout.batch(local);
    int next = at;
    for (int j = 0; j < count[batch]; j++) {
      int vector = vector(batch, slot(batch, j)) + layout.lane(local);
      for (int input = 0; input < layout.inDegree(local); input++) {
        target.set(next++, history[batch][vector + input * LANES]);
      }
    }
  }

  @Override
  public void set(int local, RealArray source, int at, int length) {
    int batch = layout.batch(local);
    int vectors = length / layout.inDegree(local);
    if (vectors > window || vectors * layout.inDegree(local) != length) {
      throw new IllegalArgumentException(
          length + " traces of a neuron with " + layout.inDegree(local) + " inputs: must be those of at most " + window + " updates");
    }
    oldest[batch] = 0;
    count[batch] = vectors;
    replaced[batch] = true;
    int next = at;
    for (int j = 0; j < vectors; j++) {
      int vector = vector(batch, j) + layout.lane(local);
      for (int input = 0; input < layout.inDegree(local); input++) {
        history[batch][vector + input * LANES] = (float) source.get(next++);
      }
    }
  }

  @Override
  public long bytes() {
    return Arrays.stream(history).mapToLong(batch -> (long) batch.length * Float.BYTES).sum();
  }

  @Override
  public LearnedRows allocateCopy() {
    return new FloatHistorySolver(synapses, penalties, window, kernel);
  }

  @Override
  public void copyTo(LearnedRows blank) {
    FloatHistorySolver other = (FloatHistorySolver) blank;
    for (int batch = 0; batch < history.length; batch++) {
      System.arraycopy(history[batch], 0, other.history[batch], 0, history[batch].length);
    }
    System.arraycopy(oldest, 0, other.oldest, 0, oldest.length);
    System.arraycopy(count, 0, other.count, 0, count.length);
    Arrays.fill(other.replaced, true);
  }
}
