package io.entrain.job.convert;

import io.entrain.attributes.AttributeCsv;
import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.config.expression.Condition;
import io.entrain.files.SafeText;
import io.entrain.recordings.SessionPart;
import io.entrain.recordings.session.Meaning;
import io.entrain.recordings.session.Note;
import io.entrain.recordings.session.SimultaneousRecordings;
import io.entrain.recordings.session.Spelling;
import io.entrain.recordings.session.format.SourceFile;
import io.entrain.recordings.session.reading.SourceOption;
import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads a table with a row for each source. Rows with the same session belong together, and paths are relative to the table. A column with
 * the name of a reading option sets it for each source. All columns but the source, the trials and the session describe the units.
 */
final class SessionTable {
  private static final String SOURCE = "source";
  private static final String TRIALS = "trials";
  private static final Set<String> NO_ATTRIBUTES = Set.of(SOURCE, TRIALS, SessionPart.COLUMN, "id", "_");

  private final Path file;
  private final AttributeTable table;
  private final boolean namesSessions;
  private final Map<SourceOption, String> optionColumns = new EnumMap<>(SourceOption.class);

  /** {@code sessionId}: the columns that name a session, either here or within the sources. */
  SessionTable(Path file, List<String> sessionId) {
    this.file = file;
    AttributeTable read = AttributeCsv.readTexts(file);
    if (!read.has(SOURCE) || read.rows() == 0) {
      throw new ConfigException(
          "%s: must have a column source, with a file or folder in each row; it has %d rows and the columns %s"
              .formatted(file, read.rows(), SafeText.printableWords(String.join(", ", read.columns()))));
    }
    namesSessions = !sessionId.isEmpty() && sessionId.stream().allMatch(read::has);
    table = namesSessions ? SessionPart.withSessions(read, sessionId) : read;
    for (SourceOption option : SourceOption.values()) {
      table.columns().stream().filter(column -> isColumnOf(option, column)).findFirst()
          .ifPresent(column -> optionColumns.put(option, column));
    }
  }

  /** The name may be spelled in any way, and end with a unit, as in {@code Clock offset (ms)}. */
  private static boolean isColumnOf(SourceOption option, String column) {
    return column.replace("_", "").matches("(?i)" + option.column().replace("_", "") + "(m?s|hz)?");
  }

  /** Whether the columns that the user has named for sessions are those of this table. */
  boolean namesSessions() {
    return namesSessions;
  }

  /** {@code blocks}: whether the sources of a session are blocks. Without a column of sessions, all of them then form one. */
  List<SessionSource> sessions(boolean blocks) {
    List<SessionSource.Part> parts = IntStream.range(0, table.rows()).mapToObj(this::part).toList();
    if (!table.has(SessionPart.COLUMN)) {
      return blocks ? List.of(new SessionSource("", parts)) : SessionSource.separate(parts);
    }
    return table.groups(SessionPart.COLUMN).values().stream().map(rows -> {
      SessionSource session = new SessionSource(required(SessionPart.COLUMN, rows[0]), Arrays.stream(rows).mapToObj(parts::get).toList());
      if (session.trials().size() > 1 && !blocks) {
        throw new ConfigException(
            "%s: session %s has the trials %s: its sources share one clock, so they must have one file of trials. %s".formatted(
                file, SafeText.quoted(session.name()), SafeText.list(session.trials(), 2, SafeText::quoted),
                SimultaneousRecordings.NOT_SIMULTANEOUS));
      }
      return session;
    }).toList();
  }

  /** Names the columns that only describe units, although they have a word of an option in their name, or times as their values. */
  Optional<Note> note() {
    Set<String> words = Stream.concat(Stream.of(SourceOption.values()).map(SourceOption::column), Stream.of("align window by keep"))
        .flatMap(name -> Spelling.of(name).words().stream()).filter(word -> !Set.of("id", "number").contains(word))
        .collect(Collectors.toSet());
    List<String> columns = attributes().columns().stream().filter(column -> !optionColumns.containsValue(column)).filter(
        column -> !Collections.disjoint(Spelling.of(column).words(), words) || Meaning.SAMPLING_RATE.fits(column)
            || table.texts(column).stream().anyMatch(text -> text.matches("[-+]?[\\d.]+ ?(m?s|k?Hz)")))
        .toList();
    String options = Stream.of(SourceOption.values()).map(SourceOption::column).collect(Collectors.joining(", "));
    return Optional.of(
        Note.doubt(
            "these columns of the table of sessions only describe the units: " + String.join(", ", columns)
                + ". How a source is read is set by the columns " + options))
        .filter(_ -> !columns.isEmpty());
  }

  private AttributeTable attributes() {
    AttributeTable attributes = table;
    for (String column : table.columns()) {
      attributes = NO_ATTRIBUTES.contains(column.toLowerCase(Locale.ROOT)) ? attributes.without(column) : attributes;
    }
    return attributes;
  }

  private SessionSource.Part part(int row) {
    Path path = Path.of(beside(required(SOURCE, row)));
    Set<SourceOption> own = EnumSet.noneOf(SourceOption.class);
    Map<String, String> values = new LinkedHashMap<>();
    optionColumns.forEach((option, column) -> {
      String text = table.text(column, row);
      boolean isTime = option == SourceOption.CLOCK_OFFSET || option == SourceOption.SOURCE_BIN;
      String unit = Spelling.of(column).unit().isPresent() ? Spelling.of(column).words().getLast() : Condition.number(text) == 0 ? "s" : "";
      if (!text.isEmpty()) {
        own.add(option);
        values.put(option.column(), isTime && !Double.isNaN(Condition.number(text)) ? text + unit : text);
      }
    });
    try {
      SourceFile source = new SourceFile(path, attributes().select(new int[] {row}), own, ReadingHints.NONE.with(values).resolve());
      String trials = table.textOr(TRIALS, row, "");
      return new SessionSource.Part(source, trials.isEmpty() ? "" : beside(trials));
    } catch (ConfigException e) {
      throw new ConfigException("%s: row %d: %s".formatted(file, row + 1, e.getMessage().replace("`", "")), e);
    }
  }

  /** The name may have the backslashes of Windows. It may end with a table in the file, which is no valid path on every system. */
  private String beside(String name) {
    String path = new File(name).isAbsolute() || file.getParent() == null ? name : file.getParent() + File.separator + name;
    return new File(path).exists() ? path : path.replace('\\', File.separatorChar);
  }

  private String required(String column, int row) {
    if (table.text(column, row).isEmpty()) {
      throw new ConfigException("%s: row %d: %s is missing".formatted(file, row + 1, column));
    }
    return table.text(column, row);
  }
}
