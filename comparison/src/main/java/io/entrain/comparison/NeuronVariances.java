package io.entrain.comparison;

import io.entrain.engine.linalg.Vectors;

/**
 * The variance of the recorded response of each neuron, summed over the tasks with several trials, and what explains it. In the held-out
 * trials, if there are any.
 *
 * @param total variance with noise
 * @param explainable variance without noise
 * @param byNetwork variance that the network explains
 * @param byMean variance that the mean of the fitted trials explains; NaN if none were held out
 * @param byBaseline variance that the denoised baseline explains, or the mean if there is none
 */
public record NeuronVariances(double[] total, double[] explainable, double[] byNetwork, double[] byMean, double[] byBaseline) {
  static NeuronVariances of(ResponseVariances scored, int neurons) {
    NeuronVariances sums =
        new NeuronVariances(new double[neurons], new double[neurons], new double[neurons], new double[neurons], new double[neurons]);
    for (ResponseVariances.Series series : scored.series()) {
      int neuron = series.neuron();
      sums.total[neuron] += series.total();
      sums.explainable[neuron] += series.signal();
      sums.byNetwork[neuron] += series.byNetwork();
      sums.byMean[neuron] += series.byMean();
      sums.byBaseline[neuron] += Double.isNaN(series.byDenoised()) ? series.byMean() : series.byDenoised();
    }
    return sums;
  }

  /** The share of the variance of each neuron that is not noise; NaN if its response does not vary. */
  public double[] sharesOfSignal() {
    return Vectors.of(total.length, neuron -> total[neuron] > 0 ? Math.clamp(explainable[neuron] / total[neuron], 0, 1) : Double.NaN);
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
