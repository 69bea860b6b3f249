package io.entrain.attributes;

import io.entrain.files.SafeText;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;
import org.dhatim.fastexcel.reader.Sheet;
import org.dhatim.fastexcel.reader.SheetVisibility;

/** Reads the first visible sheet of an Excel workbook. Formulas have the values that were saved with them. */
final class WorkbookRows {
  private WorkbookRows() {}

  /** Passes on each row, also the empty ones, so that messages name the rows as Excel numbers them. All are equally long. */
  static void read(Path file, Consumer<List<String>> rows, Consumer<String> notes) throws IOException {
    try (ReadableWorkbook workbook = new ReadableWorkbook(file.toFile())) {
      List<Sheet> sheets = workbook.getSheets().filter(sheet -> sheet.getVisibility() == SheetVisibility.VISIBLE).toList();
      Sheet sheet = sheets.getFirst();
      if (sheets.size() > 1) {
        notes.accept(file + " has " + sheets.size() + " sheets; the first one is read: " + SafeText.quoted(sheet.getName()));
      }
      int columns;
      try (Stream<Row> all = sheet.openStream()) {
        columns = all.mapToInt(Row::getCellCount).max().orElse(0);
      }
      try (Stream<Row> all = sheet.openStream()) {
        int[] written = {0};
        all.forEach(row -> {
          while (++written[0] < row.getRowNum()) {
            rows.accept(List.of(""));
          }
          rows.accept(IntStream.range(0, columns).mapToObj(i -> row.getOptionalCell(i).map(WorkbookRows::text).orElse("")).toList());
        });
      }
    }
  }

  private static String text(Cell cell) {
    return switch (cell.getValue()) {
      case null -> "";
      case BigDecimal number -> AttributeTable.cell(number.doubleValue());
      case Boolean truth -> truth ? "1" : "0";
      default -> cell.getText();
    };
  }
}
