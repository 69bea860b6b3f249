package io.entrain.recordings.session;

import java.util.List;

/** One line that a user should know about a recording. Programs decide by its kind, never by its text. */
public record Note(Kind kind, String text) {
  /** Why there is a note. */
  public enum Kind {
    /** Something was found, assumed or corrected. */
    FINDING,
    /** The data stay as they are, although they could be read in another way. */
    DOUBT,
    /** Something that seems to belong to the recording was left out. */
    OMISSION
  }

  public static Note finding(String text) {
    return new Note(Kind.FINDING, text);
  }

  public static List<Note> findings(List<String> texts) {
    return texts.stream().map(Note::finding).toList();
  }

  public static Note doubt(String text) {
    return new Note(Kind.DOUBT, "in-doubt: " + text);
  }

  public static List<String> texts(List<Note> notes) {
    return notes.stream().map(Note::text).toList();
  }
}
