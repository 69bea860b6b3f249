package io.entrain.recordings.conversion;

import io.entrain.config.ConfigException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;

/** Finds trials that are listed twice. A network would learn one copy and be scored on the other, and their noise would count as signal. */
public final class RepeatedTrials {
  /** Events that are closer than this are one event, perhaps rounded in two ways, s. */
  private static final double SAME_S = 0.004;

  /** Trials with fewer bins of activity can be equal by chance. */
  private static final int MIN_ACTIVE_BINS = 20;

  /** A task with fewer different trials has made-up rates without noise, whose trials are rightly equal. */
  private static final int MIN_DIFFERENT = 5;

  /** So many units usually tell all trials apart, which spares a pass over the others. */
  private static final int FIRST_UNITS = 32;

  private RepeatedTrials() {}

  /** @throws ConfigException if two trials have their event at the same time of one clock */
  static void requireOtherTimes(TrialTimes times) {
    int[] order = times.inOrder();
    for (int i = 1; i < order.length && times.haveOneAxis(); i++) {
      if (times.zeroS()[order[i]] - times.zeroS()[order[i - 1]] < SAME_S) {
        throw refusal(order[i - 1], order[i], times.event());
      }
    }
  }

  /** @throws ConfigException if trials that were cut out beforehand, and are divided into folds, have copies among them */
  static void requireOtherActivity(TrialPlan plan) {
    if (!plan.times().recording().hasOneClock() && plan.folds() > 1 && !differInFirstUnits(plan)) {
      int units = plan.times().recording().units().rows();
      withSameActivity(plan.used(), plan.task(), trial -> counts(plan.times(), trial, units)).ifPresent(pair -> {
        throw refusal(pair[0], pair[1], "activity");
      });
    }
  }

  private static boolean differInFirstUnits(TrialPlan plan) {
    int units = Math.min(FIRST_UNITS, plan.times().recording().units().rows());
    Set<String> checksums = new HashSet<>();
    return Arrays.stream(plan.used()).allMatch(trial -> checksums.add(checksum(counts(plan.times(), trial, units))));
  }

  private static String checksum(double[] values) {
    ActivityChecksum checksum = new ActivityChecksum();
    checksum.addCounts(values);
    return checksum.text();
  }

  private static ConfigException refusal(int first, int second, String what) {
    return new ConfigException(
        ("trials %d and %d have the same %s, so one trial is listed twice, and could be both learned and held out; list each trial "
            + "once, or leave the copies out with --keep-trials").formatted(first + 1, second + 1, what));
  }

  /** The counts of the first {@code units} units in a trial. */
  private static double[] counts(TrialTimes times, int trial, int units) {
    double[] ofUnit = new double[times.timing().rows()];
    double[] counts = new double[Math.multiplyExact(units, ofUnit.length)];
    for (int unit = 0; unit * ofUnit.length < counts.length; unit++) {
      Arrays.fill(ofUnit, 0);
      times.recording().count(trial, unit, times.fromS(trial), times.timing().binWidthS(), ofUnit);
      System.arraycopy(ofUnit, 0, counts, unit * ofUnit.length, ofUnit.length);
    }
    return counts;
  }

  /** Returns a trial and its copy. {@code activity}: numbers that are equal for copies, and positive where a unit was active. */
  public static Optional<int[]> withSameActivity(int[] trials, int[] task, IntFunction<double[]> activity) {
    Map<String, Integer> originals = new HashMap<>();
    Map<Integer, Set<String>> different = new HashMap<>();
    Map<Integer, int[]> copies = new TreeMap<>();
    for (int trial : trials) {
      double[] values = activity.apply(trial);
      if (Arrays.stream(values).filter(value -> value > 0).limit(MIN_ACTIVE_BINS).count() == MIN_ACTIVE_BINS) {
        String checksum = checksum(values);
        different.computeIfAbsent(task[trial], _ -> new HashSet<>()).add(checksum);
        Integer original = originals.putIfAbsent(checksum, trial);
        if (original != null) {
          copies.putIfAbsent(task[trial], new int[] {original, trial});
        }
      }
    }
    copies.keySet().removeIf(own -> different.getOrDefault(own, Set.of()).size() < MIN_DIFFERENT);
    return copies.values().stream().findFirst();
  }
}
