package io.entrain.attributes;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import io.entrain.files.DataFileException;
import io.entrain.files.IoFailures;
import io.entrain.files.SafeText;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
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
  private final CsvReader<CsvRecord> reader;
  private final Iterator<CsvRecord> records;
  private final List<String> header;
  /** The header and the titles above it. They come again where the files of several threads or sessions were joined. */
  private final Set<List<String>> heading = new HashSet<>();

  /**
   * A row of a table.
   *
   * @param line number of its line in the file, from 1
   * @param cells one for each column
   */
  public record Row(long line, List<String> cells) {}

  private TableReader(Path file, TableForm form, BufferedReader text, boolean named) {
    this.file = file;
    this.form = form;
    reader = TableForm.reader(form.separator()).ofCsvRecord(text);
    records = reader.iterator();
    Optional<CsvRecord> row = record();
    for (int title = 0; title < form.titles(); title++) {
      row.ifPresent(own -> heading.add(own.getFields()));
      row = record();
    }
    row.map(CsvRecord::getFields).filter(fields -> !TableForm.isNumeric(fields)).ifPresent(heading::add);
    header = row.map(TableReader::header).orElseThrow(
        () -> new DataFileException(file, "is empty", "must have a header with the names of the columns"));
    if (named && TableForm.isNumeric(header)) {
      throw new DataFileException(
          file, "has no header: line " + row.get().getStartingLineNumber() + " has only numbers",
          "add a line with the names of the columns");
    }
    if (form.hasUnits()) {
      throw new DataFileException(
          file, "line " + record().orElseThrow().getStartingLineNumber() + " has units instead of numbers",
          "remove the line; times are in s unless --time-unit says otherwise");
    }
  }

  /**
   * Opens a table.
   *
   * @param notes receives what the user should know about the file
   */
  public static TableReader open(Path file, Consumer<String> notes) {
    return open(file, "", notes, true, UnaryOperator.identity());
  }

  static TableReader openSheet(Path file, String sheet, Consumer<String> notes) {
    return open(file, sheet, notes, true, UnaryOperator.identity());
  }

  static TableReader openTexts(Path file) {
    return open(file, "", _ -> {}, true, TableForm::withoutNumbers);
  }

  /** Opens a table whose first row may have only numbers. It is the {@link #header} all the same. */
  public static TableReader openWithAnyHeader(Path file, Consumer<String> notes) {
    return open(file, "", notes, false, UnaryOperator.identity());
  }

  private static TableReader open(Path file, String sheet, Consumer<String> notes, boolean named, UnaryOperator<TableForm> change) {
    try {
      BufferedReader text = TableFiles.open(file, sheet, notes);
      char[] start = new char[SAMPLE];
      text.mark(SAMPLE + 1);
      int length = 0;
      for (int read = 0; read >= 0 && length < SAMPLE; read = text.read(start, length, SAMPLE - length)) {
        length += read;
      }
      text.reset();
      TableForm form = change.apply(TableForm.of(new String(start, 0, length)));
      form.note().ifPresent(notes);
      return new TableReader(file, form, text, named);
    } catch (IOException e) {
      throw IoFailures.reading(file, e);
    }
  }

  private static List<String> header(CsvRecord row) {
    List<String> names = new ArrayList<>(
        row.getFields().stream().map(name -> SECONDS.matcher(normal(name.strip())).replaceFirst("")).toList());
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
    Optional<CsvRecord> next = record();
    while (next.isPresent() && heading.contains(next.get().getFields())) {
      next = record();
    }
    return next.map(this::row);
  }

  private Optional<CsvRecord> record() {
    return parsing(() -> {
      while (records.hasNext()) {
        CsvRecord next = records.next();
        if (!TableForm.isBlank(next.getFields())) {
          return Optional.of(next);
        }
      }
      return Optional.empty();
    });
  }

  private Row row(CsvRecord row) {
    List<String> fields = row.getFields();
    long line = row.getStartingLineNumber();
    boolean less = fields.size() < header.size();
    if (less || !TableForm.isBlank(fields.subList(header.size(), fields.size()))) {
      String what = "line " + line + ", which begins with " + SafeText.quoted(fields.getFirst()) + ", has " + fields.size() + " values";
      String quotes = "; a value that contains " + (form.separator() == ',' ? "a comma" : "the separator") + " must be in quotation marks";
      throw new DataFileException(file, what, "must have " + header.size() + ", as the header" + (less ? "" : quotes));
    }
    List<String> cells = new ArrayList<>(header.size());
    for (int column = 0; column < header.size(); column++) {
      cells.add(SpreadsheetText.unescape(normal(form.cell(fields.get(column)))));
    }
    return new Row(line, cells);
  }

  /**
   * Writes equal texts equally: with accents as part of their letters, ordinary spaces, without invisible characters, and without the wide
   * letters and digits of Asian keyboards.
   */
  private static String normal(String text) {
    if (text.chars().allMatch(character -> character > 0 && character < 0x80)) {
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
      reader.close();
    } catch (IOException e) {
      throw IoFailures.reading(file, e);
    }
  }
}
