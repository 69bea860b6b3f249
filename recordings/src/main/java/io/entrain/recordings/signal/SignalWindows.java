package io.entrain.recordings.signal;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.Indices;
import io.entrain.engine.linalg.Vectors;
import io.entrain.files.SafeText;
import io.entrain.recordings.ConvertedRecording.Timing;
import io.entrain.recordings.SessionPart;
import io.entrain.recordings.session.Trials;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The windows into which signals are cut.
 *
 * @param table all trials
 * @param unitsS the unit of the times of each trial
 * @param alignment the column with time 0
 * @param used the rows of the trials that need their signals
 * @param offsetS what must be added to the times of the signal to put them on the clock of the trials
 */
record SignalWindows(AttributeTable table, double[] unitsS, String alignment, Timing timing, int[] used, double offsetS) {
  /** The windows of trials on one clock are on average at least this share of their length apart. */
  private static final double MIN_SPACING = 0.1;

  SignalWindows of(int[] trials) {
    return new SignalWindows(table, unitsS, alignment, timing, trials, offsetS);
  }

  SignalWindows withOffset(double otherS) {
    return new SignalWindows(table, unitsS, alignment, timing, used, otherS);
  }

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

  /** Whether the numbers of a column are in their trials only if they count from the beginning of each. */
  boolean countsFromBeginnings(String column) {
    Trials trials = new Trials(table, unitsS[used[0]]);
    return trials.withoutPlaceholders(column).orElse(trials).withBeginnings(column).isPresent();
  }

  /** The beginning of the window of each trial that is used, on the clock of the signal, s. */
  double[] fromS() {
    return Arrays.stream(Vectors.select(eventS(alignment), used)).map(zeroS -> zeroS + timing.startS() - offsetS).toArray();
  }

  String session(int trial) {
    return table.textOr(SessionPart.COLUMN, trial, "");
  }

  /** The sessions of the trials that are used. */
  List<String> sessions() {
    return Arrays.stream(used).mapToObj(this::session).distinct().toList();
  }

  /** Whether the trials of each session follow each other on one clock. */
  boolean haveOneClock() {
    double[] fromS = fromS();
    return sessions().stream().allMatch(session -> {
      double[] own = Vectors.select(fromS, Indices.where(used.length, i -> session(used[i]).equals(session)));
      Arrays.sort(own);
      return own[own.length - 1] - own[0] >= MIN_SPACING * (own.length - 1) * timing.lengthS();
    });
  }

  /** Refuses times that name no trial, unless the trials of each session have one clock. */
  void requireOneClock(SignalSource source, boolean namesSessions) {
    if (sessions().size() > 1 && !namesSessions) {
      throw source.refusal("has one clock, but the recording has several sessions; give a table with the column session");
    } else if (!haveOneClock()) {
      throw source.refusal("has one clock, but each trial has its own; give a table with the column trial, or an array of trials");
    }
  }

  /** The advice for a signal that seems to be on another clock. */
  String clockRule() {
    return table.rows() == 1
        ? "Its times must be in seconds after the event that trials are aligned to"
        : ("Its times must be in seconds on the clock of %1$s. In a table, call them time_ms if they are in ms, or time_from_%1$s if they "
            + "count from this event in each trial").formatted(SafeText.printable(alignment));
  }
}
