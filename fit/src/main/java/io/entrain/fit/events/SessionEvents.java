package io.entrain.fit.events;

import io.entrain.config.ConfigException;
import io.entrain.fit.data.TrainingSet;
import io.entrain.fit.data.TrainingTrials;
import io.entrain.recordings.ConvertedRecording.Session;
import io.entrain.recordings.SessionPart;
import io.entrain.recordings.TrialEvents;
import io.entrain.recordings.TrialEvents.Event;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The events that tell a network the time.
 *
 * @param events in order of time
 * @param conditions columns whose numbers could be times, but are those of a condition
 */
public record SessionEvents(List<Event> events, List<String> conditions) {
  /**
   * Finds the events: columns of the table of trials with times in the window that the neurons respond to, or that are certain. Where
   * sessions disagree, the majority decides.
   */
  public static SessionEvents find(TrainingSet training) {
    if (training.sessions().isEmpty()) {
      return new SessionEvents(TrialEvents.of(training.path(), training.description()), List.of());
    }
    List<List<String>> votes = SessionPart.map(training.sessions(), session -> conditions(training, session));
    List<String> conditions = votes.stream().flatMap(List::stream).distinct()
        .filter(column -> 2 * votes.stream().filter(vote -> vote.contains(column)).count() >= votes.size()).toList();
    List<Event> events = TrialEvents.of(training.path(), training.description(), candidate -> !conditions.contains(candidate.column()));
    return new SessionEvents(events, conditions);
  }

  private static List<String> conditions(TrainingSet training, TrainingTrials session) {
    return TrialEvents.candidates(training.path(), session.part().alone(training.description())).stream()
        .filter(candidate -> !candidate.certain().orElseGet(() -> FollowingResponse.exists(session, candidate.timesMs())))
        .map(TrialEvents.Candidate::column).toList();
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
    return new SessionEvents(events, List.of());
  }

  /** The same events in the first tasks only. */
  public SessionEvents ofTasks(int count) {
    return new SessionEvents(
        events.stream().map(event -> new Event(event.column(), Arrays.copyOf(event.timesMs(), count), event.earliestMs())).toList(),
        conditions);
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
    conditions.forEach(column -> lines.add("no event: " + column + ", because it is a condition; --events chooses others"));
    return lines;
  }

  /** Time from the event that trials are aligned to. */
  static String seconds(Session session, double timeMs) {
    return Math.rint(timeMs + 1000 * session.timing().startS()) / 1000 + 0.0 + " s"; // the sum turns -0.0 into 0.0
  }
}
