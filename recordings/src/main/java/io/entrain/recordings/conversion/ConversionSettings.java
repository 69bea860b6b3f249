package io.entrain.recordings.conversion;

import io.entrain.attributes.AttributeTable;
import io.entrain.recordings.SmoothingKernel;
import io.entrain.recordings.session.reading.Silence;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How to convert a recording to targets.
 *
 * @param alignment event that is time 0 of each trial: a column of the trials
 * @param window beginning and end of the targets, s from the event; empty: from the event to the end of the shortest trial
 * @param binWidthS time between two rows of the targets, s
 * @param units condition on the units to keep, such as {@code quality == "good" && rate > 1}; empty: all that fire
 * @param trials condition on the trials to keep; empty: all
 * @param conditions columns of the trials; trials with the same values are averaged to one task. Empty: all trials are one task
 * @param folds how the trials are divided for cross-validation
 * @param stimulations trials in which some neurons were stimulated; they become tasks of their own
 * @param silence whether long silences are real, or time in which units were not observed
 */
public record ConversionSettings(
    String alignment,
    Optional<Window> window,
    double binWidthS,
    SmoothingKernel smoothing,
    Optional<String> units,
    Optional<String> trials,
    List<String> conditions,
    FoldRule folds,
    List<StimulatedTrials> stimulations,
    Silence silence) {
  public ConversionSettings {
    conditions = List.copyOf(conditions);
    stimulations = List.copyOf(stimulations);
  }

  /** Settings for a recording without stimulated neurons, with this number of interleaved folds. */
  public ConversionSettings(
      String alignment,
      Optional<Window> window,
      double binWidthS,
      SmoothingKernel smoothing,
      Optional<String> units,
      Optional<String> trials,
      List<String> conditions,
      int folds) {
    this(alignment, window, binWidthS, smoothing, units, trials, conditions, FoldRule.interleaved(folds), List.of(), Silence.UNSTATED);
  }

  /** The same settings with another window, and with other stimulations. */
  ConversionSettings with(Optional<Window> otherWindow, List<StimulatedTrials> others) {
    return new ConversionSettings(
        alignment, otherWindow, binWidthS, smoothing, units, trials, conditions, folds, others, silence);
  }

  /** Refuses a filter that compares with a text which no row has. The tables must be those of all sessions, since one may lack a text. */
  void requireKnownValues(AttributeTable allUnits, AttributeTable allTrials) {
    units.ifPresent(filter -> allUnits.requireKnownValues("--keep-units", filter));
    trials.ifPresent(filter -> allTrials.requireKnownValues("--keep-trials", filter));
    for (StimulatedTrials each : stimulations) {
      allUnits.requireKnownValues(each.option(), each.units());
      allTrials.requireKnownValues(each.option(), each.trials());
    }
  }

  /** Whether a filter expression has the name of a column, outside of the texts in quotation marks. */
  static boolean mentions(Optional<String> filter, String column) {
    return Stream.of(filter.orElse("").split("'[^']*'|\"[^\"]*\"|[^\\p{L}\\p{Nd}_]")).anyMatch(column::equalsIgnoreCase);
  }

  /** A time window, s from the event. */
  public record Window(double fromS, double toS) {
    double lengthS() {
      return toS - fromS;
    }

    /** The window as it is typed, such as {@code -1s:2s}. */
    String text() {
      return AttributeTable.cell(fromS) + "s:" + AttributeTable.cell(toS) + "s";
    }
  }
}
