package io.entrain.attributes;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvRecord;
import io.entrain.config.expression.Condition;
import io.entrain.files.DataFileException;
import io.entrain.files.IoFailures;
import io.entrain.files.SafeText;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.text.Normalizer.Form;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Reads a table with a header, row by row, as programs write it and people type it: separated by commas, semicolons, tabs or spaces; with a
 * title, blank rows, or decimal commas. Cells have no spaces around them. Every failure is a {@link DataFileException}.
 */
public final class TableReader implements AutoCloseable {
  private static final int SAMPLE = 1 << 16;
  /** A unit in the name of a column that changes nothing. */
  private static final Pattern SECONDS = Pattern.compile("(?<=.)\\s*[(\\[](s|secs?|seconds?)[)\\]]$", Pattern.CASE_INSENSITIVE);
  private static final String SPACES = "\u00A0\u2007\u2009\u202F";
  /** The minus sign of word processors. */
  private static final int MINUS = 0x2212;

  private static final String INVISIBLE = "\0\u200B\uFEFF";

  private final Path file;
  private final TableForm form;
  private final Source source;
  private final List<String> header;
  /** The header and the titles above it. They come again where the files of several threads or sessions were joined. */
  private final Set<List<?>> heading = new HashSet<>();

  /**
   * A row of a table.
   *
   * @param line number of its line in the file, from 1
   * @param values one for each column: a text, or a {@link Double} if the file stores a number
   */
  public record Row(long line, List<?> values) {
    public String text(int column) {
      return values.get(column) instanceof Double number ? AttributeTable.cell(number) : (String) values.get(column);
    }

    /** The number in a cell; NaN if it has none. */
    public double number(int column) {
      return values.get(column) instanceof Double number ? number : Condition.number((String) values.get(column));
    }

    /** A view of all cells as texts. */
    public List<String> cells() {
      return Indices.view(values.size(), this::text);
    }

    boolean isBlank() {
      for (Object value : values) {
        if (!(value instanceof String text && text.isBlank())) {
          return false;
        }
      }
      return true;
    }
  }

  /** An open file, its form, and its rows as they are stored. */
  private record Source(Closeable file, TableForm form, Supplier<Optional<Row>> rows, long minRows) {}

  private TableReader(Path file, TableForm form, Source source, boolean named) {
    this.file = file;
    this.form = form;
    this.source = source;
    Optional<Row> row = record();
    for (int title = 0; title < form.titles(); title++) {
      row.ifPresent(own -> heading.add(own.values));
      row = record();
    }
    row.filter(own -> !TableForm.isNumeric(own.cells())).ifPresent(own -> heading.add(own.values));
    header = row.map(TableReader::header).orElseThrow(
        () -> new DataFileException(file, "is empty", "must have a header with the names of the columns"));
    if (named && TableForm.isNumeric(header)) {
      throw new DataFileException(
          file, "has no header: line " + row.get().line + " has only numbers",
          "add a line with the names of the columns");
    }
    if (form.hasUnits()) {
      throw new DataFileException(
          file, "line " + record().orElseThrow().line + " has units instead of numbers",
          "remove the line; times are in s unless --time-unit says otherwise");
    }
  }

  /**
   * Opens a table.
   *
   * @param notes receives what the user should know about the file
   */
  public static TableReader open(Path file, Consumer<String> notes) {
    return openSheet(file, "", notes);
  }

  /** Opens a sheet of a workbook. An empty name stands for the first one, or for the only table of another file. */
  public static TableReader openSheet(Path file, String sheet, Consumer<String> notes) {
    return open(file, sheet, notes, true, UnaryOperator.identity());
  }

  static TableReader openTexts(Path file) {
    return open(file, "", _ -> {}, true, TableForm::withoutNumbers);
  }

  /** Opens a table whose first row may have only numbers. It is the {@link #header} all the same. */
  public static TableReader openWithAnyHeader(Path file, String sheet, Consumer<String> notes) {
    return open(file, sheet, notes, false, UnaryOperator.identity());
  }

  private static TableReader open(Path file, String sheet, Consumer<String> notes, boolean named, UnaryOperator<TableForm> change) {
    try {
      Optional<BinaryTable> binary = TableFiles.binary(file, sheet, notes);
      Closeable opened = binary.isPresent() ? binary.get() : TableFiles.text(file, notes);
      try {
        Source source = opened instanceof BufferedReader text ? source(text, Files.size(file)) : source(binary.orElseThrow());
        TableForm form = change.apply(source.form);
        form.note().ifPresent(notes);
        return new TableReader(file, form, source, named);
      } catch (IOException | RuntimeException e) {
        opened.close();
        throw e;
      }
    } catch (IOException e) {
      throw IoFailures.reading(file, e);
    }
  }

