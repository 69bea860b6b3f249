package io.entrain.perturbation;

import io.entrain.engine.linalg.Vectors;
import io.entrain.perturbation.TrialPairs.Pair;
import java.util.List;

/**
 * By how many spikes the trials of some pairs differ in a period, for each neuron.
 *
 * @param alone the spikes in the trials without the perturbation
 * @param sums the differences, summed over the pairs
 * @param squares the sums of their squares
 * @param seconds the duration of the period
 */
record CountDifferences(int pairs, long[] alone, long[] sums, long[] squares, double seconds) {
  /** The differences in the bins from {@code from} to {@code to - 1}. */
  static CountDifferences of(List<Pair> pairs, int neurons, TimeBins bins, int from, int to) {
    long[] undisturbed = new long[neurons];
    long[] sums = new long[neurons];
    long[] squares = new long[neurons];
    for (Pair pair : pairs) {
      int[] changed = pair.changed().spikes(from, to);
      int[] alone = pair.alone().spikes(from, to);
      for (int neuron = 0; neuron < neurons; neuron++) {
        long difference = (long) changed[neuron] - alone[neuron];
        undisturbed[neuron] += alone[neuron];
        sums[neuron] += difference;
        squares[neuron] += difference * difference;
      }
    }
    return new CountDifferences(pairs.size(), undisturbed, sums, squares, bins.seconds(from, to));
  }

  /** The rate of a neuron in the trials without the perturbation. */
  double rateHz(int neuron) {
    return alone[neuron] / seconds / pairs;
  }

  RateChange rateChange() {
    return new RateChange(Vectors.of(sums.length, neuron -> sums[neuron] / seconds / pairs), Vectors.of(sums.length, this::errorHz));
  }

  /**
   * The two-sided p-value of a neuron in the pairs of all tasks together. Without an effect, each difference is as likely to have the other
   * sign, so their sum has the variance {@code squares}. Unlike the standard error, this is not small if few pairs differ, and by the same
   * number of spikes. For differences of one spike, it is McNemar's test with a continuity correction.
   */
  static double pValue(List<CountDifferences> tasks, int neuron) {
    long sum = 0;
    long squares = 0;
    for (CountDifferences task : tasks) {
      sum += task.sums[neuron];
      squares += task.squares[neuron];
    }
    return Math.abs(sum) <= 1 ? 1 : Significance.ofScore((Math.abs(sum) - 1) / Math.sqrt((double) squares));
  }

  private double errorHz(int neuron) {
    double scatter = squares[neuron] - (double) sums[neuron] * sums[neuron] / pairs;
    return pairs < 2 ? Double.NaN : Math.sqrt(scatter / (pairs - 1) / pairs) / seconds;
  }
}
