package io.entrain.recordings;

import io.entrain.files.SafeText;
import io.entrain.recordings.session.Note;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Collects notes about sessions. Notes that differ only in their numbers become one, which names the sessions. */
public final class SessionNotes {
  private static final int MAX_NAMED = 3;
  private static final Pattern NUMBERS = Pattern.compile("-?\\d[-\\d.,\\s]*+");

  private record Entry(Note first, SequencedSet<String> sessions) {}

  private final Map<String, Entry> notes = new LinkedHashMap<>();

  /** {@code session}: its name; empty if there are no others. */
  public void add(String session, String text) {
    add(session, Note.finding(text));
  }

  public void add(String session, Note note) {
    String text = note.text();
    String kind = NUMBERS.matcher(session.isEmpty() ? text : text.replace(session, "0")).replaceAll("0");
    boolean repeated = notes.containsKey(kind) && notes.get(kind).sessions.contains(session);
    notes.computeIfAbsent(repeated ? text : kind, _ -> new Entry(note, new LinkedHashSet<>())).sessions.add(session);
  }

  /** One line for each kind of note, with the numbers of the first session that has it. */
  public List<String> lines() {
    return Note.texts(merged());
  }

  /** The {@link #lines} with their causes. */
  public List<Note> merged() {
    return notes.values().stream().map(entry -> {
      String first = entry.sessions.getFirst();
      List<String> others = entry.sessions.stream().skip(1).toList();
      String place = " (session " + SafeText.printable(first) + (others.isEmpty() ? "" : "; similarly " + names(others)) + ")";
      return first.isEmpty() ? entry.first : new Note(entry.first.kind(), entry.first.text() + place);
    }).toList();
  }

  /** The first few names of some sessions. */
  public static String names(List<String> sessions) {
    String first = sessions.stream().limit(MAX_NAMED).map(SafeText::printable).collect(Collectors.joining(", "));
    return sessions.size() > MAX_NAMED ? first + " and " + (sessions.size() - MAX_NAMED) + " more" : first;
  }
}
