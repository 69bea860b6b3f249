package io.entrain.recordings.conversion;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds consecutive trials without a spike that chance does not explain, and says whether they are gaps beyond doubt. The chance of silence
 * is estimated for each condition from the other trials, so that a unit which bursts, or fires in some conditions only, is not taken for
 * lost.
 */
final class SilentRuns {
  /** A silence in which fewer spikes would be expected changes little. */
  private static final double MIN_MISSING_SPIKES = 50;
  private static final double MAX_LOG_PROBABILITY = StrictMath.log(1e-6);
  /** With fewer spikes in a trial, a slow change of the rate is enough to explain a long silence. */
  private static final double MIN_SPIKES_PER_TRIAL = 1;
  /** A condition with fewer other trials says nothing. */
  private static final int MIN_OTHER_TRIALS = 3;
  /** Runs are tested from the longest one, until so many were chance. */
  private static final int MAX_FAILED_TESTS = 5;

  /** Shorter silences of several units, and of a single one, may well be failures or the effect of a stimulus. */
  private static final int MIN_POOLED_TRIALS = 3;
  private static final int MIN_TRIALS = 5;
  /** Silence recurs if this many other runs are at least a third as long. */
  private static final int RECURRENCES = 2;

  private final double[] counts;
  private final int[] tasks;
  private final boolean pooled;
  private final List<Run> runs = new ArrayList<>();

  /** The trials {@code from} to {@code to - 1}. {@code certain}: whether they are so many, and so unique, that they must be a gap. */
  record Run(int from, int to, boolean certain) {
    int length() {
      return to - from;
    }
  }

  private SilentRuns(double[] counts, int[] tasks, boolean pooled) {
    this.counts = counts;
    this.tasks = tasks;
    this.pooled = pooled;
  }

  /**
   * Finds the runs.
   *
   * @param counts number of spikes in each trial, in order of time
   * @param tasks task of each trial
   * @param pooled whether the counts are those of several units, which are not all silent by chance as a single one can be
   * @param firedBefore whether there was a spike between a trial and the one before it
   */
  static List<Run> find(double[] counts, int[] tasks, boolean pooled, IntPredicate firedBefore) {
    SilentRuns search = new SilentRuns(counts, tasks, pooled);
    int from = 0;
    while (from < counts.length) {
      int to = from + 1;
      if (counts[from] == 0) {
        while (to < counts.length && counts[to] == 0 && !firedBefore.test(to)) {
          to++;
        }
        search.runs.add(new Run(from, to, false));
      }
      from = to;
    }
    return search.significant();
  }

  private List<Run> significant() {
    List<Run> found = new ArrayList<>();
    int failed = 0;
    for (Run run : runs.stream().sorted(Comparator.comparingInt(each -> -each.length())).toList()) {
      if (isSignificant(run)) {
        found.add(new Run(run.from, run.to, isCertain(run)));
      } else if (++failed == MAX_FAILED_TESTS) {
        break;
      }
    }
    return found;
  }

  /** Silence that recurs is data. Runs at the ends do not count, because a unit may be found late and lost early. */
  private boolean isCertain(Run run) {
    List<Run> inner = runs.stream().filter(other -> !other.equals(run) && other.from > 0 && other.to < counts.length).toList();
    long recurrences = inner.stream().filter(other -> pooled || 3 * other.length() >= run.length()).count();
    double silent = inner.stream().mapToInt(Run::length).sum() / Math.max(1.0, counts.length - run.length());
    // Without the longest other run, which may be a second gap.
    double longest = inner.stream().mapToInt(Run::length).filter(length -> length >= MIN_TRIALS).max().orElse(0);
    double probability = recurrences < RECURRENCES ? silent - longest / Math.max(1.0, counts.length - run.length()) : 1;
    return run.length() >= (pooled ? MIN_POOLED_TRIALS : MIN_TRIALS)
        && run.length() * StrictMath.log(Math.max(0, probability)) < MAX_LOG_PROBABILITY;
  }

  private boolean isSignificant(Run run) {
    Map<Integer, List<Integer>> byTask = others(run).boxed().collect(Collectors.groupingBy(trial -> tasks[trial]));
    byTask.values().removeIf(trials -> trials.size() < MIN_OTHER_TRIALS);
    int[] others = others(run).filter(trial -> byTask.containsKey(tasks[trial])).toArray();
    Map<Integer, Double> means = new HashMap<>();
    byTask.forEach((task, trials) -> means.put(task, trials.stream().mapToDouble(trial -> counts[trial]).average().orElse(0)));
    double squares =
        Arrays.stream(others).mapToDouble(trial -> counts[trial] - means.getOrDefault(tasks[trial], 0.0)).map(d -> d * d).sum();
    double mean = Arrays.stream(others).mapToDouble(trial -> counts[trial]).average().orElse(0);
    if (mean == 0) {
      return false;
    }
    double fano = Math.max(1, squares / (others.length - byTask.size()) / mean);
    double least = pooled ? 0 : 0.5 / (others.length + 1);
    double silentInAll = least + (double) Arrays.stream(others).filter(trial -> counts[trial] == 0).count() / (others.length + 1);
    Map<Integer, Double> probabilities = new HashMap<>();
    byTask.forEach((task, trials) -> {
      double silent = (trials.stream().filter(trial -> counts[trial] == 0).count() + silentInAll) / (trials.size() + 1);
      probabilities.put(task, Math.max(Math.max(silent, least), StrictMath.exp(-means.getOrDefault(task, 0.0) / fano)));
    });
    double missing = IntStream.range(run.from, run.to).mapToDouble(trial -> means.getOrDefault(tasks[trial], 0.0)).sum();
    return missing >= Math.max(MIN_MISSING_SPIKES, MIN_SPIKES_PER_TRIAL * run.length()) && IntStream.range(run.from, run.to)
        .mapToDouble(trial -> StrictMath.log(probabilities.getOrDefault(tasks[trial], 1.0))).sum() < MAX_LOG_PROBABILITY;
  }

  /** The trials with which a run is compared: not those of runs of a similar length or at the ends, which may be gaps, too. */
  private IntStream others(Run run) {
    BitSet others = new BitSet();
    others.set(0, counts.length);
    runs.stream().filter(other -> 2 * other.length() >= run.length() || other.from == 0 || other.to == counts.length)
        .forEach(other -> others.clear(other.from, other.to));
    return others.stream();
  }
}
