package io.entrain.attributes;

import io.entrain.files.DataFileException;
import io.entrain.files.SafeText;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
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

/** Reads a sheet of an Excel workbook. Formulas have the values that were saved with them, and times become seconds. */
final class WorkbookRows {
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

  private WorkbookRows() {}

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

  /** Passes on each row, also the empty ones, so that messages name the rows as Excel numbers them. All are equally long. */
  static void read(Path file, String name, Consumer<List<String>> rows, Consumer<String> notes) throws IOException {
    try (ReadableWorkbook workbook = new ReadableWorkbook(file.toFile(), new ReadingOptions(hasStyles(file), false))) {
      List<Sheet> sheets = visible(workbook);
      Sheet sheet = sheets.stream().filter(each -> name.isEmpty() || each.getName().equals(name)).findFirst().orElseThrow();
      if (sheets.size() > 1 && name.isEmpty()) {
        notes.accept(file + " has " + sheets.size() + " sheets; the first one is read: " + SafeText.quoted(sheet.getName()));
      }
      int columns;
      try (Stream<Row> all = sheet.openStream()) {
        columns = all.mapToInt(Row::getCellCount).max().orElse(0);
      }
      BitSet durations = durations(sheet);
      durations.stream().forEach(
          column -> notes.accept(
              "column " + (column + 1) + " of " + file
                  + " has fractions of days, as pandas writes durations; they are converted to seconds"));
      int epoch = workbook.isDate1904() ? UNIX_EPOCH - EPOCH_1904 : UNIX_EPOCH;
      try (Stream<Row> all = sheet.openStream()) {
        int[] written = {0};
        all.forEach(row -> {
          while (++written[0] < row.getRowNum()) {
            rows.accept(List.of(""));
          }
          rows.accept(
              IntStream.range(0, columns)
                  .mapToObj(i -> row.getOptionalCell(i).map(cell -> text(file, cell, durations.get(i), epoch)).orElse("")).toList());
        });
      }
    }
  }

  /** The columns in which all numbers are fractions below 1, but are shown as whole numbers. Nobody formats numbers so. */
  private static BitSet durations(Sheet sheet) throws IOException {
    BitSet fractions = new BitSet();
    BitSet others = new BitSet();
    try (Stream<Row> all = sheet.openStream()) {
      all.flatMap(Row::stream).filter(Objects::nonNull).forEach(cell -> {
        if (cell.getValue() instanceof BigDecimal number && number.signum() != 0) {
          boolean whole = Objects.equals(cell.getDataFormatId(), WHOLE_FORMAT) || "0".equals(cell.getDataFormatString());
          (whole && Math.abs(number.doubleValue()) < 1 ? fractions : others).set(cell.getColumnIndex());
        }
      });
    }
    fractions.andNot(others);
    return fractions;
  }

  /** A time becomes seconds, a date its ISO text, and a date with a time the seconds since 1970. */
  private static String number(Cell cell, double value, boolean duration, int epoch) {
    String format = LITERALS.matcher(Objects.requireNonNullElse(cell.getDataFormatString(), "").toLowerCase(Locale.ROOT)).replaceAll("");
    int id = Objects.requireNonNullElse(cell.getDataFormatId(), 0);
    boolean time = TIME_FORMATS.contains(id) || format.matches(".*[hs].*");
    boolean date = DATE_FORMATS.contains(id) || format.matches(".*[yd].*");
    if (date && !time && value == Math.rint(value)) {
      return LocalDate.ofEpochDay((long) value - epoch).toString();
    }
    return AttributeTable.cell(date || time || duration ? Math.rint((date ? value - epoch : value) * DAY_S * 1e6) / 1e6 : value);
  }

  private static String text(Path file, Cell cell, boolean duration, int epoch) {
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
      case BigDecimal number -> number(cell, number.doubleValue(), duration, epoch);
      case Boolean truth -> truth ? "1" : "0";
      default -> cell.getText();
    };
  }
}
