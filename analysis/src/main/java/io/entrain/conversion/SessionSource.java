package io.entrain.conversion;

import io.entrain.attributes.AttributeCsv;
import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.files.SafeText;
import io.entrain.recording.SessionPart;
import io.entrain.session.format.SessionFiles;
import io.entrain.session.format.SessionFiles.Source;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Where a session is stored.
 *
 * @param trials a file with its trials, perhaps followed by a table in it; null: those of its sources
 */
public record SessionSource(String name, List<Source> sources, @Nullable String trials) {
  private static final String SOURCE = "source";
  private static final String TRIALS = "trials";

  /** One session for each file or folder, named after it. */
  public static List<SessionSource> separate(List<Path> paths) {
    List<String> names = SessionFiles.names(paths);
    return IntStream.range(0, paths.size()).mapToObj(i -> new SessionSource(names.get(i), List.of(plain(paths.get(i))), null)).toList();
  }

  /** One session that consists of these files or folders. */
  public static SessionSource simultaneous(List<Path> paths, @Nullable String trials) {
    return new SessionSource("", paths.stream().map(SessionSource::plain).toList(), trials);
  }

  private static Source plain(Path path) {
    return new Source(path, AttributeTable.ofRows(1));
  }

  /**
   * Reads a table with a row for each source. Rows with the same {@code session} are one session. Paths are relative to the table, and
   * other columns than {@code source}, {@code trials} and {@code session} describe the units.
   *
   * @param trials the trials of the sessions for which the table names none
   * @throws ConfigException if a source is missing, or if a session has two files with trials
   */
  public static List<SessionSource> read(Path file, @Nullable String trials) {
    AttributeTable table = AttributeCsv.readTexts(file);
    if (!table.has(SOURCE) || table.rows() == 0) {
      throw new ConfigException(
          "%s: must have a column source, with a file or folder in each row; it has %d rows and the columns %s"
              .formatted(file, table.rows(), SafeText.printableWords(String.join(", ", table.columns()))));
    }
    List<Path> paths = IntStream.range(0, table.rows()).mapToObj(row -> file.resolveSibling(required(file, table, SOURCE, row))).toList();
    List<String> names = table.has(SessionPart.COLUMN)
        ? IntStream.range(0, table.rows()).mapToObj(row -> required(file, table, SessionPart.COLUMN, row)).toList()
        : SessionFiles.names(paths);
    AttributeTable attributes = attributes(table);
    List<SessionSource> sessions = new ArrayList<>();
    table.with(SessionPart.COLUMN, names.toArray(String[]::new)).groups(SessionPart.COLUMN).forEach((name, rows) -> {
      List<String> own = table.select(rows).groups(TRIALS).keySet().stream().filter(text -> !text.isEmpty()).toList();
      if (own.size() > 1) {
        throw new ConfigException(
            "%s: session %s has the trials %s: its sources share one clock, so they must have one file of trials"
                .formatted(file, SafeText.quoted(name), SafeText.list(own, 2, SafeText::quoted)));
      }
      List<Source> sources = Arrays.stream(rows).mapToObj(row -> new Source(paths.get(row), attributes.select(new int[] {row}))).toList();
      sessions.add(new SessionSource(name, sources, own.isEmpty() ? trials : beside(file, own.getFirst())));
    });
    return sessions;
  }

  private static AttributeTable attributes(AttributeTable table) {
    AttributeTable attributes = table;
    for (String column : table.columns()) {
      if (Set.of(SOURCE, TRIALS, SessionPart.COLUMN, "id", "_").contains(column.toLowerCase(Locale.ROOT))) {
        attributes = attributes.without(column);
      }
    }
    return attributes;
  }

  /** The name may end with a table in the file, which is no valid path on every system. */
  private static String beside(Path table, String name) {
    return new File(name).isAbsolute() || table.getParent() == null ? name : table.getParent() + File.separator + name;
  }

  private static String required(Path file, AttributeTable table, String column, int row) {
    if (table.text(column, row).isEmpty()) {
      throw new ConfigException("%s: row %d: %s is missing".formatted(file, row + 1, column));
    }
    return table.text(column, row);
  }
}
