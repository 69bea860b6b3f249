package io.entrain.result.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.files.IoFailures;
import io.entrain.files.LineReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * The last events of runs on a cluster, without those of single loops. A page asks for them after each checkpoint, so only the new lines of
 * a file are read. Thread-safe.
 */
final class ShownEvents {
  private static final int MAX_EVENTS = 500;
  private static final int MAX_FILES = 32;

  /** The file that was shown last comes last. */
  private final SequencedMap<Path, Tail> files = new LinkedHashMap<>();

  /** What was read of a file. Its last line tells whether the file was replaced, because each event has its own number and time. */
  private static final class Tail {
    private final Deque<ObjectNode> events = new ArrayDeque<>();
    private long lastLineOffset;
    private String lastLine = "";

    synchronized ArrayNode update(LineReader lines) throws IOException {
      lines.seek(lastLineOffset);
      if (!lastLine.equals(lines.next())) {
        events.clear();
        lastLine = "";
        lines.seek(0);
      }
      long offset = lines.position();
      for (String line = lines.next(); line != null; line = lines.next()) {
        EventLine.parse(line).forEach(events::addLast);
        if (events.size() > MAX_EVENTS) {
          events.removeFirst();
        }
        lastLine = line;
        lastLineOffset = offset;
        offset = lines.position();
      }
      return JsonNodeFactory.instance.arrayNode().addAll(events);
    }
  }

  /** The events in a file {@code events.jsonl}. */
  ArrayNode of(Path file) {
    try (LineReader lines = new LineReader(file)) {
      return tail(file).update(lines);
    } catch (IOException e) {
      throw IoFailures.reading(file, e);
    }
  }

  private synchronized Tail tail(Path file) {
    Tail tail = files.computeIfAbsent(file, _ -> new Tail());
    files.putLast(file, tail);
    if (files.size() > MAX_FILES) {
      files.pollFirstEntry();
    }
    return tail;
  }
}
