package io.entrain.perturbation;

import io.entrain.perturbation.TimeBins.Period;
import java.util.Map;
import java.util.Objects;

/**
 * What the neurons of a network did in a trial.
 *
 * @param counts number of spikes, [bin][neuron]
 * @param correlations for each period, correlation of the current of each neuron with its target; NaN if it is not defined
 */
record TrialResponse(short[][] counts, Map<Period, double[]> correlations) {
  double correlation(Period period, int neuron) {
    return Objects.requireNonNull(correlations.get(period))[neuron];
  }

  /** Number of spikes of each neuron in the bins from {@code from} to {@code to - 1}. */
  int[] spikes(int from, int to) {
    int[] spikes = new int[counts[0].length];
    for (int bin = from; bin < to; bin++) {
      for (int neuron = 0; neuron < spikes.length; neuron++) {
        spikes[neuron] += counts[bin][neuron];
      }
    }
    return spikes;
  }

  /** Number of spikes of some neurons together in the same bins. */
  long total(int[] neurons, int from, int to) {
    long total = 0;
    for (int bin = from; bin < to; bin++) {
      for (int neuron : neurons) {
        total += counts[bin][neuron];
      }
    }
    return total;
  }

  /** Number of spikes of all neurons. */
  long total() {
    long total = 0;
    for (short[] bin : counts) {
      for (short spikes : bin) {
        total += spikes;
      }
    }
    return total;
  }
}
