package io.entrain.recordings.conversion;

import io.entrain.attributes.Indices;
import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Finds the trials whose activity stops so long before the end of the window that they seem to be shorter. Such a silence is longer than
 * any within a trial, which rules out bursts, and lies where the other trials of the task fire, which rules out brief responses.
 *
 * <p>If the n spikes of a trial come from a Poisson process, they all avoid a share g of its expected spikes with the probability
 * (1 - g)^n. The negative logarithm is the <i>surprise</i>. For a short silence, it is the number of missing spikes.
 */
final class EndSilence {
  /** The surprise of all silences together, below which they change little. The rate at the end is taken from as many spikes. */
  private static final double MIN_SURPRISE = 50;

  /** Together, the silences must exceed the longest one that is known to be real by so many times its length. */
  private static final int MIN_EXCESS = 2;

  /** Once trials are known to differ in length, this surprise shows that one is shorter. */
  private static final double SHORTER = 3;

  private final double[][] counts;
  private final int[] tasks;
  private final int[] recorded;
  private final int rows;

  /** The last row of each trial that has a spike; -1 if none has. */
  private final int[] last;

  /** The spikes that a trial of each task is expected to have in each row. */
  private final double[][] expected;

  /**
   * @param counts spikes of all units, {@code [trial][row]}; NaN where none was observed
   * @param tasks task of each trial, from 0
   * @param recorded number of rows of each trial that are known to be recorded, so that silence in them is real
   */
  EndSilence(double[][] counts, int[] tasks, int[] recorded) {
    this.counts = counts;
    this.tasks = tasks;
    this.recorded = recorded;
    rows = counts[0].length;
    last = Arrays.stream(counts).mapToInt(own -> IntStream.range(0, rows).filter(row -> own[row] > 0).max().orElse(-1)).toArray();
    expected = new double[Arrays.stream(tasks).max().orElseThrow() + 1][];
    Arrays.setAll(expected, task -> expected(Indices.where(tasks.length, trial -> tasks[trial] == task)));
  }

  /** The mean of the trials that fire after a row. Where none does, it is the rate of the last spikes. */
  private double[] expected(int[] trials) {
    double[] spikes = new double[rows];
    int[] active = new int[rows];
    for (int trial : trials) {
      for (int row = 0; row < last[trial]; row++) {
        if (!Double.isNaN(counts[trial][row])) {
          spikes[row] += counts[trial][row];
          active[row]++;
        }
      }
    }
    double lateSpikes = 0;
    double lateRows = 0;
    for (int row = rows - 1; row >= 0 && lateSpikes < MIN_SURPRISE; row--) {
      lateSpikes += spikes[row];
      lateRows += active[row];
    }
    double late = lateSpikes / Math.max(1, lateRows);
    Arrays.setAll(spikes, row -> active[row] > 0 ? spikes[row] / active[row] : late);
    return spikes;
  }

  /**
   * The number of rows of each trial that were recorded, if the silences are gaps; all rows if chance explains them.
   *
   * @param common whether all trials may be shorter than the window
   * @param minRows shorter silences are ignored
   */
  int[] recordedRows(boolean common, int minRows) {
    int[] trials = Indices.where(counts.length, trial -> last[trial] >= 0);
    int longest = Arrays.stream(trials).map(trial -> longestRun(row -> counts[trial][row] == 0, Math.max(last[trial], recorded[trial])))
        .max().orElse(0);
    int end = Arrays.stream(last).max().orElseThrow() + 1;
    int longestInAll = longestRun(row -> Arrays.stream(trials).allMatch(trial -> counts[trial][row] == 0), end);
    boolean allEnd = common && rows - end > Math.max(longestInAll, minRows);
    int limit = common ? rows : end;
    double byChance = StrictMath.log(Math.max(1, trials.length)) + 2;
    double surprise = 0;
    long excess = 0;
    for (int trial : trials) {
      int from = Math.max(last[trial] + 1, recorded[trial]);
      if (silentRows(trial, from, limit) > Math.max(longest, minRows) && surprise(trial, from, limit) >= byChance) {
        surprise += surprise(trial, from, limit);
        excess += silentRows(trial, from, limit) - longest;
      } else if (allEnd) {
        surprise += surprise(trial, Math.max(from, end), limit);
        excess += silentRows(trial, Math.max(from, end), limit);
      }
    }
    int[] found = new int[counts.length];
    Arrays.fill(found, rows);
    if (surprise >= MIN_SURPRISE && excess >= (long) MIN_EXCESS * longest) {
      for (int trial : trials) {
        // The row of the last spike is left out, too. The rows that remain are then chosen without regard to their own spikes.
        boolean shorter = surprise(trial, Math.max(last[trial] + 1, recorded[trial]), allEnd ? end : limit) >= SHORTER;
        found[trial] = Math.max(recorded[trial], shorter ? last[trial] : allEnd ? end : rows);
      }
    }
    return found;
  }

  /** The most consecutive silent rows before {@code end}, apart from those at the beginning. */
  private static int longestRun(IntPredicate silent, int end) {
    int first = IntStream.range(0, end).filter(silent.negate()).findFirst().orElse(end);
    int[] run = SingleTrials.longestRun(end, row -> row > first && silent.test(row));
    return run[1] - run[0];
  }

  private int silentRows(int trial, int from, int to) {
    return (int) IntStream.range(from, to).filter(row -> counts[trial][row] == 0).count();
  }

  /** The surprise that a trial has no spike in some rows at its end. */
  private double surprise(int trial, int from, int to) {
    double spikes = 0;
    double before = 0;
    double after = 0;
    for (int row = 0; row < to; row++) {
      if (!Double.isNaN(counts[trial][row])) {
        spikes += counts[trial][row];
        before += row < from ? expected[tasks[trial]][row] : 0;
        after += row < from ? 0 : expected[tasks[trial]][row];
      }
    }
    return before > 0 ? spikes * StrictMath.log1p(after / before) : 0;
  }
}
