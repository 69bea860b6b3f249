package io.entrain.analysis;

import io.entrain.engine.linalg.Vectors;
import java.util.DoubleSummaryStatistics;
import java.util.List;

/**
 * How much the mean rates of the neurons of a population differ between tasks. With two tasks, this is the absolute choice selectivity of
 * Kim et al. (2023).
 *
 * <pre>selectivity = (highest rate - lowest rate) / mean rate</pre>
 *
 * @param neurons those that fire fast enough to be measured, from 0
 * @param ratesHz the mean rate of each of them over all tasks
 * @param values the selectivity of each
 * @param preferredTasks the task in which each fires fastest, from 0
 * @param chance the mean selectivity that the noise of the simulated trials alone would give; NaN for a recording
 */
public record Selectivity(String population, int[] neurons, double[] ratesHz, double[] values, int[] preferredTasks, double chance) {
  /** The selectivity of slower neurons is mostly noise. */
  public static final double MIN_RATE_HZ = 1;

  /**
   * Measures some neurons of a network.
   *
   * @param ratesHz mean rates over the trial, {@code [task][neuron]}
   * @param noiseHz a sample of their noise: half the difference between two halves of the trials; empty if it is not known
   */
  static Selectivity of(String population, int[] neurons, List<double[]> ratesHz, List<double[]> noiseHz) {
    double[] meanHz = new double[neurons.length];
    double[] values = new double[neurons.length];
    int[] preferred = new int[neurons.length];
    double chance = 0;
    for (int i = 0; i < neurons.length; i++) {
      int neuron = neurons[i];
      meanHz[i] = meanHz(ratesHz, neuron);
      values[i] = meanHz[i] > 0 ? range(ratesHz, neuron) / meanHz[i] : 0;
      chance += meanHz[i] > 0 ? range(noiseHz, neuron) / meanHz[i] / neurons.length : 0;
      for (int task = 1; task < ratesHz.size(); task++) {
        preferred[i] = ratesHz.get(task)[neuron] > ratesHz.get(preferred[i])[neuron] ? task : preferred[i];
      }
    }
    return new Selectivity(population, neurons, meanHz, values, preferred, noiseHz.isEmpty() ? Double.NaN : chance);
  }

  /** Those of some neurons that fire fast enough. */
  static int[] measurable(List<Integer> neurons, List<double[]> ratesHz) {
    return neurons.stream().mapToInt(Integer::intValue).filter(neuron -> meanHz(ratesHz, neuron) >= MIN_RATE_HZ).toArray();
  }

  private static double meanHz(List<double[]> ratesHz, int neuron) {
    return Vectors.mean(ratesHz, ofTask -> ofTask[neuron]);
  }

  private static double range(List<double[]> ratesHz, int neuron) {
    DoubleSummaryStatistics rates = ratesHz.stream().mapToDouble(ofTask -> ofTask[neuron]).summaryStatistics();
    return rates.getMax() - rates.getMin();
  }

  /** The mean over the neurons. */
  public double mean() {
    return Vectors.mean(values);
  }
}
