package io.entrain.recordings.signal;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.Indices;
import io.entrain.engine.linalg.Vectors;
import io.entrain.files.SafeText;
import io.entrain.recordings.ConvertedRecording.Timing;
import io.entrain.recordings.SessionPart;
import io.entrain.recordings.SignalLayout;
import io.entrain.recordings.SignalLayout.Signal;
import io.entrain.recordings.session.Trials;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * The windows into which signals are cut.
 *
 * @param table all trials
 * @param unitsS the unit of the times of each trial
 * @param alignment the column with time 0
 * @param used the rows of the trials that need their signals
 */
record SignalWindows(AttributeTable table, double[] unitsS, String alignment, Timing timing, int[] used) {
  /** With events in a smaller share of the trials, they are probably on another clock. */
  private static final double MIN_SHARE_WITH_EVENTS = 0.1;

  /** The windows of trials on one clock are on average at least this share of their length apart. */
  private static final double MIN_SPACING = 0.1;

  /** A time series that lasts so many times as long as its trials has its times in ms, or in samples. */
  private static final int MAX_SPAN = 500;

  /** A signal, and its values in each trial that is used. */
  record Cut(Signal signal, List<float[]> values) {}

  /** The time of an event in each trial, s, by the rules for the event that trials are aligned to; NaN where it did not happen. */
  double[] eventS(String column) {
    double[] timesS = new double[table.rows()];
    Arrays.stream(unitsS).distinct().forEach(unitS -> {
      int[] rows = Indices.where(timesS.length, row -> unitsS[row] == unitS);
      Trials trials = new Trials(table.select(rows), unitS);
      if (!column.equals(alignment)) {
        trials = trials.withoutPlaceholders(column).orElse(trials);
        trials = trials.withBeginnings(column).orElse(trials);
      }
      double[] own = trials.event(column);
      IntStream.range(0, rows.length).forEach(i -> timesS[rows[i]] = own[i]);
    });
    return timesS;
  }

  /** The beginning of each window on the clock of the table, s. */
  double[] fromS() {
    return Arrays.stream(eventS(alignment)).map(zeroS -> zeroS + timing.startS()).toArray();
  }

  String session(int trial) {
    return table.textOr(SessionPart.COLUMN, trial, "");
  }

  /** Refuses times that name no trial, unless the trials of each session have one clock. */
  void requireOneClock(SignalSource source, boolean namesSessions) {
    List<String> sessions = Arrays.stream(used).mapToObj(this::session).distinct().toList();
    if (sessions.size() > 1 && !namesSessions) {
      throw source.refusal("has one clock, but the recording has several sessions; give a table with the column session");
    }
    double[] fromS = fromS();
    for (String session : sessions) {
      double[] own = Vectors.select(fromS, Indices.where(used, trial -> session(trial).equals(session)));
      Arrays.sort(own);
      if (own[own.length - 1] - own[0] < MIN_SPACING * (own.length - 1) * timing.lengthS()) {
        throw source.refusal("has one clock, but each trial has its own; give a table with the column trial, or an array of trials");
      }
    }
  }

  /** Cuts a signal into the windows, which begin at {@code fromS} on the clock of the samples of their trial. */
  Cut cut(SignalSource source, Signal signal, IntFunction<Samples> samples, double[] fromS) {
    int steps = new SignalLayout(List.of(), timing).steps();
    if (signal.events()) {
      List<float[]> counts = Arrays.stream(used).mapToObj(trial -> samples.apply(trial).counts(fromS[trial], steps)).toList();
      long withEvents = counts.stream().filter(each -> IntStream.range(0, each.length).anyMatch(i -> each[i] > 0)).count();
      if (used.length > 1 && withEvents < MIN_SHARE_WITH_EVENTS * used.length) {
        throw source.refusal("has events in only %d of %d windows. %s".formatted(withEvents, used.length, clockRule()));
      }
      return new Cut(signal, counts);
    }
    int[] uncovered = Indices.where(used, trial -> samples.apply(trial).gap(fromS[trial], fromS[trial] + timing.lengthS()).isPresent());
    if (uncovered.length > 0) {
      int trial = uncovered[0];
      double toS = fromS[trial] + timing.lengthS();
      String advice = 2 * uncovered.length > used.length ? clockRule() : "Fill the gaps, or leave these trials out with `keep_trials`";
      throw source.refusal(
          "does not cover %d of %d windows. That of trial %d goes from %s to %s, but %s. %s".formatted(
              uncovered.length, used.length, trial + 1, Samples.seconds(fromS[trial]), Samples.seconds(toS),
              samples.apply(trial).gap(fromS[trial], toS).orElseThrow(), advice));
    }
    requireSeconds(source, samples, fromS);
    return new Cut(signal, Arrays.stream(used).mapToObj(trial -> samples.apply(trial).interpolated(fromS[trial], steps)).toList());
  }

  /** Times in a smaller unit may well cover the windows, with their first few samples. */
  private void requireSeconds(SignalSource source, IntFunction<Samples> samples, double[] fromS) {
    Map<Samples, DoubleSummaryStatistics> beginnings = new HashMap<>();
    for (int trial : used) {
      beginnings.computeIfAbsent(samples.apply(trial), _ -> new DoubleSummaryStatistics()).accept(fromS[trial]);
    }
    if (beginnings.entrySet().stream().anyMatch(
        own -> own.getKey().spanS() > MAX_SPAN * (own.getValue().getMax() - own.getValue().getMin() + timing.lengthS()))) {
      throw source.refusal("lasts over " + MAX_SPAN + " times as long as its trials. " + clockRule());
    }
  }

  private String clockRule() {
    return table.rows() == 1
        ? "Its times must be in seconds after the event that trials are aligned to"
        : ("Its times must be in seconds on the clock of %1$s. In a table, call them time_ms if they are in ms, or time_from_%1$s if they "
            + "count from this event in each trial").formatted(SafeText.printable(alignment));
  }
}
