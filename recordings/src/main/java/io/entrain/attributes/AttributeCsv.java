package io.entrain.attributes;

import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.LineDelimiter;
import io.entrain.attributes.TableReader.Row;
import io.entrain.files.AtomicFile;
import io.entrain.files.DataFileException;
import io.entrain.files.IoFailures;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Reads and writes attribute tables as CSV files with a header. */
public final class AttributeCsv {
  /** Largest file that is read, bytes. */
  private static final long MAX_BYTES = 256L << 20;

  private AttributeCsv() {}

  /** As {@link #read(Path, Consumer)}, without notes. */
  public static AttributeTable read(Path file) {
    return read(file, _ -> {});
  }

  /**
   * Reads a table; see {@link TableReader}.
   *
   * @param notes receives what the user should know about the file
   * @throws DataFileException if the file cannot be read or is not a table with a header
   */
  public static AttributeTable read(Path file, Consumer<String> notes) {
    return read(file, () -> TableReader.open(file, notes), notes);
  }

  /** Reads one sheet of a workbook. */
  public static AttributeTable readSheet(Path file, String sheet, Consumer<String> notes) {
    return read(file, () -> TableReader.openSheet(file, sheet, notes), notes);
  }

  /** Reads a table whose cells are texts, in which a comma is never a part of a number. */
  public static AttributeTable readTexts(Path file) {
    return read(file, () -> TableReader.openTexts(file), _ -> {});
  }

  private static AttributeTable read(Path file, Supplier<TableReader> opener, Consumer<String> notes) {
    requireSmall(file);
    try (TableReader reader = opener.get()) {
      List<Row> rows = new ArrayList<>();
      long characters = 0;
      for (Optional<Row> row = reader.next(); row.isPresent(); row = reader.next()) {
        rows.add(row.get());
        characters += row.get().cells().stream().mapToInt(String::length).sum();
        TableLimits.requireCharacters(file, characters);
        TableLimits.requireCells(file, Math.max(rows.size(), reader.minRows()) * reader.header().size());
      }
      AttributeTable table = AttributeTable.ofRows(rows.size());
      for (int column : Indices.all(reader.header().size())) {
        String name = reader.header().get(column);
        if (table.columns().contains(AttributeTable.columnName(name))) {
          throw new DataFileException(file, "column " + name + " appears twice", "names of columns must differ");
        }
        DoubtfulCells.note(name, column, rows, notes);
        table = table.withTexts(name, row -> rows.get(row).text(column));
      }
      return table;
    }
  }

  private static void requireSmall(Path file) {
    try {
      if (Files.size(file) > MAX_BYTES) {
        throw new DataFileException(file, "has " + (Files.size(file) >> 20) + " MiB", "a table can have at most " + (MAX_BYTES >> 20));
      }
    } catch (IOException e) {
      throw IoFailures.reading(file, e);
    }
  }

  public static void write(Path file, AttributeTable table) {
    AtomicFile.writeText(file, text(table));
  }

  public static String text(AttributeTable table) {
    StringWriter text = new StringWriter();
    try (CsvWriter writer = CsvWriter.builder().lineDelimiter(LineDelimiter.LF).build(text)) {
      SpreadsheetText.writeRow(writer, table.columns());
      table.keys(table.columns()).forEach(row -> SpreadsheetText.writeRow(writer, row));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toString();
  }
}
