package io.entrain.training.experiment;

import io.entrain.config.TimeConfig;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.linalg.Vectors;
import io.entrain.input.SparseRates;

/**
 * The feed-forward neurons that follow the signals of a trial.
 *
 * @param first the number of the first one among all feed-forward neurons
 */
public record SignalInputs(SignalCode code, int first, TimeConfig time) {
  /** The rate of a neuron whose feature is 1. An event is then two spikes. */
  static final double PEAK_HZ = 400;

  /** The rates of these neurons in a trial, Hz, {@code [row][neuron]}. */
  public double[][] ratesHz(float[] trial, int condition) {
    double rowS = time.feedForwardInterval() * time.dtMs() / 1000;
    double[][] rows = code.encode(trial, condition, Vectors.of(time.feedForwardRows(), row -> (row + 0.5) * rowS));
    for (double[] row : rows) {
      for (int neuron = 0; neuron < row.length; neuron++) {
        row[neuron] *= PEAK_HZ;
      }
    }
    return rows;
  }

  /** The rates of all feed-forward neurons, with other ones for these. */
  public SparseRates replace(SparseRates all, double[][] ratesHz) {
    RealArray buffer = RealArray.allocate(all.precision(), all.neurons());
    return SparseRates.ofRows(all.neurons(), ratesHz.length, row -> {
      buffer.copyFrom(all.rows()[row].dense(buffer), 0);
      for (int neuron = 0; neuron < ratesHz[row].length; neuron++) {
        buffer.set(first + neuron, ratesHz[row][neuron]);
      }
      return buffer;
    });
  }
}
