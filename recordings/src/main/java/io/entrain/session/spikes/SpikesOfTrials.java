package io.entrain.session.spikes;

import io.entrain.attributes.AttributeTable;
import io.entrain.session.ObservedTimes;
import io.entrain.session.SpikeRecording;
import io.entrain.session.Trials;
import io.entrain.session.reading.ReadingLog;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.DoubleStream;

/**
 * Spikes that are listed by trial, with times on a clock that starts again in each trial. The recording gets one clock, on which the trials
 * follow each other with pauses.
 *
 * @param times time of each spike on the clock of its trial, s
 * @param unitOfSpike unit of each spike; -1: the spike is left out
 * @param trialOfSpike trial of each spike, counted from 0
 */
public record SpikesOfTrials(double[] times, int[] unitOfSpike, int[] trialOfSpike) {
  /** Fewer trials, or trials with fewer spikes on average, could follow each other by chance. */
  private static final int MIN_ORDERED = 4;

  /**
   * Creates a recording.
   *
   * @param trials what the file says about the trials, one row for each
   * @param own whether the times in {@code trials} are on the clocks of the trials, too; otherwise they are on the clock of the session,
   *     and the clock of each trial shows 0 at its {@code start_time}
   */
  public SpikeRecording recording(AttributeTable units, Trials trials, boolean own, ReadingLog log) {
    double[] starts = trials.event(Trials.START);
    double[] stops = trials.event(Trials.STOP);
    if (!own && (isSession(starts, stops) || !trials.table().has(Trials.START) && isOrderedBeyondChance())) {
      return SpikesOfUnits.group(times, unitOfSpike, units, trials, log);
    }
    double[] lengths = new double[trials.count()];
    Arrays.setAll(lengths, trial -> own ? stops[trial] : stops[trial] - starts[trial]);
    double known = Arrays.stream(lengths).filter(Double::isFinite).max().orElse(0);
    double begin = Math.min(own ? Arrays.stream(starts).min().orElse(0) : 0, finite().min().orElse(0));
    double end = Math.max(known, finite().max().orElse(0));
    double margin = known > 0 ? 0 : end - begin;
    double pause = Math.ceil(3 * (end - begin)) + 1;
    double[] clocks = new double[trials.count()];
    Arrays.setAll(clocks, trial -> trial * pause + Math.ceil(margin - begin));
    double[] shifted = new double[times.length];
    Arrays.setAll(shifted, spike -> times[spike] + clocks[trialOfSpike[spike]]);
    double[][] observed = new double[trials.count()][];
    Arrays.setAll(observed, trial -> new double[] {clocks[trial] + begin - margin, clocks[trial] + end + margin});
    ObservedTimes ofUnits = ObservedTimes.ofAll(units.rows(), observed);
    if (own) {
      Trials each = new Trials(trials.table(), trials.secondsPerUnit(), clocks);
      return SpikesOfUnits.group(shifted, unitOfSpike, units, each, log).observedOnly(ofUnits);
    }
    AttributeTable range = AttributeTable.ofRows(trials.count()).with(Trials.START, new double[trials.count()])
        .with(Trials.STOP, Arrays.stream(clocks).map(_ -> end).toArray());
    log.note("spikes are listed by trial; each trial has its own clock, which shows 0 at its start_time");
    return SpikesOfUnits.group(shifted, unitOfSpike, units, new Trials(range, 1, clocks), log)
        .observedOnly(ofUnits).with(trials);
  }

  /** Whether the times are on the clock of the session, because the spikes of later trials come shortly after their beginnings. */
  private boolean isSession(double[] starts, double[] stops) {
    double spanS = Arrays.stream(starts).max().orElse(0) - Arrays.stream(starts).min().orElse(0);
    double spacingS = starts.length > 1 ? spanS / (starts.length - 1) : Double.POSITIVE_INFINITY;
    int later = 0;
    int after = 0;
    for (int spike = 0; spike < times.length; spike++) {
      double start = starts[trialOfSpike[spike]];
      later += start > 0 ? 1 : 0;
      double lengthS = stops[trialOfSpike[spike]] - start;
      after += start > 0 && times[spike] >= start && times[spike] < start + 2 * (lengthS > spacingS ? lengthS : spacingS) ? 1 : 0;
    }
    return 2 * after > later;
  }

  /** Whether the spikes of each trial come after those of the trial before, so that all have the same clock. */
  public boolean followEachOther() {
    Map<Integer, double[]> ranges = new TreeMap<>();
    for (int spike = 0; spike < times.length; spike++) {
      double[] range = ranges.computeIfAbsent(trialOfSpike[spike], _ -> new double[] {Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY});
      range[0] = Math.min(range[0], times[spike]);
      range[1] = Math.max(range[1], times[spike]);
    }
    double last = Double.NEGATIVE_INFINITY;
    for (double[] range : ranges.values()) {
      if (range[0] < last) {
        return false;
      }
      last = range[1];
    }
    return true;
  }

  private boolean isOrderedBeyondChance() {
    long active = Arrays.stream(trialOfSpike).distinct().count();
    return active >= MIN_ORDERED && times.length >= MIN_ORDERED * active && followEachOther();
  }

  private DoubleStream finite() {
    return Arrays.stream(times).filter(Double::isFinite);
  }
}
