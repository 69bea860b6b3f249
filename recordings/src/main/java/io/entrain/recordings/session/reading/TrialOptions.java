package io.entrain.recordings.session.reading;

import io.entrain.recordings.session.Meaning;
import io.entrain.recordings.session.Trials;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * What a file does not say of its trials.
 *
 * @param table table of an NWB file with the trials, such as {@code /intervals/epochs}; empty: its trials, or its only table
 * @param secondsPerUnit unit of their times, s; empty: that of the spikes
 * @param clockOffset what their clock shows when that of the spikes shows 0, s
 * @param separate the trials of a separate table, of which some may have no spikes
 * @param silence what long times without activity mean
 */
public record TrialOptions(
    Optional<String> table, Optional<Double> secondsPerUnit, Optional<Double> clockOffset, Optional<Trials> separate, Silence silence) {
  public static final TrialOptions NONE =
      new TrialOptions(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Silence.UNSTATED);

  public double clockOffsetS() {
    return clockOffset.orElse(0.0);
  }

  /** The numbers of the trials in the separate table; none if they are not known. */
  public List<Double> numbers() {
    return separate.map(Trials::table).flatMap(rows -> Meaning.TRIAL.in(rows.columns()).map(rows::numbers)).stream()
        .flatMapToDouble(Arrays::stream).boxed().toList();
  }
}
