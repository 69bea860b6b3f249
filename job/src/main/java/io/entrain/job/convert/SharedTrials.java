package io.entrain.job.convert;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.EqualValues;
import io.entrain.attributes.Indices;
import io.entrain.config.ConfigException;
import io.entrain.files.SafeText;
import io.entrain.recordings.session.KeyColumns;
import io.entrain.recordings.session.Note;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.reading.ReadingLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** One table with the trials of several sessions. Each session gets the rows that have its name, or its attributes. */
final class SharedTrials {
  private static final int MAX_LISTED = 10;

  private final Trials trials;
  private final List<String> columns = new ArrayList<>();
  private final List<List<String>> ofSessions;
  private final List<List<String>> ofTrials;

  /** {@code sessions}: a row for each session that uses the table. */
  SharedTrials(Trials trials, AttributeTable sessions) {
    this.trials = trials;
    AttributeTable table = trials.table();
    List<String> keys = new ArrayList<>();
    for (String column : sessions.columns()) {
      List<String> values = sessions.texts(column);
      Optional<String> counterpart = KeyColumns.refines(sessions, keys, column) && !values.contains("")
          ? KeyColumns.counterpart(column, values, table)
          : Optional.empty();
      if (counterpart.isPresent()) {
        keys.add(column);
        columns.add(counterpart.get());
        table = new EqualValues(List.of(values, table.texts(counterpart.get()))).canonical(table, counterpart.get());
      }
    }
    ofSessions = sessions.keys(keys);
    ofTrials = table.keys(columns);
  }

  /** Whether the table says to which session each trial belongs. */
  boolean namesSessions() {
    return !columns.isEmpty();
  }

  /** Returns the trials of a session. {@code session}: its row. */
  Trials of(int session, ReadingLog log) {
    int[] rows = Indices.where(trials.count(), row -> ofTrials.get(row).equals(ofSessions.get(session)));
    String key = String.join(",", columns);
    if (rows.length == 0) {
      throw new ConfigException(
          "no row of the table of trials has %s = %s; add them, or name another file in the column trials of the table of sessions"
              .formatted(key, SafeText.quoted(String.join(",", ofSessions.get(session)))));
    } else if (rows.length < trials.count()) {
      log.note("%d of the %d rows in the table of trials are selected by %s".formatted(rows.length, trials.count(), key));
    }
    if (session == 0) {
      dropped().ifPresent(log::note);
    }
    return trials.select(rows);
  }

  /** Lists the rows that belong to no session; empty if there are none. */
  private Optional<Note> dropped() {
    Set<List<String>> known = Set.copyOf(ofSessions);
    List<Integer> rows = IntStream.range(0, trials.count()).filter(row -> !known.contains(ofTrials.get(row))).boxed().toList();
    List<String> names = rows.stream().map(row -> String.join(",", ofTrials.get(row))).distinct().toList();
    String text = "%d of the %d rows in the table of trials are dropped, because no source has their %s, which is %s: rows %s".formatted(
        rows.size(), trials.count(), String.join(",", columns), SafeText.list(names, MAX_LISTED, SafeText::quoted),
        SafeText.list(rows, MAX_LISTED, row -> Integer.toString(row + 1)));
    return Optional.of(Note.doubt(text)).filter(_ -> !rows.isEmpty());
  }
}
