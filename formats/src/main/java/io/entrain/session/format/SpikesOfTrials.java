package io.entrain.session.format;

import io.entrain.attributes.AttributeTable;
import io.entrain.session.ObservedTimes;
import io.entrain.session.SpikeRecording;
import io.entrain.session.Trials;
import java.util.Arrays;
import java.util.stream.DoubleStream;

/**
 * Spikes that are listed by trial, with times on a clock that starts again in each trial. The recording gets one clock, on which the trials
 * follow each other with pauses.
 *
 * @param times time of each spike on the clock of its trial, s
 * @param unitOfSpike unit of each spike; -1: the spike is left out
 * @param trialOfSpike trial of each spike, counted from 0
 */
record SpikesOfTrials(double[] times, int[] unitOfSpike, int[] trialOfSpike) {
  /**
   * Creates a recording.
   *
   * @param trials what the file says about the trials, one row for each
   * @param own whether the times in {@code trials} are on the clocks of the trials, too; otherwise they are on the clock of the session,
   *     and the clock of each trial shows 0 at its {@code start_time}
   */
  SpikeRecording recording(AttributeTable units, Trials trials, boolean own, ReadingLog log) {
    double[] starts = trials.event(Trials.START);
    if (!own && isSession(starts)) {
      return SpikesOfUnits.group(times, unitOfSpike, units, trials, log);
    }
    double[] stops = trials.event(Trials.STOP);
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
    double[][][] ofUnits = new double[units.rows()][][];
    Arrays.fill(ofUnits, observed);
    if (own) {
      Trials each = new Trials(trials.table(), trials.secondsPerUnit(), clocks);
      return SpikesOfUnits.group(shifted, unitOfSpike, units, each, log).observed(ObservedTimes.of(ofUnits));
    }
    AttributeTable range = AttributeTable.ofRows(trials.count()).with(Trials.START, new double[trials.count()])
        .with(Trials.STOP, Arrays.stream(clocks).map(_ -> end).toArray());
    log.note("spikes are listed by trial; each trial has its own clock, which shows 0 at its start_time");
    return SpikesOfUnits.group(shifted, unitOfSpike, units, new Trials(range, 1, clocks), log)
        .observed(ObservedTimes.of(ofUnits)).with(trials);
  }

  /** Whether the times are on the clock of the session, because the spikes of later trials come after the beginnings of these. */
  private boolean isSession(double[] starts) {
    int later = 0;
    int after = 0;
    for (int spike = 0; spike < times.length; spike++) {
      double start = starts[trialOfSpike[spike]];
      later += start > 0 ? 1 : 0;
      after += start > 0 && times[spike] >= start ? 1 : 0;
    }
    return 2 * after > later;
  }

  private DoubleStream finite() {
    return Arrays.stream(times).filter(Double::isFinite);
  }
}
