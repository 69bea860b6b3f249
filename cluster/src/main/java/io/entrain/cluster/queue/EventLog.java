package io.entrain.cluster.queue;

import io.entrain.cluster.protocol.RunEvent;
import io.entrain.cluster.run.Cause;
import io.entrain.cluster.run.RunHistory;
import io.entrain.files.Json;
import io.entrain.files.LineReader;
import io.entrain.files.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Events of runs: the most recent ones in memory, and all of them in the file {@code events.jsonl} of each data directory, one event per
 * line. If an event cannot be written, it is missing in the file and the run continues. Not thread-safe.
 */
final class EventLog {
  static final String FILE = "events.jsonl";

  private static final Logger LOG = LoggerFactory.getLogger(EventLog.class);
  /** An event of a loop has a correlation for each task, and counts once more for every {@link #TASKS_PER_EVENT} of them. */
  private static final int MAX_RECENT = 10_000;
  private static final int TASKS_PER_EVENT = 10;
  private static final int MAX_KNOWN_RUNS = 1000;
  /** Repeated loops are compared with those in so much of the end of a file, which are more than 10 000 for a few tasks. */
  private static final int MAX_COMPARED_BYTES = 8 << 20;
  /** Leaves room for 1024 events in a millisecond. */
  private static final int CLOCK_SHIFT = 10;
  /** The last event is in the last part of a file. */
  private static final int END_BYTES = 64 << 10;
  /** A binary search ends when so much of the file is left. */
  private static final int SEARCHED_BYTES = 8 << 10;

  private final Deque<RunEvent> recent = new ArrayDeque<>();
  private int recentSize;
  /** For some runs, a number above which they have no events. Without it, each poll of an ended run would read all later runs' events. */
  private final SequencedMap<String, Long> lastOfRun = new LinkedHashMap<>();
  private long last;

  /**
   * A number above those of all earlier events: that of the current time, or the highest stored one if the clock of an earlier leading node
   * was ahead of this one.
   *
   * @param directories data directories of the runs
   */
  static long begin(InstantSource clock, Collection<Path> directories) {
    long stored = directories.stream().flatMap(EventLog::lastEvents).mapToLong(RunEvent::number).max().orElse(0);
    return Math.max(clock.millis() << CLOCK_SHIFT, stored);
  }

  /**
   * Brings the histories of runs up to date with the file in their data directory, which is read once for all of them. If it cannot be
   * read, they stay incomplete.
   *
   * @param known the histories so far, by the ids of the runs
   */
  static Map<String, RunHistory> histories(Path directory, Map<String, RunHistory> known) {
    Map<String, RunHistory> histories = new HashMap<>(known);
    try (LineReader lines = new LineReader(directory.resolve(FILE))) {
      lines.seek(firstUnknown(lines, known));
      for (String line = lines.next(); line != null; line = lines.next()) {
        parse(line).forEach(
            event -> histories.computeIfPresent(
                event.run(), (_, history) -> event.number() > history.lastEvent() ? ObservedRun.after(history, event) : history));
      }
    } catch (NoSuchFileException e) {
      LOG.debug("there are no events in {}", directory, e);
    } catch (IOException | RuntimeException e) {
      LOG.warn("the last loops and times of runs may be missing, because {} cannot be read: {}", directory.resolve(FILE), e.toString());
    }
    return histories;
  }

  /** An offset before which the histories include all events of their runs. */
  private static long firstUnknown(LineReader lines, Map<String, RunHistory> known) throws IOException {
    if (known.containsValue(RunHistory.NONE)) {
      return 0;
    }
    long first = lines.size();
    for (Map.Entry<String, RunHistory> run : known.entrySet()) {
      skipKnown(lines, run.getKey(), run.getValue().lastEvent());
      first = Math.min(first, lines.position());
    }
    return first;
  }

  /** When a run last completed a loop or printed a line, if this is among the last events in the data directory. */
  static Optional<Instant> lastProgress(Path directory, String run) {
    return lastEvents(directory).filter(event -> run.equals(event.run()))
        .filter(event -> event.kind() == RunEvent.Kind.LOOP || event.kind() == RunEvent.Kind.OUTPUT)
        .map(RunEvent::time).reduce((_, later) -> later);
  }

  /** The events at the end of the file. The last line may be incomplete. */
  private static Stream<RunEvent> lastEvents(Path directory) {
    try {
      return TextFile.lastLines(directory.resolve(FILE), END_BYTES).stream().flatMap(EventLog::parse);
    } catch (NoSuchFileException _) {
      return Stream.empty();
    } catch (IOException e) {
      LOG.warn("events may get numbers that were used before, because {} cannot be read: {}", directory.resolve(FILE), e.toString());
      return Stream.empty();
    }
  }

  /** {@code begin}: the first event gets the next higher number. */
  EventLog(long begin) {
    last = begin;
  }

  /**
   * Adds an event.
   *
   * @param directory data directory of the run; null: do not write the event to a file
   * @param numbered creates the event with its number
   */
  RunEvent add(@Nullable Path directory, LongFunction<RunEvent> numbered) {
    RunEvent event = numbered.apply(++last);
    recent.addLast(event);
    recentSize += size(event);
    while (recentSize > MAX_RECENT && recent.size() > 1) {
      recentSize -= size(recent.removeFirst());
    }
    rememberLast(event.run(), event.number());
    if (directory != null) {
      append(directory.resolve(FILE), event);
    }
    return event;
  }

