package io.entrain.comparison;

import io.entrain.engine.linalg.Vectors;

/**
 * The variance of the recorded response of each neuron, summed over the tasks with several trials, and what explains it. In the held-out
 * trials, if there are any.
 *
 * @param explainable variance without noise
 * @param byNetwork variance that the network explains
 * @param byMean variance that the mean of the fitted trials explains; NaN if none were held out
 * @param byBaseline variance that the denoised baseline explains, or the mean if there is none
 */
public record NeuronVariances(double[] explainable, double[] byNetwork, double[] byMean, double[] byBaseline) {
  static NeuronVariances of(ResponseVariances scored, int neurons) {
    NeuronVariances sums = new NeuronVariances(new double[neurons], new double[neurons], new double[neurons], new double[neurons]);
    for (ResponseVariances.Series series : scored.series()) {
      int neuron = series.neuron();
      sums.explainable[neuron] += series.signal();
      sums.byNetwork[neuron] += series.byNetwork();
      sums.byMean[neuron] += series.byMean();
      sums.byBaseline[neuron] += Double.isNaN(series.byDenoised()) ? series.byMean() : series.byDenoised();
    }
    return sums;
  }

  /** The share that the network explains of each neuron; NaN if noise hides all variance. */
  public double[] sharesOfNetwork() {
    return shares(byNetwork);
  }

  /** The share that the mean of the fitted trials explains of each neuron. */
  public double[] sharesOfMean() {
    return shares(byMean);
  }

  /** How much more the baseline explains than the network, as a share of the explainable variance of all neurons. */
  public VarianceShare.Share missing() {
    double[] missing = Vectors.difference(byBaseline, byNetwork);
    return VarianceShare.Share.of(missing, explainable);
  }

  private double[] shares(double[] parts) {
    return Vectors.of(parts.length, neuron -> explainable[neuron] > 0 ? parts[neuron] / explainable[neuron] : Double.NaN);
  }
}
