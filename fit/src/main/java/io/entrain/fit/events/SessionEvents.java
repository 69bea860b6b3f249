package io.entrain.fit.events;

import io.entrain.comparison.SpikeTrains;
import io.entrain.config.ConfigException;
import io.entrain.linalg.Quantiles;
import io.entrain.recording.ConvertedRecording.Session;
import io.entrain.recording.TrialEvents;
import io.entrain.recording.TrialEvents.Event;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The events that tell a network the time.
 *
 * @param events in order of time
 * @param conditions columns whose numbers could be times, but are those of a condition
 * @param alignment says that the neurons follow another event more closely than the one that trials are aligned to; empty if they do not
 * @param varying says of which events the time varies
 */
public record SessionEvents(List<Event> events, List<String> conditions, Optional<String> alignment, List<String> varying) {
  /** If the time of an event varies by more than this in nine tenths of the trials of a task, its mean response is blurred. */
  private static final double MOST_SPREAD_MS = 150;

  private static final double EARLY = 0.05;
  private static final double LATE = 0.95;

  /**
   * Finds the events: columns of the table of trials with times in the window that the neurons respond to, or that are certain.
   *
   * @param spikes all trials that are used
   * @param heldOutFold the fold whose spikes must not decide what is an event, from 1; 0: none
   */
  public static SessionEvents find(Path recording, Session session, SpikeTrains spikes, int heldOutFold) {
    List<String> conditions = new ArrayList<>();
    Map<String, Double> gains = new HashMap<>();
    List<String> varying = new ArrayList<>();
    List<Event> events = TrialEvents.of(recording, session, candidate -> {
      boolean event = candidate.certain().orElseGet(() -> FollowingResponse.exists(spikes, candidate.timesMs(), heldOutFold));
      if (!event) {
        conditions.add(candidate.column());
      } else {
        BetterAlignment.gain(spikes, candidate.timesMs()).ifPresent(gain -> gains.put(candidate.column(), gain));
        spread(session, candidate.column(), candidate.timesMs(), spikes).ifPresent(varying::add);
      }
      return event;
    });
    String aligned = TrialEvents.describe(recording, session).event();
    return new SessionEvents(events, List.copyOf(conditions), alignment(gains, aligned), List.copyOf(varying));
  }

  /** The events of a recording that has mean rates only. */
  public static SessionEvents withoutTrials(Path recording, Session session) {
    return new SessionEvents(TrialEvents.of(recording, session), List.of(), Optional.empty(), List.of());
  }

  /** The events of a whole recording, from those of its sessions. Where these disagree, the majority decides. */
  public static SessionEvents join(Path recording, Session session, List<SessionEvents> parts) {
    if (parts.size() == 1) {
      return parts.getFirst();
    }
    List<String> conditions = parts.stream().flatMap(part -> part.conditions.stream()).distinct()
        .filter(column -> ofMajority(parts, part -> part.conditions.contains(column)).isPresent()).toList();
    return new SessionEvents(
        TrialEvents.of(recording, session, candidate -> !conditions.contains(candidate.column())), conditions,
        ofMajority(parts, part -> part.alignment.isPresent()).flatMap(SessionEvents::alignment),
        ofMajority(parts, part -> !part.varying.isEmpty()).map(SessionEvents::varying).orElse(List.of()));
  }

  /** The first session that passes a test, if at least half of them do. */
  private static Optional<SessionEvents> ofMajority(List<SessionEvents> parts, Predicate<SessionEvents> test) {
    return parts.stream().filter(test).findFirst().filter(_ -> 2 * parts.stream().filter(test).count() >= parts.size());
  }

  /** Says that an event comes at different times in trials of the same task, so that the mean response to it is that of no trial. */
  private static Optional<String> spread(Session session, String event, double[] timesMs, SpikeTrains trials) {
    for (int task = 0; task < trials.tasks(); task++) {
      int own = task;
      Quantiles times =
          Quantiles.of(
              IntStream.range(0, timesMs.length).filter(i -> trials.trials().get(i).task() == own).mapToDouble(i -> timesMs[i]).toArray());
      if (times.at(LATE) - times.at(EARLY) > MOST_SPREAD_MS) {
        return Optional.of(
            ("%s comes after %s to %s, depending on the trial, and the network learns the mean of these trials. "
                + "To learn one kind of them, convert with --keep-trials.")
                .formatted(event, seconds(session, times.at(EARLY)), seconds(session, times.at(LATE))));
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

  /** The events of these columns. */
  public static SessionEvents choose(Path recording, Session session, List<String> columns) {
    Set<String> possible = new LinkedHashSet<>();
    List<Event> events = TrialEvents.of(recording, session, candidate -> {
      possible.add(candidate.column());
      return columns.contains(candidate.column());
    });
    for (String column : columns) {
      if (!possible.contains(column)) {
        String known = possible.isEmpty() ? "there is none" : "these are " + String.join(", ", possible);
        throw new ConfigException("--events: " + column + " must be a column of the table of trials with times in the window; " + known);
      }
    }
    return new SessionEvents(events, List.of(), Optional.empty(), List.of());
  }

  /** The same events in the first tasks only. */
  public SessionEvents ofTasks(int count) {
    return new SessionEvents(
        events.stream().map(event -> new Event(event.column(), Arrays.copyOf(event.timesMs(), count), event.earliestMs())).toList(),
        conditions, alignment, varying);
  }

  /** Says which events a network is told, with their times in each task; a line for each. */
  public List<String> describe(Session session) {
    List<String> lines = new ArrayList<>();
    for (Event event : events) {
      double[] times = event.timesMs();
      boolean same = Arrays.stream(times).allMatch(time -> Math.abs(time - times[0]) < 1);
      lines.add(
          "event " + event.column() + ": " + (same
              ? seconds(session, times[0])
              : IntStream.range(0, times.length).mapToObj(task -> seconds(session, times[task]) + " (" + session.tasks().get(task) + ")")
                  .collect(Collectors.joining(", "))));
    }
    Stream.concat(alignment.stream(), varying.stream()).forEach(note -> lines.add("note: " + note));
    conditions.forEach(column -> lines.add("no event: " + column + ", because it is a condition; --events chooses others"));
    return lines;
  }

  /** Time from the event that trials are aligned to. */
  private static String seconds(Session session, double timeMs) {
    return Math.rint(timeMs + 1000 * session.timing().startS()) / 1000 + 0.0 + " s"; // the sum turns -0.0 into 0.0
  }
}
