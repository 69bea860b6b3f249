package io.entrain.session.reading;

import io.entrain.session.Meaning;
import io.entrain.session.Trials;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * What a file does not say of its trials.
 *
 * @param table table of an NWB file with the trials, such as {@code /intervals/epochs}; empty: its trials, or its only table
 * @param secondsPerUnit unit of their times, s; empty: that of the spikes
 * @param clockOffsetS what their clock shows when that of the spikes shows 0, s
 * @param separate the trials of a separate table, of which some may have no spikes
 */
public record TrialOptions(Optional<String> table, Optional<Double> secondsPerUnit, double clockOffsetS, Optional<Trials> separate) {
  public static final TrialOptions NONE = new TrialOptions(Optional.empty(), Optional.empty(), 0, Optional.empty());

  /** The numbers of the trials in the separate table; none if they are not known. */
  public List<Double> numbers() {
    return separate.map(Trials::table).flatMap(rows -> Meaning.TRIAL.in(rows.columns()).map(rows::numbers)).stream()
        .flatMapToDouble(Arrays::stream).boxed().toList();
  }
}
