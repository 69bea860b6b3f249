package io.entrain.table;

import de.siegmar.fastcsv.writer.CsvWriter;
import io.entrain.attributes.SpreadsheetText;
import io.entrain.files.AtomicFile;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A table as comma-separated values (RFC 4180): a header line, then the rows. NaN gives an empty field. */
public final class CsvTable {
  private static final double LARGEST_WHOLE = 1e15;

  private final int columns;
  private final StringWriter text = new StringWriter();
  private final CsvWriter writer = CsvWriter.builder().bufferSize(0).build(text);

  CsvTable(String... names) {
    columns = names.length;
    SpreadsheetText.writeRow(writer, List.of(names));
  }

  /** Appends a row with a number or a text for each column. */
  void add(@Nullable Object... row) {
    if (row.length != columns) {
      throw new IllegalArgumentException(row.length + " cells for " + columns + " columns: " + Arrays.toString(row));
    }
    String[] fields = new String[columns];
    for (int i = 0; i < columns; i++) {
      fields[i] = row[i] instanceof Number number ? field(number.doubleValue()) : SpreadsheetText.escape(String.valueOf(row[i]));
    }
    writer.writeRecord(fields);
  }

  /** Writes the table to a file, and returns this file. */
  public Path write(Path file) {
    AtomicFile.writeText(file, toString());
    return file;
  }

  @Override
  public String toString() {
    return text.toString();
  }

  /** The shortest decimal that reads back as the same number; for values that were single precision, the same float. */
  private static String field(double value) {
    if (Double.isNaN(value)) {
      return "";
    }
    if (value == Math.rint(value) && Math.abs(value) < LARGEST_WHOLE) {
      return Long.toString((long) value);
    }
    return (float) value == value ? Float.toString((float) value) : Double.toString(value);
  }
}
