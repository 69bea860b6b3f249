package io.entrain.recordings.conversion;

import io.entrain.recordings.ConvertedRecording.Timing;
import io.entrain.recordings.conversion.ConversionSettings.Window;
import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** The activity of one unit, summed over the trials of each task and fold, with more bins at both ends of the window, for smoothing. */
final class UnitRates {
  private final TrialPlan plan;
  private final Timing timing;
  private final int reach;
  private final Sums all;

  /** The same without the bins that belong to another fold. */
  private final Sums apart;

  /** The spikes in the windows of all trials, and the number of bins in them that have data. */
  private double spikes;
  private long binsWithData;

  /** The spikes in each bin, {@code [task][fold][bin]}, and the number of trials that have data there. */
  private record Sums(float[][][] spikes, int[][][] trials) {
    Sums(TrialPlan plan, int bins) {
      this(new float[plan.keys().size()][plan.folds()][bins], new int[plan.keys().size()][plan.folds()][bins]);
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
    Sums sharing(Sums other) {
      return new Sums(
          Arrays.deepEquals(spikes, other.spikes) ? other.spikes : spikes, Arrays.deepEquals(trials, other.trials) ? other.trials : trials);
    }
  }

  /**
   * Counts the spikes.
   *
   * @param reach the number of bins that smoothing needs at each end
   * @param ownTimes for each trial, the time around its event that has no window of another fold
   * @param previous another unit, with which this one may share arrays
   */
  UnitRates(int unit, Observation observation, TrialPlan plan, int reach, Window[] ownTimes, @Nullable UnitRates previous) {
    this.plan = plan;
    this.reach = reach;
    timing = plan.times().timing();
    double[] counts = new double[timing.rows() + 2 * reach];
    Sums withOthers = new Sums(plan, counts.length);
    Sums withoutOthers = new Sums(plan, counts.length);
    for (int trial : plan.used()) {
      observation.count(trial, unit, -reach, counts);
      withOthers.add(plan.task()[trial], plan.fold()[trial], counts);
      for (int bin = 1; bin <= reach; bin++) {
        if (timing.timeS(-bin) < ownTimes[trial].fromS()) {
          counts[reach - bin] = Double.NaN;
        }
        if (timing.timeS(timing.rows() + bin) > ownTimes[trial].toS()) {
          counts[reach + timing.rows() + bin - 1] = Double.NaN;
        }
      }
      withoutOthers.add(plan.task()[trial], plan.fold()[trial], counts);
      for (int bin = reach; bin < reach + timing.rows(); bin++) {
        if (!Double.isNaN(counts[bin])) {
          spikes += counts[bin];
          binsWithData++;
        }
      }
    }
    all = previous == null ? withOthers : withOthers.sharing(previous.all);
    apart = withoutOthers.sharing(all).sharing(previous == null ? all : previous.apart);
  }

  /** The mean rate in the windows of all trials, Hz. */
  double meanHz() {
    return spikes / (binsWithData * timing.binWidthS());
  }

  /** The share of the windows of all trials for which there is data. */
  double observed() {
    return (double) binsWithData / ((long) plan.used().length * timing.rows());
  }

  /** The rows that have data in each fold of each task, unless the fold has no trials of that task. */
  BitSet completeRows(int[][] sizes) {
    BitSet rows = new BitSet();
    rows.set(0, timing.rows());
    for (int fold = 0; fold < sizes.length; fold++) {
      for (int task = 0; task < sizes[fold].length; task++) {
        for (int row = 0; row < timing.rows(); row++) {
          if (sizes[fold][task] > 0 && all.trials[task][fold][reach + row] == 0) {
            rows.clear(row);
          }
        }
      }
    }
    return rows;
  }

  /** The mean rate of a task in each bin of some folds, Hz; NaN where they have no trials. Bins of the other folds do not count. */
  double[] ratesHz(int task, int[] folds) {
    Sums sums = folds.length == plan.folds() ? all : apart;
    double[] meanHz = new double[timing.rows() + 2 * reach];
    for (int bin = 0; bin < meanHz.length; bin++) {
      double sum = 0;
      int trials = 0;
      for (int fold : folds) {
        sum += sums.spikes[task][fold][bin];
        trials += sums.trials[task][fold][bin];
      }
      meanHz[bin] = sum / (trials * timing.binWidthS());
    }
    return meanHz;
  }
}
