package io.entrain.recordings.conversion;

import io.entrain.engine.parallel.Parallel;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.recordings.ConvertedRecording.Timing;
import io.entrain.recordings.conversion.ConversionSettings.Window;
import java.util.Arrays;
import java.util.BitSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The activity of one unit, summed over the trials of each task and fold, with more bins at both ends of the window, for smoothing. */
final class UnitRates {
  /** Binned activity has the units as its last axis, so this number of them are counted in one trial before the next. */
  private static final int BLOCK_UNITS = 32;

  private final TrialPlan plan;
  private final Timing timing;
  private final int reach;
  private Sums all;
  /** The same without the bins that belong to another fold. */
  private Sums apart;
  /** The spikes in the windows of all trials, and the number of bins in them that have data. */
  private double spikes;
  private long binsWithData;

  /** The spikes in each bin, {@code [task][fold][bin]}, and the number of trials that have data there. */
  private record Sums(float[][][] spikes, int[][][] trials) {
    Sums(TrialPlan plan, int bins) {
      this(new float[plan.keys().size()][plan.folds()][bins], new int[plan.keys().size()][plan.folds()][bins]);
    }

    /** Adds the bins {@code from .. to-1} of a trial. Its bins without data are NaN. */
    void add(int task, int fold, double[] counts, int from, int to) {
      float[] ownSpikes = spikes[task][fold];
      int[] ownTrials = trials[task][fold];
      for (int bin = from; bin < to; bin++) {
        if (!Double.isNaN(counts[bin])) {
          ownSpikes[bin] += (float) counts[bin];
          ownTrials[bin]++;
        }
      }
    }

    double meanHz(int task, int[] folds, int bin, double binWidthS) {
      double sum = 0;
      int count = 0;
      for (int fold : folds) {
        sum += spikes[task][fold][bin];
        count += trials[task][fold][bin];
      }
      return sum / (count * binWidthS);
    }

    /** Takes the sums of some bins from others. */
    void copy(Sums source, int from, int bins) {
      for (int task = 0; task < spikes.length; task++) {
        for (int fold = 0; fold < spikes[task].length; fold++) {
          System.arraycopy(source.spikes[task][fold], from, spikes[task][fold], from, bins);
          System.arraycopy(source.trials[task][fold], from, trials[task][fold], from, bins);
        }
      }
    }

    /** The same sums with those arrays of others that are equal. This saves memory, because most units have the same trials. */
    Sums sharing(Sums other) {
      return new Sums(
          Arrays.deepEquals(spikes, other.spikes) ? other.spikes : spikes, Arrays.deepEquals(trials, other.trials) ? other.trials : trials);
    }
  }

  private UnitRates(TrialPlan plan, int reach) {
    this.plan = plan;
    this.reach = reach;
    timing = plan.times().timing();
    all = new Sums(plan, timing.rows() + 2 * reach);
    apart = new Sums(plan, timing.rows() + 2 * reach);
  }

  /**
   * Counts the spikes of all units.
   *
   * @param reach the number of bins that smoothing needs at each end
   */
  static UnitRates[] count(Observation observation, TrialPlan plan, int reach, ProgressListener progress) {
    Timing timing = plan.times().timing();
    int[] trials = plan.used();
    Window[] ownTimes = plan.windows().untilOtherFolds(trials, plan.fold());
    int[] ownBefore = Arrays.stream(trials).map(trial -> binsUntil(reach, bin -> timing.timeS(-bin) < ownTimes[trial].fromS())).toArray();
    int[] ownAfter =
        Arrays.stream(trials).map(trial -> binsUntil(reach, bin -> timing.timeS(timing.rows() + bin) > ownTimes[trial].toS())).toArray();
    UnitRates[] rates = new UnitRates[plan.times().recording().units().rows()];
    AtomicInteger counted = new AtomicInteger();
    Parallel.forEach(Math.ceilDiv(rates.length, BLOCK_UNITS), block -> {
      int first = block * BLOCK_UNITS;
      int end = Math.min(rates.length, first + BLOCK_UNITS);
      double[] counts = new double[timing.rows() + 2 * reach];
      for (int unit = first; unit < end; unit++) {
        rates[unit] = new UnitRates(plan, reach);
      }
      for (int i = 0; i < trials.length; i++) {
        for (int unit = first; unit < end; unit++) {
          observation.count(trials[i], unit, -reach, counts);
          rates[unit].add(trials[i], counts, ownBefore[i], ownAfter[i]);
        }
      }
      for (int unit = first; unit < end; unit++) {
        rates[unit].complete(unit == first ? null : rates[unit - 1]);
      }
      synchronized (counted) {
        progress.advanced("converting", counted.addAndGet(end - first), rates.length);
      }
    });
    return rates;
  }

  /** The number of bins beside the window, up to {@code reach}, before the first one of another fold. The test counts them from 1. */
  private static int binsUntil(int reach, IntPredicate ofOtherFold) {
    return IntStream.rangeClosed(1, reach).filter(ofOtherFold).findFirst().orElse(reach + 1) - 1;
  }

  /** Adds a trial. {@code ownBefore} and {@code ownAfter}: how many bins beside its window belong to no other fold. */
  private void add(int trial, double[] counts, int ownBefore, int ownAfter) {
    int task = plan.task()[trial];
    int fold = plan.fold()[trial];
    int end = counts.length - reach;
    all.add(task, fold, counts, 0, counts.length);
    apart.add(task, fold, counts, reach - ownBefore, reach);
    apart.add(task, fold, counts, end, end + ownAfter);
    for (int bin = reach; bin < end; bin++) {
      if (!Double.isNaN(counts[bin])) {
        spikes += counts[bin];
        binsWithData++;
      }
    }
  }

  /** Ends the counting. {@code previous}: another unit, with which this one may share arrays. */
  private void complete(@Nullable UnitRates previous) {
    apart.copy(all, reach, timing.rows());
    all = previous == null ? all : all.sharing(previous.all);
    apart = apart.sharing(all).sharing(previous == null ? all : previous.apart);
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

  /**
   * The mean rate of a task in each bin of some folds, Hz, times a factor; NaN where they have no trials. Bins of the other folds do not
   * count. {@code before} and {@code after}: how many bins beside the window have data.
   */
  double[] ratesHz(int task, int[] folds, int before, int after, double factor) {
    Sums sums = folds.length == plan.folds() ? all : apart;
    double[] meanHz = new double[timing.rows() + 2 * reach];
    Arrays.fill(meanHz, Double.NaN);
    for (int bin = reach - before; bin < reach + timing.rows() + after; bin++) {
      meanHz[bin] = sums.meanHz(task, folds, bin, timing.binWidthS()) * factor;
    }
    return meanHz;
  }
}