  /** A single column may be the lines of a text that was pasted into a sheet. */
  private static Source source(BinaryTable table) throws IOException {
    List<List<String>> start = table.peek(TableForm.MAX_ROWS);
    return start.stream().allMatch(row -> row.size() < 2)
        ? source(table.text(), 0)
        : new Source(table, TableForm.of(',', start), table::next, table.count());
  }

  /** Later lines are taken to have at most twice as many bytes as the first ones have characters. */
  private static Source source(BufferedReader text, long bytes) throws IOException {
    char[] start = new char[SAMPLE];
    text.mark(SAMPLE + 1);
    int length = 0;
    for (int read = 0; read >= 0 && length < SAMPLE; read = text.read(start, length, SAMPLE - length)) {
      length += read;
    }
    text.reset();
    String sample = new String(start, 0, length);
    TableForm form = TableForm.of(sample);
    Iterator<CsvRecord> records = TableForm.reader(form.separator()).ofCsvRecord(text).iterator();
    return new Source(
        text, form,
        () -> Optional.ofNullable(records.hasNext() ? records.next() : null)
            .map(row -> new Row(row.getStartingLineNumber(), row.getFields())),
        sample.lines().filter(line -> !line.isBlank()).count() * (bytes / SAMPLE / 2));
  }

  /** How many rows the table has at least, as far as this is known before they are read. */
  public long minRows() {
    return source.minRows;
  }

  private static List<String> header(Row row) {
    List<String> names = new ArrayList<>(
        row.cells().stream().map(name -> SECONDS.matcher(normal(name.strip())).replaceFirst("")).toList());
    while (names.getLast().isEmpty()) {
      names.removeLast();
    }
    names.set(0, names.getFirst().replaceFirst("^#\\s*", ""));
    return List.copyOf(names);
  }

  /** The names of the columns, as written. */
  public List<String> header() {
    return header;
  }

  /** The next row that is not blank; empty at the end. */
  public Optional<Row> next() {
    Optional<Row> next = record();
    while (next.isPresent() && heading.contains(next.get().values)) {
      next = record();
    }
    return next.map(this::row);
  }

  private Optional<Row> record() {
    Optional<Row> next = parsing(source.rows);
    while (next.isPresent() && next.get().isBlank()) {
      next = parsing(source.rows);
    }
    return next;
  }

  private Row row(Row row) {
    List<String> fields = row.cells();
    long line = row.line;
    boolean less = fields.size() < header.size();
    if (less || fields.size() > header.size() && !TableForm.isBlank(fields.subList(header.size(), fields.size()))) {
      String what = "line " + line + ", which begins with " + SafeText.quoted(fields.getFirst()) + ", has " + fields.size() + " values";
      String quotes = "; a value that contains " + (form.separator() == ',' ? "a comma" : "the separator") + " must be in quotation marks";
      throw new DataFileException(file, what, "must have " + header.size() + ", as the header" + (less ? "" : quotes));
    }
    List<Object> cells = new ArrayList<>(header.size());
    for (int column = 0; column < header.size(); column++) {
      Object value = row.values.get(column);
      cells.add(value instanceof String text ? SpreadsheetText.unescape(normal(form.cell(text))) : value);
    }
    return new Row(line, cells);
  }

  /**
   * Writes equal texts equally: with accents as part of their letters, ordinary spaces, without invisible characters, and without the wide
   * letters and digits of Asian keyboards.
   */
  private static String normal(String text) {
    int ascii = 0;
    while (ascii < text.length() && text.charAt(ascii) > 0 && text.charAt(ascii) < 0x80) {
      ascii++;
    }
    if (ascii == text.length()) {
      return text;
    }
    StringBuilder plain = new StringBuilder();
    Normalizer.normalize(text, Form.NFC).codePoints().filter(character -> INVISIBLE.indexOf(character) < 0)
        .map(
            character -> SPACES.indexOf(character) >= 0
                ? ' '
                : character == MINUS ? '-' : isWide(character) ? character - 0xFEE0 : character)
        .forEach(plain::appendCodePoint);
    return plain.toString().strip();
  }

  private static boolean isWide(int character) {
    return character >= 0xFF01 && character <= 0xFF5E;
  }

  private <T> T parsing(Supplier<T> step) {
    try {
      return step.get();
    } catch (CsvParseException e) {
      throw new DataFileException(file, "is not a table", IoFailures.rootCause(e), e);
    } catch (UncheckedIOException e) {
      throw IoFailures.reading(file, Objects.requireNonNull(e.getCause()));
    }
  }

  @Override
  public void close() {
    try {
      source.file.close();
    } catch (IOException e) {
      throw IoFailures.reading(file, e);
    }
  }
}
