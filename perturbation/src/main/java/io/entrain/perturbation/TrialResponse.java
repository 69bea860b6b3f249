package io.entrain.perturbation;

import io.entrain.perturbation.TimeBins.Period;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * What the neurons of a network did in a trial.
 *
 * @param counts number of spikes, [bin][neuron]
 * @param correlations for each period, correlation of the current of each neuron with its target; NaN if it is not defined
 * @param total number of spikes of all neurons
 */
record TrialResponse(short[][] counts, Map<Period, double[]> correlations, long total) {
  TrialResponse(short[][] counts, Map<Period, double[]> correlations) {
    this(counts, correlations, sum(counts));
  }

  private static long sum(short[][] counts) {
    long total = 0;
    for (short[] bin : counts) {
      int spikes = 0;
      for (short count : bin) {
        spikes += count;
      }
      total += spikes;
    }
    return total;
  }

  double[] correlations(Period period) {
    return Objects.requireNonNull(correlations.get(period));
  }

  /** Number of spikes of each neuron in the bins from {@code from} to {@code to - 1}. */
  int[] spikes(int from, int to) {
    int[] spikes = new int[counts[0].length];
    for (int bin = from; bin < to; bin++) {
      short[] inBin = counts[bin];
      for (int neuron = 0; neuron < spikes.length; neuron++) {
        spikes[neuron] += inBin[neuron];
      }
    }
    return spikes;
  }

  /** Number of spikes of some neurons together in each bin. */
  double[] totals(int[] neurons) {
    double[] totals = new double[counts.length];
    for (int bin = 0; bin < totals.length; bin++) {
      short[] inBin = counts[bin];
      int spikes = 0;
      for (int neuron : neurons) {
        spikes += inBin[neuron];
      }
      totals[bin] = spikes;
    }
    return totals;
  }

  /** The mean rates in some trials, {@code [bin][neuron]}. */
  static double[][] ratesHz(TimeBins bins, List<TrialResponse> trials, int neurons) {
    double[][] ratesHz = new double[bins.count()][neurons];
    for (TrialResponse trial : trials) {
      for (int bin = 0; bin < ratesHz.length; bin++) {
        double hzPerSpike = 1 / bins.seconds(bin, bin + 1) / trials.size();
        for (int neuron = 0; neuron < neurons; neuron++) {
          ratesHz[bin][neuron] += hzPerSpike * trial.counts[bin][neuron];
        }
      }
    }
    return ratesHz;
  }
}
