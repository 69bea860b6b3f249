package io.entrain.conversion;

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
 * Finds consecutive trials without a spike that chance does not explain. The chance of silence is estimated for each condition from the
 * other trials, so that a unit which bursts, or fires in some conditions only, is not taken for lost.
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

  private final double[] counts;
  private final int[] tasks;
  private final boolean pooled;
  private final List<Run> runs = new ArrayList<>();

  /** The trials {@code from} to {@code to - 1}. */
  record Run(int from, int to) {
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
        search.runs.add(new Run(from, to));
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
        found.add(run);
      } else if (++failed == MAX_FAILED_TESTS) {
        break;
      }
    }
    return found;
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
