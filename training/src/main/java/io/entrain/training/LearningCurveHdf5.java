package io.entrain.training;

import io.entrain.engine.linalg.Vectors;
import io.entrain.files.DataFileException;
import io.entrain.files.IoFailures;
import io.entrain.files.LineReader;
import io.entrain.hdf5.ElementType;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5Writer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Converts the table of a learning curve to an HDF5 file. It has the datasets {@code loop} (from 1), {@code task} (from 0), {@code
 * elapsed_s}, {@code rate_hz}, {@code correlation}, {@code nan_neurons} (-1: not measured) and {@code digest}, one number per loop; {@code
 * task_correlation}, the last correlation of each task after each loop; and, if any loop was validated, the columns of the table with the
 * results, NaN for other loops. The table is read once for each dataset, so that only one line is in memory.
 */
final class LearningCurveHdf5 {
  private final Path table;
  private final LineReader lines;
  private final int rows;
  private final Hdf5Writer writer;
  private final List<String> columns;
  private @Nullable LearningCurveCsv loops;

  private LearningCurveHdf5(Path table, LineReader lines, int rows, Hdf5Writer writer) {
    this.table = table;
    this.lines = lines;
    this.rows = rows;
    this.writer = writer;
    columns = List.of(nextLine().split(",", -1));
  }

  /**
   * Writes the first rows of a table that has the columns of this release.
   *
   * @throws DataFileException if the table cannot be read, or the file cannot be written
   */
  static void write(Path table, int rows, int tasks, Path file, String parametersDigest) {
    try (LineReader lines = new LineReader(table)) {
      Hdf5Writer writer = new Hdf5Writer(FileHeader.current(parametersDigest));
      new LearningCurveHdf5(table, lines, rows, writer).addDatasets(tasks);
      writer.write(file);
    } catch (IOException e) {
      throw IoFailures.reading(table, e);
    } catch (UncheckedIOException e) {
      throw IoFailures.reading(table, Objects.requireNonNull(e.getCause()));
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      throw changed(table, e);
    }
  }

  private void addDatasets(int tasks) {
    addIntegers("loop", Integer::parseInt);
    addIntegers("task", cell -> Integer.parseInt(cell) - 1);
    addNumbers("elapsed_s");
    addNumbers("rate_hz");
    addNumbers("correlation");
    addIntegers("nan_neurons", cell -> cell.isEmpty() ? LoopSummary.NOT_MEASURED : Integer.parseInt(cell));
    add("digest", ElementType.INT64, cell -> new long[] {HexFormat.fromHexDigitsToLong(cell)});
    writer.blocks("task_correlation", ElementType.FLOAT64, new long[] {rows, tasks}, rows, row -> taskCorrelations(row, tasks));
    LearningCurveCsv.VALIDATION_COLUMNS.stream().filter(columns::contains).forEach(this::addNumbers);
    writer.unit("elapsed_s", "s").unit("rate_hz", "Hz");
  }

  private void addIntegers(String column, ToIntFunction<String> value) {
    add(column, ElementType.INT32, cell -> new int[] {value.applyAsInt(cell)});
  }

  private void addNumbers(String column) {
    add(column, ElementType.FLOAT64, cell -> new double[] {LearningCurveCsv.number(cell)});
  }

  private void add(String column, ElementType type, Function<String, Object> value) {
    int index = columns.indexOf(column);
    writer.blocks(column, type, new long[] {rows}, rows, row -> {
      if (row == 0) {
        rewind();
      }
      return value.apply(nextLine().split(",", index + 2)[index]);
    });
  }

  /** NaN for a task that the loop lacks. */
  private double[] taskCorrelations(int row, int tasks) {
    if (row == 0) {
      rewind();
    }
    try {
      List<Double> last = required(Objects.requireNonNull(loops).next()).correlations().last();
      return Vectors.of(tasks, task -> task < last.size() ? last.get(task) : Double.NaN);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Continues after the header. */
  private void rewind() {
    try {
      loops = new LearningCurveCsv(table, lines);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String nextLine() {
    try {
      return required(lines.next()).stripTrailing();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private <T> T required(@Nullable T row) {
    if (row == null) {
      throw changed(table, null);
    }
    return row;
  }

  private static DataFileException changed(Path table, @Nullable Throwable cause) {
    return new DataFileException(table, "learning curve", "was changed by another program", cause);
  }
}
