package io.entrain.conversion;

import java.util.Arrays;
import java.util.function.IntPredicate;

/**
 * The activity of one unit, summed over the trials of each task and fold.
 *
 * @param spikes the spikes in each bin, {@code [task][fold][bin]}
 * @param trials the number of trials that have data in each bin
 */
record FoldSums(float[][][] spikes, int[][][] trials) {
  static FoldSums empty(int tasks, int folds, int bins) {
    return new FoldSums(new float[tasks][folds][bins], new int[tasks][folds][bins]);
  }

  /** Adds a trial. Its bins without data are NaN. */
  void add(int task, int fold, double[] counts) {
    for (int bin = 0; bin < counts.length; bin++) {
      if (!Double.isNaN(counts[bin])) {
        spikes[task][fold][bin] += (float) counts[bin];
        trials[task][fold][bin]++;
      }
    }
  }

  /** The same sums with those arrays of others that are equal. This saves memory, because most units have the same trials. */
  FoldSums sharing(FoldSums other) {
    return new FoldSums(
        Arrays.deepEquals(spikes, other.spikes) ? other.spikes : spikes, Arrays.deepEquals(trials, other.trials) ? other.trials : trials);
  }

  /** The mean rate in each bin of some folds, Hz; NaN where they have no trials of the task. */
  double[] meanHz(int task, IntPredicate folds, double binWidthS) {
    double[] mean = new double[spikes[task][0].length];
    for (int bin = 0; bin < mean.length; bin++) {
      double sum = 0;
      int count = 0;
      for (int fold = 0; fold < spikes[task].length; fold++) {
        if (folds.test(fold)) {
          sum += spikes[task][fold][bin];
          count += trials[task][fold][bin];
        }
      }
      mean[bin] = sum / (count * binWidthS);
    }
    return mean;
  }
}
