package io.entrain.training.metrics;

import io.entrain.engine.linalg.Vectors;
import java.util.Arrays;

/**
 * How well neurons that have no target follow their recorded firing rates in the test trials of one task. Both arrays have one value per
 * neuron of the network; NaN for all neurons that were not held out, and if the current or the rate is constant.
 *
 * @param own correlation of the synaptic current, averaged over trials, with the recorded rate of the same neuron
 * @param others its mean correlation with the recorded rates of the other neurons that were held out: what a network reaches that knows
 *     only what all neurons have in common
 */
public record HeldOutCorrelations(double[] own, double[] others) {
  /**
   * Correlates currents with rates.
   *
   * @param neurons the neurons that were held out
   * @param currents current of each of them, [neuron of {@code neurons}][row]; modified
   * @param ratesHz recorded rate, in the same form; modified
   */
  static HeldOutCorrelations of(int[] neurons, double[][] currents, double[][] ratesHz, int network) {
    double[] sum = new double[neurons.length == 0 ? 0 : ratesHz[0].length];
    int varying = 0;
    for (int i = 0; i < neurons.length; i++) {
      normalise(currents[i]);
      if (normalise(ratesHz[i])) {
        varying++;
        for (int row = 0; row < sum.length; row++) {
          sum[row] += ratesHz[i][row];
        }
      }
    }
    double[] own = new double[network];
    double[] others = new double[network];
    Arrays.fill(own, Double.NaN);
    Arrays.fill(others, Double.NaN);
    for (int i = 0; i < neurons.length; i++) {
      own[neurons[i]] = Vectors.dot(currents[i], ratesHz[i]);
      others[neurons[i]] = (Vectors.dot(currents[i], sum) - own[neurons[i]]) / (varying - 1);
    }
    return new HeldOutCorrelations(own, others);
  }

  /** Subtracts the mean and divides by the norm. Returns whether the series varies; if not, it becomes NaN. */
  private static boolean normalise(double[] series) {
    double mean = Arrays.stream(series).average().orElse(Double.NaN);
    double norm = Math.sqrt(Arrays.stream(series).map(value -> (value - mean) * (value - mean)).sum());
    boolean varies = norm > 1e-9 * Math.abs(mean);
    Arrays.setAll(series, row -> varies ? (series[row] - mean) / norm : Double.NaN);
    return varies;
  }
}
