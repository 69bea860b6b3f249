package io.entrain.fit.events;

import io.entrain.comparison.SessionTrials;
import io.entrain.comparison.SpikeTrains;
import io.entrain.conversion.RecordingFile;
import io.entrain.linalg.Quantiles;
import io.entrain.parallel.Lazy;
import io.entrain.recording.ConvertedRecording.Session;
import io.entrain.recording.SessionPart;
import io.entrain.recording.TrialEvents;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Warnings about the alignment of a recording. They describe all of its trials, and have no influence on the network.
 *
 * @param betterEvent says that the neurons follow another event more closely than the one that trials are aligned to; empty if they do not
 * @param varying says of which events the time varies
 */
public record AlignmentCheck(Optional<String> betterEvent, List<String> varying) {
  public static final AlignmentCheck NONE = new AlignmentCheck(Optional.empty(), List.of());

  /** If the time of an event varies by more than this in nine tenths of the trials of a task, its mean response is blurred. */
  private static final double MAX_SPREAD_MS = 150;

  private static final double EARLY = 0.05;
  private static final double LATE = 0.95;

  /** Checks the events of a recording. Where its sessions disagree, the majority decides. */
  public static AlignmentCheck of(RecordingFile recording, SessionEvents events) {
    if (!recording.hasTrials()) {
      return NONE;
    }
    List<AlignmentCheck> parts = SessionPart.map(recording.trials(0), session -> of(recording, session, events));
    return new AlignmentCheck(
        ofMajority(parts, part -> part.betterEvent.isPresent()).flatMap(AlignmentCheck::betterEvent),
        ofMajority(parts, part -> !part.varying.isEmpty()).map(AlignmentCheck::varying).orElse(List.of()));
  }

  private static AlignmentCheck of(RecordingFile recording, SessionTrials trials, SessionEvents events) {
    Session session = trials.part().alone(recording.session());
    Lazy<SpikeTrains> spikes = new Lazy<>(() -> trials.read().withTasks(trials.part()::ownTask));
    Map<String, Double> gains = new HashMap<>();
    List<String> varying = new ArrayList<>();
    for (TrialEvents.Candidate event : TrialEvents.candidates(recording.path(), session)) {
      if (!events.conditions().contains(event.column()) && Arrays.stream(event.timesMs()).distinct().count() > 1) {
        BetterAlignment.gain(spikes.get(), event.timesMs()).ifPresent(gain -> gains.put(event.column(), gain));
        spread(session, event.column(), event.timesMs(), spikes.get()).ifPresent(varying::add);
      }
    }
    return new AlignmentCheck(alignment(gains, TrialEvents.describe(recording.path(), session).event()), varying);
  }

  public List<String> warnings() {
    return Stream.concat(betterEvent.stream(), varying.stream()).toList();
  }

  /** The first session that passes a test, if at least half of them do. */
  private static Optional<AlignmentCheck> ofMajority(List<AlignmentCheck> parts, Predicate<AlignmentCheck> test) {
    return parts.stream().filter(test).findFirst().filter(_ -> 2 * parts.stream().filter(test).count() >= parts.size());
  }

  /** Says that an event comes at different times in trials of the same task, so that the mean response to it is that of no trial. */
  private static Optional<String> spread(Session session, String event, double[] timesMs, SpikeTrains trials) {
    for (int task = 0; task < trials.tasks(); task++) {
      int own = task;
      Quantiles times =
          Quantiles.of(
              IntStream.range(0, timesMs.length).filter(i -> trials.trials().get(i).task() == own).mapToDouble(i -> timesMs[i]).toArray());
      if (times.at(LATE) - times.at(EARLY) > MAX_SPREAD_MS) {
        return Optional.of(
            ("%s comes after %s to %s, depending on the trial, and the network learns the mean of these trials. "
                + "To learn one kind of them, convert with --keep-trials.")
                .formatted(event, SessionEvents.seconds(session, times.at(EARLY)), SessionEvents.seconds(session, times.at(LATE))));
      }
    }
    return Optional.empty();
  }

  private static Optional<String> alignment(Map<String, Double> gains, String aligned) {
    return gains.entrySet().stream().max(Map.Entry.comparingByValue()).map(
        best -> String.format(
            Locale.ROOT,
            "the neurons follow %1$s, not %2$s: aligned to %1$s, the mean over trials varies %3$.1f times as much. "
                + "Check the times of %2$s, or align the trials to %1$s (convert --align %1$s).",
            best.getKey(), aligned, best.getValue()));
  }
}
