package io.entrain.result;

import de.siegmar.fastcsv.writer.CsvWriter;
import io.entrain.attributes.SpreadsheetText;
import io.entrain.files.AtomicFile;
import io.entrain.perturbation.Estimate;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A table as comma-separated values (RFC 4180): a header line, then the rows. NaN gives an empty field. */
public final class CsvTable {
  private static final double LARGEST_WHOLE = 1e15;

  private final int columns;
  private final StringWriter text = new StringWriter();
  private final CsvWriter writer = CsvWriter.builder().bufferSize(0).build(text);

  public CsvTable(String... names) {
    columns = names.length;
    SpreadsheetText.writeRow(writer, List.of(names));
  }

  /** Appends a row. A number or a text fills one column, an estimate two, with its mean and its error, and a list those of its cells. */
  public void add(@Nullable Object... row) {
    List<String> fields = new ArrayList<>();
    addFields(Arrays.asList(row), fields);
    if (fields.size() != columns) {
      throw new IllegalArgumentException(fields.size() + " cells for " + columns + " columns: " + fields);
    }
    writer.writeRecord(fields);
  }

  private static void addFields(@Nullable Object cell, List<String> fields) {
    switch (cell) {
      case List<?> cells -> cells.forEach(each -> addFields(each, fields));
      case Estimate(double mean, double error) -> addFields(List.of(mean, error), fields);
      case Number number -> fields.add(field(number.doubleValue()));
      case null, default -> fields.add(SpreadsheetText.escape(String.valueOf(cell)));
    }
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
