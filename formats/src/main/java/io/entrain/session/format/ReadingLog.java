package io.entrain.session.format;

import io.entrain.session.Misreading.Assumed;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Which files were read, what each part of them was read as, and what the user should know. */
public final class ReadingLog {
  private static final String NOT_USED = " is not used: ";

  private final Set<Path> files = new LinkedHashSet<>();
  private final Set<String> notes = new LinkedHashSet<>();
  private final Map<String, Part> parts = new LinkedHashMap<>();
  private Assumed assumed = Assumed.NOTHING;
  private Optional<Doubt> doubt = Optional.empty();

  /**
   * A part of a recording: an array, a column or a file.
   *
   * @param reason why it is not used; empty if it is
   */
  public record Part(String name, Role role, String reason) {}

  /** Adds a file; returns it. */
  public Path read(Path file) {
    files.add(file);
    return file;
  }

  /** Adds a note for the user. */
  public void note(String text) {
    notes.add(text);
  }

  /** Says what a part is read as. */
  public void use(String part, Role role) {
    parts.put(part, new Part(part, role, ""));
  }

  /** Says why a part is not used that seems to belong to the recording. The user gets a note. */
  public void leaveOut(String part, String reason) {
    parts.put(part, new Part(part, Role.NOT_USED, reason));
    note(part + NOT_USED + reason);
  }

  /** Says why parts are not used, if they have no role yet. */
  public void ignore(Collection<String> names, String reason) {
    names.forEach(name -> parts.putIfAbsent(name, new Part(name, Role.NOT_USED, reason)));
  }

  /** Says what the values of bins were taken for, although neither the file nor the user says it. */
  void assume(Assumed values) {
    assumed = values;
  }

  /** Says that the files can be read in other ways, too. Only the first doubt counts. */
  void doubt(Doubt found) {
    doubt = doubt.or(() -> Optional.of(found));
  }

  public Optional<Doubt> doubt() {
    return doubt;
  }

  public Assumed assumed() {
    return assumed;
  }

  /** Whether a note says that something which seems to belong to the recording was left out. */
  public static boolean isOmission(String note) {
    return note.contains(NOT_USED);
  }

  /** Adds what was read from another file. */
  public void addAll(ReadingLog other) {
    files.addAll(other.files);
    notes.addAll(other.notes);
    parts.putAll(other.parts);
  }

  /** Whether a part has a role. */
  boolean knows(String part) {
    return parts.containsKey(part);
  }

  /** All files, in the order in which they were read. */
  public List<Path> files() {
    return List.copyOf(files);
  }

  /** Notes for the user, one line each. */
  public List<String> notes() {
    return List.copyOf(notes);
  }

  /** All parts with their roles. */
  public List<Part> parts() {
    return List.copyOf(parts.values());
  }
}
