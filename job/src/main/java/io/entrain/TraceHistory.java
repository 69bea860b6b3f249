package io.entrain;

import java.util.Arrays;

/**
 * The spike traces of the plastic inputs of a neuron in the last updates of its weights, 1/ms. A network with {@code PCompute = small}
 * keeps them instead of the covariance P.
 */
public final class TraceHistory {
  private final int[] inputs;
  /** The traces of the first update, then those of the second, and so on. */
  private final double[] traces;

  TraceHistory(int[] inputs, double[] traces) {
    this.inputs = inputs;
    this.traces = traces;
  }

  /** Number of updates. */
  public int updates() {
    return inputs.length == 0 ? 0 : traces.length / inputs.length;
  }

  /** The input neurons, as in {@link Weights#inputs}. */
  public int[] inputs() {
    return inputs.clone();
  }

  /** The traces of all inputs in an update; 0 is the oldest. */
  public double[] update(int index) {
    if (index < 0 || index >= updates()) {
      throw new IndexOutOfBoundsException("update " + index + ": must be 0 to " + (updates() - 1));
    }
    return Arrays.copyOfRange(traces, index * inputs.length, (index + 1) * inputs.length);
  }

  @Override
  public String toString() {
    return "spike traces of " + inputs.length + " plastic inputs in " + updates() + " updates";
  }
}
