package io.entrain.perturbation;

import io.entrain.attributes.Indices;
import io.entrain.config.TimeConfig;
import io.entrain.input.EventPulses;
import io.entrain.input.SparseRates;
import io.entrain.recordings.RecordedTrials;
import io.entrain.training.experiment.EventIntervals;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.TaskTables;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/** Other events and conditions for a network with pulses, and whether its training has prepared it for them. */
public final class PulseChanges {
  private PulseChanges() {}

  /** The changed rates of the feed-forward neurons in each task. {@code controls}: the network without its stimulated tasks. */
  public static List<SparseRates> rates(Experiment controls, InputChange change, RecordedTrials learned) {
    double durationMs = controls.config().time().trainDurationMs();
    return rates(controls, new ChangedInputs(change, controls.tasks().size(), durationMs, Optional.of(learned)));
  }

  static List<SparseRates> rates(Experiment controls, ChangedInputs inputs) {
    TimeConfig time = controls.config().time();
    return inputs.ofPulses(controls.tasks().stream().map(TaskTables::feedForwardRates).toList(), time.feedForwardInterval() * time.dtMs());
  }

  /** Sentences that say in what the training fell short of a change; empty if it did not. */
  static Optional<String> whyUntrained(Experiment controls, InputChange change, ChangedInputs inputs) {
    EventIntervals intervals = new EventIntervals(controls);
    return switch (change) {
      case InputChange.Shift(String event, double laterMs) ->
          ofShift(intervals, inputs.eventMs(event, 0), laterMs, controls.config().time().learnEveryMs());
      case InputChange.Mix mix -> ofMixture(intervals.pulses(), inputs.shares(mix));
      case InputChange.Strength _ -> Optional.empty();
    };
  }

  private static Optional<String> ofShift(EventIntervals intervals, double eventMs, double laterMs, double rowMs) {
    EventPulses pulses = intervals.pulses();
    if (pulses.jitter() == 0) {
      return Optional.of(
          "This network was trained with its events at fixed times, so it may respond at the usual time whenever the event comes. "
              + "A new fit with the defaults trains shifted events.");
    }
    int event = IntStream.range(0, pulses.events()).filter(each -> Math.abs(pulses.timeMs(each, 0) - eventMs) <= 1).findFirst().orElse(-1);
    if (event < 0) {
      return Optional.of("This network gets no pulse at this event, so only the events after it move.");
    }
    double minMs = -intervals.maxEarlier(event) * rowMs;
    double maxMs = intervals.maxLater(event) * rowMs;
    return laterMs >= minMs && laterMs <= maxMs
        ? Optional.empty()
        : Optional.of(String.format(Locale.ROOT, "Training has shifted this event only by %.0f to %.0f ms.", minMs, maxMs));
  }

  private static Optional<String> ofMixture(EventPulses pulses, double[] shares) {
    int[] mixed = Indices.where(shares.length, task -> shares[task] > 0);
    boolean trained = mixed.length == 1 || mixed.length == 2 && pulses.mixtures().stream()
        .anyMatch(pair -> Math.min(pair.first(), pair.second()) == mixed[0] && Math.max(pair.first(), pair.second()) == mixed[1]);
    if (trained) {
      return Optional.empty();
    }
    String remedy = mixed.length == 2
        ? " A new fit with the parameter feedforward_rates.args.mixtures = \"%d&%d\" trains it.".formatted(mixed[0] + 1, mixed[1] + 1)
        : "";
    return Optional.of("This network was not trained on this mixture, so each trial may fall into one of the conditions." + remedy);
  }
}
