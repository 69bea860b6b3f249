package io.entrain.attributes;

import io.entrain.files.DataFileException;
import io.entrain.files.SafeText;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.CellType;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;
import org.dhatim.fastexcel.reader.Row;
import org.dhatim.fastexcel.reader.Sheet;
import org.dhatim.fastexcel.reader.SheetVisibility;
import org.jspecify.annotations.Nullable;

/** Reads a sheet of an Excel workbook. Formulas have the values that were saved with them, and times become seconds. */
final class WorkbookRows implements TypedRows {
  private static final double DAY_S = 86_400;
  /** The day 1970-01-01 in workbooks that count from 1900, and by how many days those from 1904 are behind. */
  private static final int UNIX_EPOCH = 25_569;
  private static final int EPOCH_1904 = 1462;
  /** What stands in a number format without being a field: texts, colours and locales. Hours may be in brackets. */
  private static final Pattern LITERALS = Pattern.compile("\"[^\"]*\"|[\\\\_*].|\\[(?![hms]+])[^]]*]|general|e[+-]");
  /** The built-in formats, which have no text in the file. */
  private static final Set<Integer> TIME_FORMATS = Set.of(18, 19, 20, 21, 45, 46, 47);
  private static final Set<Integer> DATE_FORMATS = Set.of(14, 15, 16, 17, 22);
  private static final int WHOLE_FORMAT = 1;

  /** Titles and the header are within the first half of these rows. */
  private static final int SURVEYED_ROWS = 1000;

  private final Path file;
  private final ReadableWorkbook workbook;
  private final int epoch;
  /** The columns in which all numbers are fractions below 1, but are shown as whole numbers. Nobody formats numbers so. */
  private final BitSet durations = new BitSet();
  private final Map<String, String> fieldsOfFormats = new HashMap<>();
  private final Iterator<Row> rows;
  private int columns;
  private int returned;
  private @Nullable Row pending;

  private WorkbookRows(Path file, ReadableWorkbook workbook, String name, Consumer<String> notes) throws IOException {
    this.file = file;
    this.workbook = workbook;
    List<Sheet> sheets = visible(workbook);
    Sheet sheet = sheets.stream().filter(each -> name.isEmpty() || each.getName().equals(name)).findFirst().orElseThrow();
    if (sheets.size() > 1 && name.isEmpty()) {
      notes.accept(file + " has " + sheets.size() + " sheets; the first one is read: " + SafeText.quoted(sheet.getName()));
    }
    try (Stream<Row> all = sheet.openStream()) {
      survey(all.iterator());
    }
    durations.stream().forEach(
        column -> notes.accept(
            "column " + (column + 1) + " of " + file
                + " has fractions of days, as pandas writes durations; they are converted to seconds"));
    epoch = workbook.isDate1904() ? UNIX_EPOCH - EPOCH_1904 : UNIX_EPOCH;
    rows = sheet.openStream().iterator();
  }

  static List<String> sheets(Path file) throws IOException {
    try (ReadableWorkbook workbook = new ReadableWorkbook(file.toFile())) {
      return visible(workbook).stream().map(Sheet::getName).toList();
    }
  }

  /** Some programs write workbooks without any formats. */
  private static boolean hasStyles(Path file) throws IOException {
    try (ZipFile archive = new ZipFile(file.toFile())) {
      return archive.stream().anyMatch(entry -> entry.getName().endsWith("styles.xml"));
    }
  }

  private static List<Sheet> visible(ReadableWorkbook workbook) {
    return workbook.getSheets().filter(sheet -> sheet.getVisibility() == SheetVisibility.VISIBLE).toList();
  }

  /** {@code name}: that of the sheet; empty for the first one. */
  static WorkbookRows open(Path file, String name, Consumer<String> notes) throws IOException {
    ReadableWorkbook workbook = new ReadableWorkbook(file.toFile(), new ReadingOptions(hasStyles(file), false));
    try {
      return new WorkbookRows(file, workbook, name, notes);
    } catch (IOException | RuntimeException e) {
      workbook.close();
      throw e;
    }
  }

  /** Finds the number of columns and the {@link #durations}. It reads on only while a column may still be one of these. */
  private void survey(Iterator<Row> all) {
    BitSet others = new BitSet();
    BitSet decided = new BitSet();
    for (int count = 0; all.hasNext() && (count < SURVEYED_ROWS || decided.cardinality() < columns); count++) {
      Row row = all.next();
      columns = Math.max(columns, row.getCellCount());
      for (Cell cell : row.stream().filter(Objects::nonNull).toList()) {
        if (cell.getValue() instanceof BigDecimal number && number.signum() != 0) {
          boolean whole = Objects.equals(cell.getDataFormatId(), WHOLE_FORMAT) || "0".equals(cell.getDataFormatString());
          (whole && Math.abs(number.doubleValue()) < 1 ? durations : others).set(cell.getColumnIndex());
        } else if (cell.getType() == CellType.STRING && 2 * count > SURVEYED_ROWS && !durations.get(cell.getColumnIndex())) {
          decided.set(cell.getColumnIndex());
        }
      }
      decided.or(others);
    }
    durations.andNot(others);
  }

  /** Also returns the empty rows, so that messages name the rows as Excel numbers them. */
  @Override
  public @Nullable List<Object> next() {
    Row row = pending == null && rows.hasNext() ? rows.next() : pending;
    if (row == null) {
      return null;
    }
    pending = ++returned < row.getRowNum() ? row : null;
    return pending != null
        ? List.of("")
        : IntStream.range(0, Math.max(columns, row.getCellCount()))
            .mapToObj(i -> row.getOptionalCell(i).map(cell -> value(cell, durations.get(i))).orElse("")).toList();
  }

  @Override
  public long count() {
    return 0;
  }

  @Override
  public void close() throws IOException {
    workbook.close();
  }

  /** A time becomes seconds, a date its ISO text, and a date with a time the seconds since 1970. */
  private Object number(Cell cell, double value, boolean duration) {
    String format = fieldsOfFormats.computeIfAbsent(
        Objects.requireNonNullElse(cell.getDataFormatString(), ""), text -> LITERALS.matcher(text.toLowerCase(Locale.ROOT)).replaceAll(""));
    int id = Objects.requireNonNullElse(cell.getDataFormatId(), 0);
    boolean time = TIME_FORMATS.contains(id) || format.contains("h") || format.contains("s");
    boolean date = DATE_FORMATS.contains(id) || format.contains("y") || format.contains("d");
    if (date && !time && value == Math.rint(value)) {
      return LocalDate.ofEpochDay((long) value - epoch).toString();
    }
    return date || time || duration ? Math.rint((date ? value - epoch : value) * DAY_S * 1e6) / 1e6 : value;
  }

  private Object value(Cell cell, boolean duration) {
    if (cell.getType() == CellType.FORMULA && cell.getValue() == null) {
      throw new DataFileException(
          file, "cell " + cell.getAddress() + " has a formula without a value",
          "open the file in a spreadsheet program, and save it there");
    }
    if (cell.getType() == CellType.ERROR || "#N/A".equals(cell.getRawValue())) {
      return "";
    }
    return switch (cell.getValue()) {
      case null -> "";
      case BigDecimal number -> number(cell, number.doubleValue(), duration);
      case Boolean truth -> truth ? "1" : "0";
      default -> cell.getText();
    };
  }
}
