package io.entrain.conversion;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.conversion.ConversionSettings.Window;
import io.entrain.session.BinnedRecording;
import io.entrain.session.Recording;
import io.entrain.session.SpikeRecording;
import io.entrain.session.Trials;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * Checks the windows of the trials before anything is computed: an event on another clock than the spikes gives every trial the same ones.
 *
 * @param event column with the event that the trials are aligned to
 * @param zeroS time of the event in the trials that are used, s
 */
record WindowChecks(Recording recording, String event, double[] zeroS, Window window) {
  /** If the windows follow each other by less than this part of their length, the trials are nearly the same. */
  static final double LEAST_DISTANCE = 0.05;

  /** A delay of 40 s is this number of days. No event of an experiment comes so early in every trial. */
  private static final double MAX_DAYS_S = 5e-4;

  /**
   * Refuses events that cannot be on the clock of the spikes.
   *
   * @param all times of the event in all trials, s
   */
  void requirePossible(double[] all) {
    if (!hasOneClock() || zeroS.length < 2) {
      return;
    }
    double least = Arrays.stream(zeroS).min().orElse(0);
    double most = Arrays.stream(zeroS).max().orElse(0);
    if (least == most) {
      throw new ConfigException(
          "--align " + event + ": is " + AttributeTable.cell(least) + " s in all " + zeroS.length
              + " trials, but the spikes have one clock; choose an event on this clock, or give the trials with --trials");
    }
    Trials trials = recording.trials();
    int far = event.equals(Trials.START) ? 0 : trials.farFromTrials(all);
    double[] starts = trials.event(Trials.START);
    double[] delaysS = IntStream.range(0, all.length).mapToDouble(trial -> all[trial] - starts[trial]).filter(Double::isFinite).toArray();
    if (delaysS.length > 1 && Arrays.stream(delaysS).allMatch(delay -> delay > TrialWindows.ROUNDING_S && delay < MAX_DAYS_S)) {
      throw new ConfigException(
          "--align " + event + ": is only microseconds after the " + Trials.START + " of every trial. Spreadsheets keep times in days:"
              + " give the cells a time format, or multiply them by 86400");
    }
    if (2 * far > trials.count()) {
      throw new ConfigException(
          "--align " + event + ": is far from the " + Trials.START + " of " + far + " of " + trials.count()
              + " trials, so it is not on the clock of the spikes; if its times have another unit, give it with --event-time-unit,"
              + " such as ms, or 30000Hz for samples at that rate; otherwise choose another event");
    } else if (most - least < LEAST_DISTANCE * (window.toS() - window.fromS()) * (zeroS.length - 1)) {
      throw new ConfigException(
          "--align " + event + ": lies between " + AttributeTable.cell(least) + " s and " + AttributeTable.cell(most) + " s in all "
              + zeroS.length + " trials, so that all would have the same spikes in windows of "
              + AttributeTable.cell(window.toS() - window.fromS()) + " s; are its times in s? --time-unit or a name such as " + event
              + "_ms says otherwise");
    }
  }

  private boolean hasOneClock() {
    return recording instanceof SpikeRecording || recording.hasOneClock();
  }

  /** Says which times the events and the activity have, and what may make them agree. */
  String ranges() {
    if (!recording.hasOneClock()) {
      return recording instanceof BinnedRecording
          ? String.format(Locale.ROOT, "the time axis of each trial goes from %.6g s to %.6g s", recording.firstS(), recording.lastS())
          : "the spikes are listed by trial, on clocks that show 0 at " + Trials.START;
    }
    DoubleSummaryStatistics events = Arrays.stream(zeroS).summaryStatistics();
    return String.format(
        Locale.ROOT,
        "%s goes from %.2f s to %.2f s, and the activity from %.2f s to %.2f s. If the events have another unit, give it with "
            + "--event-time-unit, such as ms or 30000Hz; if they have another clock, move the activity with --clock-offset",
        event, events.getMin(), events.getMax(), recording.firstS(), recording.lastS());
  }

  /** What the user should know about the windows. */
  List<String> notes() {
    if (!hasOneClock()) {
      return List.of();
    }
    double[] ordered = zeroS.clone();
    Arrays.sort(ordered);
    int overlapping = 0;
    for (int trial = 1; trial < ordered.length; trial++) {
      overlapping += ordered[trial] + window.fromS() < ordered[trial - 1] + window.toS() - TrialWindows.ROUNDING_S ? 1 : 0;
    }
    double end = recording instanceof SpikeRecording && recording.hasOneClock() ? recording.lastS() : Double.POSITIVE_INFINITY;
    long late = Arrays.stream(zeroS).filter(time -> time + window.toS() > end + 1).count();
    List<String> notes = new ArrayList<>();
    if (overlapping > 0) {
      notes.add(
          "overlapping-windows: the windows of " + overlapping
              + " trials begin before the previous one ends, so the spikes in both count twice, but never in two folds");
    }
    if (late > 0 && recording.trials().count() > 1) {
      notes.add("late-windows: the windows of " + late + " trials end more than 1 s after the last spike; was the recording stopped?");
    }
    return notes;
  }
}
