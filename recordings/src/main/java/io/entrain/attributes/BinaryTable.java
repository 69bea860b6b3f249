package io.entrain.attributes;

import de.siegmar.fastcsv.writer.CsvWriter;
import io.entrain.attributes.TableReader.Row;
import io.entrain.files.DataFileException;
import io.entrain.files.IoFailures;
import io.entrain.files.SafeText;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** A Parquet file or a sheet of a workbook, read row by row. Every failure is a {@link DataFileException} that names a remedy. */
final class BinaryTable implements Closeable {
  /** A step of the library that reads the file. */
  interface Step<T> {
    T run() throws IOException;
  }

  private final Path file;
  private final String format;
  private final String function;
  private final TypedRows rows;
  private final Deque<Row> ahead = new ArrayDeque<>();
  private long lines;

  /** {@code function}: that of pandas which reads this format. */
  BinaryTable(Path file, String format, String function, Step<TypedRows> opener) {
    this.file = file;
    this.format = format;
    this.function = function;
    rows = guarded(opener);
  }

  private <T> T guarded(Step<T> step) {
    try {
      return step.run();
    } catch (DataFileException e) {
      throw e;
    } catch (IOException | RuntimeException | LinkageError e) { // the last one if a native library for decompression cannot be loaded
      String what = "is " + format + " that cannot be read (" + SafeText.printable(IoFailures.rootCause(e)) + ")";
      throw new DataFileException(file, what, "unless it is damaged, " + TableFiles.conversion(file, function), e);
    }
  }

  long count() {
    return rows.count();
  }

  /** The first rows as texts, without blank ones. They remain to be read. */
  List<List<String>> peek(int count) {
    for (Optional<Row> row = read(); row.isPresent(); row = ahead.size() < count ? read() : Optional.empty()) {
      ahead.add(row.get());
    }
    return ahead.stream().filter(row -> !row.isBlank()).map(Row::cells).toList();
  }

  Optional<Row> next() {
    return ahead.isEmpty() ? read() : Optional.of(ahead.remove());
  }

  private Optional<Row> read() {
    return guarded(() -> Optional.ofNullable(rows.next())).map(values -> new Row(++lines, values));
  }

  /** The rows as CSV text, for tables without a header. It is produced while it is read, and closes this table. */
  BufferedReader text() {
    StringWriter pending = new StringWriter();
    CsvWriter writer = CsvWriter.builder().bufferSize(0).build(pending);
    return new BufferedReader(new Reader() {
      private long characters;

      @Override
      public int read(char[] target, int offset, int length) {
        StringBuffer text = pending.getBuffer();
        if (text.isEmpty()) {
          next().ifPresent(row -> writer.writeRecord(row.cells()));
          characters += text.length();
          TableLimits.requireCharacters(file, characters);
        }
        int count = Math.min(length, text.length());
        text.getChars(0, count, target, offset);
        text.delete(0, count);
        return count == 0 ? -1 : count;
      }

      @Override
      public void close() throws IOException {
        BinaryTable.this.close();
      }
    });
  }

  @Override
  public void close() throws IOException {
    rows.close();
  }
}
