package io.entrain.attributes;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import io.entrain.config.expression.Condition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * How a table was typed or saved.
 *
 * @param separator character between the columns
 * @param titles number of rows above the header, without blank rows
 * @param numbers how numbers are written; empty if none shows it
 * @param hasUnits whether the row below the header has units
 * @param note a guess about the numbers that the user should know
 */
record TableForm(char separator, int titles, Optional<NumberForm> numbers, boolean hasUnits, Optional<String> note) {
  private static final List<Character> SEPARATORS = List.of('\t', ';', ',', ' ');
  static final int MAX_ROWS = 1000;
  /** With this line, Excel learns the separator of the others. */
  private static final Pattern SEPARATOR_LINE = Pattern.compile("\"?sep=(.)\"?\\s*", Pattern.CASE_INSENSITIVE);

  private static final Set<String> UNITS =
      Set.of(
          "-", "s", "sec", "secs", "second", "seconds", "ms", "msec", "us", "\u00B5s", "\u03BCs", "min", "h", "Hz", "kHz", "m", "mm", "um",
          "\u00B5m", "\u03BCm", "nm", "V", "mV", "uV", "\u00B5V", "\u03BCV", "nA", "pA", "%", "deg", "a.u.");

  /**
   * The form of a table.
   *
   * @param text beginning of the table; the last line may be incomplete
   */
  static TableForm of(String text) {
    Matcher given = SEPARATOR_LINE.matcher(text.lines().findFirst().orElse(""));
    if (given.matches()) {
      char separator = given.group(1).charAt(0);
      List<List<String>> rows = rows(text, separator);
      return of(separator, rows.subList(1, rows.size())).below(1);
    }
    char best = ',';
    long most = 0;
    for (char separator : SEPARATORS) {
      List<List<String>> rows = rows(text, separator);
      // Below a single word, spaces belong to the cells of one column, such as area == 'SST'.
      long regular = separator == ' ' && !rows.isEmpty() && rows.getFirst().size() == 1 ? 0 : regular(rows);
      if (regular > most) {
        best = separator;
        most = regular;
      }
    }
    return of(best, rows(text, best));
  }

  /** The same from the first rows that are not blank. */
  static TableForm of(char separator, List<List<String>> rows) {
    int titles = titles(rows);
    List<List<String>> table = rows.subList(titles, rows.size());
    List<String> cells = table.stream().flatMap(List::stream).map(String::strip).toList();
    Optional<NumberForm> numbers = NumberForm.of(cells, separator == ';');
    return new TableForm(
        separator, titles, numbers, table.size() > 2 && hasUnits(table.get(1), table.get(2)), numbers.flatMap(form -> form.guess(cells)));
  }

  TableForm withoutNumbers() {
    return new TableForm(separator, titles, Optional.empty(), hasUnits, Optional.empty());
  }

  private TableForm below(int rows) {
    return new TableForm(separator, titles + rows, numbers, hasUnits, note);
  }

  private static List<List<String>> rows(String text, char separator) {
    List<List<String>> rows = new ArrayList<>();
    try {
      CsvReader<CsvRecord> reader = reader(separator).ofCsvRecord(text);
      reader.stream().map(CsvRecord::getFields).filter(row -> !isBlank(row)).limit(MAX_ROWS).forEach(rows::add);
    } catch (CsvParseException _) {
      // The rows before the damaged or incomplete one are enough.
    }
    return rows;
  }

  /** A reader that accepts rows of different length. */
  static CsvReader.CsvReaderBuilder reader(char separator) {
    return CsvReader.builder().fieldSeparator(separator).missingFieldStrategy(FieldMismatchStrategy.IGNORE)
        .extraFieldStrategy(FieldMismatchStrategy.IGNORE);
  }

  static boolean isBlank(List<String> row) {
    return row.stream().allMatch(String::isBlank);
  }

  private static long filled(List<String> row) {
    return row.stream().filter(cell -> !cell.isBlank()).count();
  }

  /** Number of rows with the most frequent number of columns; 0 if that is one column. */
  private static long regular(List<List<String>> rows) {
    return rows.stream().map(List::size).filter(columns -> columns > 1)
        .collect(Collectors.groupingBy(Function.identity(), Collectors.counting())).values().stream().max(Long::compare).orElse(0L);
  }

  /** The first rows that fill at most half of the columns: a title, or what a program says of the table. */
  private static int titles(List<List<String>> rows) {
    long columns = rows.stream().mapToLong(TableForm::filled).max().orElse(0);
    int titles = 0;
    while (titles < rows.size() - 1 && isTitle(rows.get(titles), columns) && !isNumeric(rows.get(titles + 1))) {
      titles++;
    }
    return titles;
  }

  private static boolean isTitle(List<String> row, long columns) {
    return !row.getFirst().isBlank() && 2 * filled(row) <= columns;
  }

  /** Whether a row has units where the next one has numbers. */
  private static boolean hasUnits(List<String> row, List<String> next) {
    int units = 0;
    for (int column = 0; column < Math.min(row.size(), next.size()); column++) {
      boolean number = !Double.isNaN(Condition.number(next.get(column).strip().replace(',', '.')));
      if (number && !row.get(column).isBlank()) {
        String cell = row.get(column).strip().replaceAll("[()\\[\\]]", "");
        if (!UNITS.contains(cell) && !cell.matches("[^\\p{L}\\p{N}]+")) {
          return false;
        }
        units++;
      }
    }
    return units > 0;
  }

  /** A cell without spaces and quotation marks around it, and as a plain number if it is one. */
  String cell(String text) {
    String cell = text.strip();
    if (cell.length() > 1 && cell.startsWith("\"") && cell.endsWith("\"")) {
      cell = cell.substring(1, cell.length() - 1);
    }
    return numbers.isPresent() ? numbers.get().plain(cell) : cell;
  }

  /** Whether a row has only numbers, so that it cannot be a header. */
  static boolean isNumeric(List<String> row) {
    return row.stream().noneMatch(cell -> Double.isNaN(Condition.number(cell)));
  }
}
