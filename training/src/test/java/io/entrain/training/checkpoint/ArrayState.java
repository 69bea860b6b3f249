package io.entrain.training.checkpoint;

import io.entrain.config.Precision;
import io.entrain.engine.learning.LearnedRows;
import io.entrain.engine.learning.NoRows;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.simulation.LearnedState;
import io.entrain.network.NeuronRange;
import java.util.Arrays;

/** A learned state in plain arrays. Its numbers are different for each loop, neuron and index. */
final class ArrayState {
  private final int[] inDegrees;
  private final Precision weightPrecision;
  private final Precision covariancePrecision;
  private final double[][] weights;
  private final double[][] covariance;
  private NeuronRange available;

  ArrayState(Precision weightPrecision, Precision covariancePrecision, int... inDegrees) {
    this.inDegrees = inDegrees;
    this.weightPrecision = weightPrecision;
    this.covariancePrecision = covariancePrecision;
    this.weights = new double[inDegrees.length][];
    this.covariance = new double[inDegrees.length][];
    this.available = new NeuronRange(0, inDegrees.length);
    for (int i = 0; i < inDegrees.length; i++) {
      weights[i] = new double[inDegrees[i]];
      covariance[i] = new double[inDegrees[i] * (inDegrees[i] + 1) / 2];
    }
  }

  static ArrayState single(int... inDegrees) {
    return new ArrayState(Precision.FLOAT32, Precision.FLOAT32, inDegrees);
  }

  /** Restricts access to a range of neurons, as in a process that only simulates these. Access to others throws an exception. */
  ArrayState holding(int from, int to) {
    available = new NeuronRange(from, to);
    return this;
  }

  /** Sets the state after a loop. */
  ArrayState after(int loop) {
    for (int i = 0; i < inDegrees.length; i++) {
      fill(weights[i], loop + 0.25 * i);
      fill(covariance[i], -loop - 0.25 * i);
    }
    return this;
  }

  boolean isAfter(int loop) {
    return isAfter(loop, 0, inDegrees.length);
  }

  /** Whether a range of neurons has the state after a loop, and all others have the initial state. */
  boolean isAfter(int loop, int from, int to) {
    ArrayState expected = fresh().after(loop);
    for (int i = 0; i < inDegrees.length; i++) {
      if (i < from || i >= to) {
        Arrays.fill(expected.weights[i], 0);
        Arrays.fill(expected.covariance[i], 0);
      }
    }
    return Arrays.deepEquals(weights, expected.weights) && Arrays.deepEquals(covariance, expected.covariance);
  }

  boolean sameWeights(int loop) {
    return Arrays.deepEquals(weights, fresh().after(loop).weights);
  }

  ArrayState fresh() {
    return new ArrayState(weightPrecision, covariancePrecision, inDegrees);
  }

  private static void fill(double[] values, double start) {
    for (int i = 0; i < values.length; i++) {
      values[i] = start + 1024 * (i % 1000);
    }
  }

  LearnedState learned() {
    return new LearnedState(
        inDegrees.length, true, new Rows(weightPrecision, weights), new Rows(covariancePrecision, covariance), new NoRows(weightPrecision));
  }

  private final class Rows implements LearnedRows {
    private final Precision precision;
    private final double[][] values;

    Rows(Precision precision, double[][] values) {
      this.precision = precision;
      this.values = values;
    }

    @Override
    public Precision precision() {
      return precision;
    }

    @Override
    public int length(int neuron) {
      requireAvailable(neuron);
      return values[neuron].length;
    }

    @Override
    public void copy(int neuron, RealArray target, int at) {
      requireAvailable(neuron);
      for (int i = 0; i < values[neuron].length; i++) {
        target.set(at + i, values[neuron][i]);
      }
    }

    @Override
    public void set(int neuron, RealArray source, int at, int length) {
      requireAvailable(neuron);
      for (int i = 0; i < length; i++) {
        values[neuron][i] = source.get(at + i);
      }
    }

    @Override
    public long bytes() {
      throw new UnsupportedOperationException();
    }

    @Override
    public LearnedRows allocateCopy() {
      throw new UnsupportedOperationException();
    }

    @Override
    public void copyTo(LearnedRows blank) {
      throw new UnsupportedOperationException();
    }
  }

  private void requireAvailable(int neuron) {
    if (!available.contains(neuron)) {
      throw new IndexOutOfBoundsException("neuron " + neuron + " is not here");
    }
  }
}
