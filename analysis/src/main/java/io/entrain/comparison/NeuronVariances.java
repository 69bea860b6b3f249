package io.entrain.comparison;

import java.util.Arrays;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * The variance of the recorded response of each neuron, summed over the tasks with several trials, and what explains it. In the held-out
 * trials, if there are any.
 *
 * @param explainable variance without noise
 * @param byNetwork variance that the network explains
 * @param byMean variance that the mean of the fitted trials explains; NaN if none were held out
 */
public record NeuronVariances(double[] explainable, double[] byNetwork, double[] byMean) {
  static NeuronVariances of(Responses responses, Optional<? extends Baseline> mean) {
    BinnedSpikes recorded = responses.recorded();
    return new NeuronVariances(
        sums(responses, recorded::signalVariance), sums(responses, responses::explained),
        sums(responses, series -> mean.map(one -> recorded.explained(one, series)).orElse(Double.NaN)));
  }

  private static double[] sums(Responses responses, IntToDoubleFunction ofSeries) {
    double[] sums = new double[responses.neurons()];
    IntStream.range(0, responses.recorded().series()).filter(responses.recorded()::repeated)
        .forEach(series -> sums[series % sums.length] += ofSeries.applyAsDouble(series));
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

  /** How much more the mean of the fitted trials explains than the network, as a share of the explainable variance of all neurons. */
  public VarianceShare.Share missing() {
    double[] missing = new double[byMean.length];
    Arrays.setAll(missing, neuron -> byMean[neuron] - byNetwork[neuron]);
    return VarianceShare.Share.of(missing, explainable);
  }

  private double[] shares(double[] parts) {
    double[] shares = new double[parts.length];
    Arrays.setAll(shares, neuron -> explainable[neuron] > 0 ? parts[neuron] / explainable[neuron] : Double.NaN);
    return shares;
  }
}
