package io.entrain.perturbation;

import io.entrain.engine.linalg.Vectors;
import io.entrain.perturbation.TrialPairs.Pair;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The spikes of a group of neurons together, in the pairs of trials of a task. Counts are {@code [pair][bin]}. The standard errors of all
 * rates are those over the pairs.
 *
 * @param neurons the number of neurons in the group
 * @param alone the counts without the perturbation
 * @param changed those with it
 */
public record GroupCounts(TimeBins bins, int neurons, double[][] alone, double[][] changed) {
  static GroupCounts of(TimeBins bins, List<Pair> pairs, int[] neurons) {
    return new GroupCounts(
        bins, neurons.length, pairs.stream().map(pair -> pair.alone().totals(neurons)).toArray(double[][]::new),
        pairs.stream().map(pair -> pair.changed().totals(neurons)).toArray(double[][]::new));
  }

  /** The counts together with those of other neurons in the same trials. */
  GroupCounts plus(GroupCounts other) {
    return new GroupCounts(bins, neurons + other.neurons, add(alone, other.alone, 1), add(changed, other.changed, 1));
  }

  private static double[][] add(double[][] counts, double[][] other, int sign) {
    double[][] sums = new double[counts.length][];
    for (int pair = 0; pair < sums.length; pair++) {
      sums[pair] = counts[pair].clone();
      Vectors.addScaled(sums[pair], other[pair], sign);
    }
    return sums;
  }

  /** The mean rate in each bin without the perturbation. */
  public List<Estimate> aloneHz() {
    return courseHz(alone);
  }

  /** The same with the perturbation. */
  public List<Estimate> changedHz() {
    return courseHz(changed);
  }

  /** The difference between both. */
  public List<Estimate> changeHz() {
    return courseHz(add(changed, alone, -1));
  }

  /** The mean rate without the perturbation in the bins from {@code from} to {@code to - 1}. */
  Estimate aloneHz(int from, int to) {
    return rateHz(alone, from, to);
  }

  /** Its change in the same bins. */
  Estimate changeHz(int from, int to) {
    return rateHz(add(changed, alone, -1), from, to);
  }

  private List<Estimate> courseHz(double[][] counts) {
    return IntStream.range(0, bins.count()).mapToObj(bin -> rateHz(counts, bin, bin + 1)).toList();
  }

  private Estimate rateHz(double[][] counts, int from, int to) {
    double[] ratesHz = new double[counts.length];
    for (int pair = 0; pair < counts.length; pair++) {
      double spikes = 0;
      for (int bin = from; bin < to; bin++) {
        spikes += counts[pair][bin];
      }
      ratesHz[pair] = spikes / bins.seconds(from, to) / neurons;
    }
    return Estimate.of(ratesHz);
  }
}
