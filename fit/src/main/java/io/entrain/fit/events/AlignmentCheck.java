package io.entrain.fit.events;

import io.entrain.comparison.RecordingFile;
import io.entrain.comparison.SessionTrials;
import io.entrain.comparison.SpikeTrains;
import io.entrain.engine.linalg.Quantiles;
import io.entrain.engine.parallel.Lazy;
import io.entrain.recordings.ConvertedRecording.Session;
import io.entrain.recordings.SessionPart;
import io.entrain.recordings.TrialEvents;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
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

  /**
   * What a session shows.
   *
   * @param gains how many times as much the mean over trials varies if they are aligned to each event that is clearly better
   * @param varying the events whose time varies within a task
   */
  private record Findings(Map<String, Double> gains, Set<String> varying) {
    Optional<String> bestEvent() {
      return gains.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
    }
  }

  /** Checks the events of a recording. Where its sessions disagree, the majority decides. */
  public static AlignmentCheck of(RecordingFile recording, SessionEvents events) {
    if (!recording.hasTrials()) {
      return NONE;
    }
    List<Findings> sessions = SessionPart.map(recording.trials(0), session -> findings(recording, session, events));
    List<String> varying = TrialEvents.candidates(recording.path(), recording.session()).stream()
        .filter(event -> 2 * sessions.stream().filter(session -> session.varying.contains(event.column())).count() >= sessions.size())
        .map(event -> describeSpread(recording.session(), event)).toList();
    return new AlignmentCheck(betterEvent(sessions, TrialEvents.describe(recording.path(), recording.session()).event()), varying);
  }

  private static Findings findings(RecordingFile recording, SessionTrials trials, SessionEvents events) {
    Session session = trials.part().alone(recording.session());
    Lazy<SpikeTrains> spikes = new Lazy<>(() -> trials.read().withTasks(trials.part()::ownTask));
    Findings findings = new Findings(new HashMap<>(), new HashSet<>());
    for (TrialEvents.Candidate event : TrialEvents.candidates(recording.path(), session)) {
      if (!events.conditions().contains(event.column()) && Arrays.stream(event.timesMs()).distinct().count() > 1) {
        BetterAlignment.gain(spikes.get(), event.timesMs()).ifPresent(gain -> findings.gains.put(event.column(), gain));
        if (variesWithinATask(event.timesMs(), spikes.get())) {
          findings.varying.add(event.column());
        }
      }
    }
    return findings;
  }

  public List<String> warnings() {
    return Stream.concat(betterEvent.stream(), varying.stream()).toList();
  }

  /** Whether an event comes at different times in trials of the same task, so that the mean response to it is that of no trial. */
  private static boolean variesWithinATask(double[] timesMs, SpikeTrains trials) {
    return IntStream.range(0, trials.tasks()).anyMatch(task -> {
      Quantiles times = Quantiles
          .of(IntStream.range(0, timesMs.length).filter(i -> trials.trials().get(i).task() == task).mapToDouble(i -> timesMs[i]).toArray());
      return times.at(LATE) - times.at(EARLY) > MAX_SPREAD_MS;
    });
  }

  /** The range is that of the trials of all tasks and sessions. */
  private static String describeSpread(Session recording, TrialEvents.Candidate event) {
    Quantiles times = Quantiles.of(event.timesMs());
    return ("%s comes after %s to %s in nine of ten trials. It also varies within a condition, and the network learns the mean of these "
        + "trials. To learn one kind of them, convert with --keep-trials.")
        .formatted(event.column(), SessionEvents.seconds(recording, times.at(EARLY)), SessionEvents.seconds(recording, times.at(LATE)));
  }

  /** If at least half of the sessions have a better event, names the one that is best in most of them. */
  private static Optional<String> betterEvent(List<Findings> sessions, String aligned) {
    List<String> votes = sessions.stream().flatMap(session -> session.bestEvent().stream()).toList();
    if (2 * votes.size() < sessions.size()) {
      return Optional.empty();
    }
    String event = Collections.max(votes, Comparator.comparingInt(vote -> Collections.frequency(votes, vote)));
    double[] gains =
        sessions.stream().map(session -> session.gains.get(event)).filter(Objects::nonNull).mapToDouble(gain -> gain).toArray();
    String where = sessions.size() == 1 ? "" : ", in %d of %d sessions".formatted(gains.length, sessions.size());
    return Optional.of(
        String.format(
            Locale.ROOT,
            "the neurons follow %1$s, not %2$s%4$s: aligned to %1$s, the mean over trials varies %3$.1f times as much%5$s. "
                + "Check the times of %2$s, or align the trials to %1$s (convert --align %1$s).",
            event, aligned, Quantiles.of(gains).median(), where, gains.length > 1 ? " (their median)" : ""));
  }
}
