package io.entrain.recordings.session.reading;

import io.entrain.recordings.session.Note;
import io.entrain.recordings.session.reading.Misreading.Assumed;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Which files were read, what each part of them was read as, and what the user should know. */
public final class ReadingLog {
  private final Set<Path> files = new LinkedHashSet<>();
  private final Set<Note> notes = new LinkedHashSet<>();
  private final Map<String, Part> parts = new LinkedHashMap<>();
  private final Map<SourceOption, String> contradictions = new EnumMap<>(SourceOption.class);
  private boolean labelledSpikes;
  private boolean trialsJoined;
  private boolean datasetFound;
  private Assumed assumed = Assumed.NOTHING;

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
    note(Note.finding(text));
  }

  public void note(Note note) {
    notes.add(note);
  }

  /** Says what a part is read as. */
  public void use(String part, Role role) {
    parts.put(part, new Part(part, role, ""));
  }

  /** Says why a part is not used that seems to belong to the recording. The user gets a note. */
  public void leaveOut(String part, String reason) {
    parts.put(part, new Part(part, Role.NOT_USED, reason));
    note(new Note(Note.Kind.OMISSION, part + " is not used: " + reason));
  }

  /** Says why parts are not used, if they have no role yet. */
  public void ignore(Collection<String> names, String reason) {
    names.forEach(name -> parts.putIfAbsent(name, new Part(name, Role.NOT_USED, reason)));
  }

  /** Says what the values of bins were taken for, if only a name or a convention says it. */
  public void assume(Assumed values) {
    assumed = values;
  }

  /** Says that an option overrides what a file has, such as {@code 30000 Hz}. */
  public void contradict(SourceOption option, String stated) {
    if (contradictions.putIfAbsent(option, stated) == null) {
      note(option.flag() + " overrides the file, which has " + stated);
    }
  }

  public Map<SourceOption, String> contradictions() {
    return Collections.unmodifiableMap(contradictions);
  }

  /** Says that the {@link Identifiers} were applied to columns with a value for each spike. */
  public void markLabelledSpikes() {
    labelledSpikes = true;
  }

  public boolean hasLabelledSpikes() {
    return labelledSpikes;
  }

  /** Says that the file has the array, table or columns that the option {@code dataset} names. */
  public void markDatasetFound() {
    datasetFound = true;
  }

  public boolean isDatasetFound() {
    return datasetFound;
  }

  /** Says that the recording already has the trials of the separate table. */
  public void markTrialsJoined() {
    trialsJoined = true;
  }

  boolean areTrialsJoined() {
    return trialsJoined;
  }

  /** Adds all that was found in one of the sources of a session. */
  public void addSource(ReadingLog source) {
    addAll(source);
    assumed = source.assumed;
    labelledSpikes |= source.labelledSpikes;
    trialsJoined |= source.trialsJoined;
  }

  public Assumed assumed() {
    return assumed;
  }

  /** Adds what was read from another file. */
  public void addAll(ReadingLog other) {
    files.addAll(other.files);
    notes.addAll(other.notes);
    parts.putAll(other.parts);
  }

  /** Whether a part has a role. */
  public boolean knows(String part) {
    return parts.containsKey(part);
  }

  /** All files, in the order in which they were read. */
  public List<Path> files() {
    return List.copyOf(files);
  }

  /** Notes for the user, one line each. */
  public List<Note> notes() {
    return List.copyOf(notes);
  }

  /** All parts with their roles. */
  public List<Part> parts() {
    return List.copyOf(parts.values());
  }
}
