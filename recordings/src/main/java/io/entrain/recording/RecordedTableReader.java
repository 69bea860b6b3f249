package io.entrain.recording;

import io.entrain.config.ConfigException;
import io.entrain.files.DataFileException;
import io.entrain.hdf5.Shapes;
import io.entrain.session.format.StoredTables;
import io.entrain.session.format.StoredTables.Table;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads recorded activity from tables in files of any format. Never crops or pads: data of the wrong size is rejected. */
public final class RecordedTableReader {
  private final TableKind kind;
  private final List<TableFile> files;
  private final Optional<TargetSource.TimeAxis> timeAxis;
  private final RowRange range;
  private final NeuronMap map;
  private final List<double[]> tables = new ArrayList<>();
  private int columns = -1;

  private RecordedTableReader(
      TableKind kind, List<TableFile> files, Optional<TargetSource.TimeAxis> timeAxis, RowRange range, NeuronMap map) {
    this.kind = kind;
    this.files = files;
    this.timeAxis = timeAxis;
    this.range = range;
    this.map = map;
  }

  /**
   * Reads and checks all target files.
   *
   * @param rowsNeeded rows per task, {@code TimeConfig.targetRows}
   * @throws DataFileException if a file cannot be read, or its data has the wrong size or invalid values
   * @throws ConfigException if the chosen rows are invalid
   */
  public static RecordedTables read(TargetSource source, int rowsNeeded, int neurons) {
    RowRange range = RowRange.of(source.rows(), rowsNeeded);
    NeuronMap map = source.neuronMap().map(dataset -> NeuronMap.read(dataset, neurons)).orElseGet(() -> NeuronMap.identity(neurons));
    List<TableFile> files = source.files().stream().map(path -> new TableFile(path, source.dataset())).toList();
    RecordedTables all = new RecordedTableReader(TableKind.of(source.activity()), files, source.timeAxis(), range, map).read();
    for (int task : source.tasks()) {
      if (task >= all.tasks()) {
        throw new ConfigException("`itasks`: there is no task %d; the files have %d".formatted(task + 1, all.tasks()));
      }
    }
    double[][] chosen = source.tasks().stream().map(task -> all.tables()[task]).toArray(double[][]::new);
    return chosen.length == 0 ? all : new RecordedTables(all.rows(), all.columns(), chosen, all.columnOfNeuron(), all.notes());
  }

  /** As {@link #read(TargetSource, int, int)}, for the rates of {@code neurons} feed-forward neurons. */
  public static RecordedTables read(FeedForwardSource source, int rowsNeeded, int neurons) {
    RowRange range = RowRange.of(source.rows(), rowsNeeded);
    return new RecordedTableReader(TableKind.FEED_FORWARD_RATES, source.files(), source.timeAxis(), range, NeuronMap.identity(neurons))
        .read();
  }

  private RecordedTables read() {
    List<String> notes = new ArrayList<>();
    for (TableFile given : files) {
      try (StoredTables file = StoredTables.open(given.path())) {
        readTables(file, TableDatasets.choose(file, given.dataset(), kind, this::fits), notes);
      }
    }
    return new RecordedTables(range.count(), columns, tables.toArray(double[][]::new), map.columns(), notes);
  }

  /** Whether the tables can have this shape. */
  private boolean fits(long[] shape) {
    long first = shape[shape.length - 2];
    long last = shape[shape.length - 1];
    return range.fits(first) && map.fits(last) || range.fits(last) && map.fits(first);
  }

  private void readTables(StoredTables file, String name, List<String> notes) {
    Table dataset = file.table(name);
    long[] shape = dataset.shape();
    String what = "dataset " + name + " (" + Shapes.describe(shape) + ")";
    boolean single = shape.length == 2;
    if (!single && files.size() > 1) {
      throw new DataFileException(file.path(), what, "must have 2 dimensions, because each file contains one task");
    }
    if (!single && shape[0] == 0) {
      throw new DataFileException(file.path(), what, "must contain at least one task");
    }
    long first = shape[shape.length - 2];
    long last = shape[shape.length - 1];
    boolean timeFirst =
        new TableAxes(file.path(), what, kind, range, map).timeAxis(first, last, timeAxis.or(() -> writtenAxis(file.path())))
            == TargetSource.TimeAxis.FIRST;
    long tasks = single ? 1 : shape[0];
    requireSameColumns(file.path(), what, timeFirst ? last : first);
    dataset.requirePlausible(tasks * range.count() * columns);
    RecordedTableCheck check = new RecordedTableCheck(kind, range.count(), columns, range.first(), map.used());
    for (long task = 0; task < tasks; task++) {
      double[] table = timeFirst ? rows(dataset, task * first * last) : transposedRows(dataset, task * first * last, last);
      check.requireValid(file.path(), single ? what : what + ", task " + (task + 1) + ",", table);
      if (kind.isTarget()) {
        notes.addAll(check.constantColumns(tables.size(), table));
      }
      tables.add(table);
    }
  }

  /** The time axis in files that {@code entrain convert} wrote. */
  private static Optional<TargetSource.TimeAxis> writtenAxis(Path file) {
    return ConvertedRecording.targets(file).map(_ -> TargetSource.TimeAxis.FIRST);
  }

  private void requireSameColumns(Path file, String what, long found) {
    if (found > Integer.MAX_VALUE / range.count()) {
      throw new DataFileException(file, what + " has " + found + " columns", "too many for one table");
    }
    if (columns >= 0 && columns != found) {
      throw new DataFileException(
          file, what + " has " + found + " columns", "must have " + columns + ", like " + files.getFirst().path());
    }
    columns = (int) found;
  }

  private double[] rows(Table dataset, long start) {
    double[] table = new double[Math.multiplyExact(range.count(), columns)];
    dataset.read(start + (long) range.first() * columns, table, 0, table.length);
    return table;
  }

  private double[] transposedRows(Table dataset, long start, long rowsInFile) {
    double[] table = new double[Math.multiplyExact(range.count(), columns)];
    double[] series = new double[range.count()];
    for (int column = 0; column < columns; column++) {
      dataset.read(start + column * rowsInFile + range.first(), series, 0, series.length);
      for (int row = 0; row < series.length; row++) {
        table[row * columns + column] = series[row];
      }
    }
    return table;
  }
}
