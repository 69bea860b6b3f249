package io.entrain.training.metrics;

import java.util.Arrays;

/**
 * Noise correlations in the test trials of one task: the correlation of the numbers of spikes of two neurons over the trials, averaged over
 * pairs. Neurons whose number of spikes never varies are left out.
 *
 * @param within mean over the pairs with the same plastic inputs; NaN if there are none
 * @param across mean over all other pairs; NaN if there are none
 */
public record CountCorrelations(double within, double across) {
  /**
   * Computes the means without going through all pairs: over the neurons of a set, the products of all pairs follow from the square of the
   * sum.
   *
   * @param counts number of spikes, [trial][neuron]; at least two trials
   * @param groups group of each neuron, from 0; neurons with -1 are left out
   */
  public static CountCorrelations of(int[][] counts, int[] groups) {
    int groupCount = Arrays.stream(groups).max().orElse(-1) + 1;
    double[][] sums = new double[counts.length][groupCount];
    int[] members = new int[groupCount];
    for (int neuron = 0; neuron < groups.length; neuron++) {
      if (groups[neuron] >= 0 && addNormalised(counts, neuron, sums, groups[neuron])) {
        members[groups[neuron]]++;
      }
    }
    Pairs within = new Pairs();
    for (int group = 0; group < groupCount; group++) {
      int of = group;
      within.add(Arrays.stream(sums).mapToDouble(trial -> trial[of]).toArray(), members[group]);
    }
    Pairs all = new Pairs();
    all.add(Arrays.stream(sums).mapToDouble(trial -> Arrays.stream(trial).sum()).toArray(), Arrays.stream(members).sum());
    return new CountCorrelations(mean(within.sum, within.count), mean(all.sum - within.sum, all.count - within.count));
  }

  private static double mean(double sum, double count) {
    return count == 0 ? Double.NaN : sum / count;
  }

  /** Adds the counts of a neuron, with mean 0 and square sum 1, to the sums of its group; returns false if they do not vary. */
  private static boolean addNormalised(int[][] counts, int neuron, double[][] sums, int group) {
    double mean = Arrays.stream(counts).mapToInt(trial -> trial[neuron]).average().orElse(0);
    double squares = Arrays.stream(counts).mapToDouble(trial -> (trial[neuron] - mean) * (trial[neuron] - mean)).sum();
    if (squares == 0) {
      return false;
    }
    for (int trial = 0; trial < counts.length; trial++) {
      sums[trial][group] += (counts[trial][neuron] - mean) / Math.sqrt(squares);
    }
    return true;
  }

  /** Sum of the correlations of pairs of neurons, and number of these pairs. */
  private static final class Pairs {
    private double sum;
    private double count;

    /** Adds all pairs of a set of neurons. {@code sums}: sum of their normalised counts in each trial. */
    void add(double[] sums, int neurons) {
      sum += (Arrays.stream(sums).map(value -> value * value).sum() - neurons) / 2;
      count += neurons * (neurons - 1.0) / 2;
    }
  }
}
