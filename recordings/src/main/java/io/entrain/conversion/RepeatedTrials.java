package io.entrain.conversion;

import io.entrain.config.ConfigException;
import io.entrain.session.Recording;
import io.entrain.session.SpikeRecording;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Finds trials that are listed twice. A network would learn one copy and be scored on the other, and their noise would count as signal. */
final class RepeatedTrials {
  /** Events that are closer than this are one event, perhaps rounded in two ways, s. */
  private static final double SAME_S = 0.004;
  /** Trials with fewer bins of activity can be equal by chance. */
  private static final int MIN_ACTIVE_BINS = 20;
  /** A task with fewer different trials has made-up rates without noise, whose trials are rightly equal. */
  private static final int MIN_DIFFERENT = 5;

  private RepeatedTrials() {}

  /** Two trials, counted from 0. */
  record Pair(int first, int second) {}

  /** @throws ConfigException if two of these trials have their event at the same time of one clock */
  static void requireOtherTimes(Recording recording, double[] zeroS, int[] trials, String event) {
    if (recording.hasOneClock() || recording instanceof SpikeRecording) {
      refuse(atSameTime(zeroS, trials), event);
    }
  }

  /** @throws ConfigException if trials that were cut out beforehand, and are divided into folds, have copies among them */
  static void requireOtherActivity(Recording recording, TrialPlan plan, double binWidthS) {
    if (!recording.hasOneClock() && plan.folds() > 1) {
      refuse(withSameActivity(plan.choice().kept(), plan.task(), trial -> counts(recording, plan, binWidthS, trial)), "activity");
    }
  }

  private static void refuse(Optional<Pair> found, String what) {
    if (found.isPresent()) {
      throw new ConfigException(
          ("trials %d and %d have the same %s, so one trial is listed twice, and could be both learned and held out; list each trial "
              + "once, or leave the copies out with --keep-trials").formatted(found.get().first + 1, found.get().second + 1, what));
    }
  }

  private static double[] counts(Recording recording, TrialPlan plan, double binWidthS, int trial) {
    return IntStream.range(0, recording.units().rows()).mapToObj(unit -> {
      double[] bins = new double[plan.rows()];
      recording.count(trial, unit, plan.zeroS()[trial] + plan.window().fromS(), binWidthS, bins);
      return bins;
    }).flatMapToDouble(Arrays::stream).toArray();
  }

  private static Optional<Pair> atSameTime(double[] zeroS, int[] trials) {
    int[] order =
        Arrays.stream(trials).boxed().sorted(Comparator.comparingDouble(trial -> zeroS[trial])).mapToInt(Integer::intValue).toArray();
    return IntStream.range(1, order.length).filter(i -> zeroS[order[i]] - zeroS[order[i - 1]] < SAME_S)
        .mapToObj(i -> new Pair(order[i - 1], order[i])).findFirst();
  }

  /** {@code activity}: numbers that are equal for copies, and positive where a unit was active. */
  static Optional<Pair> withSameActivity(int[] trials, int[] task, IntFunction<double[]> activity) {
    Map<Long, Integer> originals = new HashMap<>();
    Map<Integer, Set<Long>> different = new HashMap<>();
    Map<Integer, Pair> copies = new HashMap<>();
    for (int trial : trials) {
      double[] values = activity.apply(trial);
      if (Arrays.stream(values).filter(value -> value > 0).count() >= MIN_ACTIVE_BINS) {
        long checksum = ActivityChecksum.of(values);
        different.computeIfAbsent(task[trial], _ -> new HashSet<>()).add(checksum);
        Integer original = originals.putIfAbsent(checksum, trial);
        if (original != null) {
          copies.putIfAbsent(task[trial], new Pair(original, trial));
        }
      }
    }
    return different.entrySet().stream().filter(each -> each.getValue().size() >= MIN_DIFFERENT)
        .flatMap(each -> Optional.ofNullable(copies.get(each.getKey())).stream()).findFirst();
  }
}