  private static int size(RunEvent event) {
    return 1 + (event.loop() == null ? 0 : event.loop().taskCorrelations().size() / TASKS_PER_EVENT);
  }

  private void rememberLast(String run, long number) {
    lastOfRun.putLast(run, number);
    if (lastOfRun.size() > MAX_KNOWN_RUNS) {
      lastOfRun.pollFirstEntry();
    }
  }

  /** Number of the last event, or that before the first one. */
  long last() {
    return last;
  }

  /**
   * Events after a known one, in ascending order.
   *
   * @param run null: the most recent events of all runs
   * @param directory data directory of the run; null: only events in memory
   */
  List<RunEvent> after(long known, @Nullable String run, @Nullable Path directory, int limit) {
    Predicate<RunEvent> filter = event -> event.number() > known && (run == null || run.equals(event.run()));
    if (run == null || directory == null || (!recent.isEmpty() && recent.getFirst().number() <= known + 1)) {
      return recent.stream().filter(filter).limit(limit).toList();
    }
    if (known >= lastOfRun.getOrDefault(run, Long.MAX_VALUE)) {
      return List.of();
    }
    try (LineReader lines = new LineReader(directory.resolve(FILE))) {
      skipKnown(lines, run, known);
      List<RunEvent> events = new ArrayList<>();
      for (String line = lines.next(); line != null && events.size() < limit; line = lines.next()) {
        parse(line, run).filter(filter).ifPresent(events::add);
      }
      if (events.isEmpty() && !lastOfRun.containsKey(run)) {
        rememberLast(run, known);
      }
      return events;
    } catch (IOException | RuntimeException e) {
      LOG.debug("cannot read events from {}", directory, e);
      return recent.stream().filter(filter).limit(limit).toList();
    }
  }

  /** Moves to a line shortly before the first event after a known one, by binary search. Only the numbers within one run must ascend. */
  private static void skipKnown(LineReader lines, String run, long known) throws IOException {
    long low = 0;
    long high = lines.size();
    while (high - low > SEARCHED_BYTES) {
      long middle = (low + high) / 2;
      lines.seek(middle);
      Optional<RunEvent> first = Optional.empty();
      String line = lines.next(); // the rest of a line
      while (first.isEmpty() && lines.position() < high && line != null) {
        line = lines.next();
        first = line == null ? first : parse(line, run);
      }
      if (first.isPresent() && first.get().number() <= known) {
        low = lines.position();
      } else {
        high = middle;
      }
    }
    lines.seek(low);
  }

  /**
   * Reads the digests of the weights after the last loops of a run from the file in its data directory. Loops before the last defect are
   * left out, because their digests may be wrong. If the file cannot be read, the result is incomplete.
   */
  static Map<Integer, Long> digests(Path directory, String run) {
    Map<Integer, Long> digests = new HashMap<>();
    try (LineReader lines = new LineReader(directory.resolve(FILE))) {
      lines.seek(Math.max(0, lines.size() - MAX_COMPARED_BYTES));
      for (String line = lines.next(); line != null; line = lines.next()) {
        parse(line, run).ifPresent(event -> {
          if (event.loop() != null) {
            digests.putIfAbsent(event.loop().loop(), HexFormat.fromHexDigitsToLong(event.loop().digest()));
          } else if (event.kind() == RunEvent.Kind.ENDED && event.cause() == Cause.DEFECT) {
            digests.clear();
          }
        });
      }
    } catch (IOException | RuntimeException e) {
      LOG.warn("run {}: not all repeated loops can be compared, because {} cannot be read: {}", run, directory.resolve(FILE), e.toString());
    }
    return digests;
  }

  /** The event of a line, if it belongs to this run. Lines without its id are not parsed, because earlier runs may have left many. */
  private static Optional<RunEvent> parse(String line, String run) {
    return line.contains(run) ? parse(line).filter(event -> run.equals(event.run())).findAny() : Optional.empty();
  }

  private static Stream<RunEvent> parse(String line) {
    try {
      return Stream.of(Json.readExact(line, RunEvent.class));
    } catch (IllegalArgumentException _) {
      return Stream.empty();
    }
  }

  /** Events of loops, which are many, never create the file: a directory may be replaced by another one at the very moment. */
  private static void append(Path file, RunEvent event) {
    OpenOption[] options =
        event.kind() == RunEvent.Kind.LOOP || event.kind() == RunEvent.Kind.REPEATED
            ? new OpenOption[] {StandardOpenOption.APPEND}
            : new OpenOption[] {StandardOpenOption.CREATE, StandardOpenOption.APPEND};
    try {
      Files.writeString(file, Json.exactText(event) + "\n", options);
    } catch (NoSuchFileException e) {
      LOG.debug("an event of run {} is not in {}", event.run(), file, e);
    } catch (IOException e) {
      LOG.warn("an event of run {} could not be written to {}: {}", event.run(), file, e.toString());
    }
  }
}
