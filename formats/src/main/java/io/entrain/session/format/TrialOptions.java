package io.entrain.session.format;

import java.util.List;
import java.util.Optional;

/**
 * What a file does not say of its trials.
 *
 * @param table table of an NWB file with the trials, such as {@code /intervals/epochs}; empty: its trials, or its only table
 * @param secondsPerUnit unit of their times, s; empty: that of the spikes
 * @param clockOffsetS what their clock shows when that of the spikes shows 0, s
 * @param numbers the numbers of the trials in a separate table, of which some may have no spikes; none if they are not known
 */
public record TrialOptions(Optional<String> table, Optional<Double> secondsPerUnit, double clockOffsetS, List<Double> numbers) {
  static final TrialOptions NONE = new TrialOptions(Optional.empty(), Optional.empty(), 0, List.of());
}
