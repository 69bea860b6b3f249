package io.entrain.recordings;

import io.entrain.config.ConfigException;
import io.entrain.files.DataFileException;
import io.entrain.files.SafeText;
import io.entrain.recordings.TargetSource.Activity;
import io.entrain.recordings.TargetSource.Rows;
import io.entrain.recordings.TargetSource.TimeAxis;
import io.entrain.recordings.session.BinnedRecording;
import io.entrain.recordings.session.format.StoredTables;
import io.entrain.recordings.session.storage.AxisOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads recorded activity from tables in files of any format. Never crops or pads: data of the wrong size is rejected. */
public final class RecordedTableReader {
  private static final int MAX_COLUMNS_SHOWN = 10;

  /** Whether the tables are to be learned, and not the rates of feed-forward neurons. */
  private final boolean targets;
  private final boolean rates;
  private final NeuronMap map;

  /** Whether the user chose the rows; if not, the files must have exactly as many as are needed. */
  private final boolean rowsGiven;
  private final int firstRow;
  private final int rows;

  private final List<double[]> tables = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private int columns = -1;

  private RecordedTableReader(boolean targets, boolean rates, Optional<Rows> chosen, int rows, NeuronMap map) {
    this.targets = targets;
    this.rates = rates;
    this.rows = rows;
    this.map = map;
    rowsGiven = chosen.isPresent();
    firstRow = chosen.map(Rows::first).orElse(0);
    chosen.ifPresent(given -> {
      String text = "--rows " + given.first() + ":" + given.last();
      if (given.first() < 0 || given.count() < 1) {
        throw new ConfigException(text + ": must be the first and the last row, counted from 0");
      } else if (given.count() != rows) {
        throw new ConfigException(
            text + ": selects " + given.count() + " rows, but " + rows + " are needed (train_duration / learn_every)");
      }
    });
  }

  /**
   * Reads and checks all target files.
   *
   * @param rowsNeeded rows per task, {@code TimeConfig.targetRows}
   * @throws DataFileException if a file cannot be read, or its data has the wrong size or invalid values
   * @throws ConfigException if the chosen rows are invalid
   */
  public static RecordedTables read(TargetSource source, int rowsNeeded, int neurons) {
    NeuronMap map = source.neuronMap().map(dataset -> NeuronMap.read(dataset, neurons)).orElseGet(() -> NeuronMap.identity(neurons));
    return new RecordedTableReader(true, source.activity() instanceof Activity.Rates, source.rows(), rowsNeeded, map)
        .read(source.files().stream().map(path -> new TableFile(path, source.dataset())).toList(), source.timeAxis(), source.tasks());
  }

  /** As {@link #read(TargetSource, int, int)}, for the rates of {@code neurons} feed-forward neurons. */
  public static RecordedTables read(FeedForwardSource source, int rowsNeeded, int neurons) {
    return new RecordedTableReader(false, true, source.rows(), rowsNeeded, NeuronMap.identity(neurons))
        .read(source.files(), source.timeAxis(), List.of());
  }

  /** {@code tasks}: those to be returned; empty: all. */
  private RecordedTables read(List<TableFile> files, Optional<TimeAxis> timeAxis, List<Integer> tasks) {
    for (TableFile given : files) {
      try (StoredTables file = StoredTables.open(given.path())) {
        TableDataset dataset = TableDataset.of(file, given.dataset(), targets, this::fits);
        if (files.size() > 1 && dataset.values().shape().length > 2) {
          throw dataset.refusal("", "must have 2 dimensions, because each file contains one condition");
        }
        boolean timeFirst =
            isTimeFirst(dataset, dataset.timeAxis(timeAxis).or(() -> ConvertedRecording.targets(file.path()).map(_ -> TimeAxis.FIRST)));
        long found = timeFirst ? dataset.last() : dataset.first();
        if (found > Integer.MAX_VALUE / rows) {
          throw dataset.refusal(" has " + found + " columns", "too many for one table");
        } else if (columns >= 0 && columns != found) {
          throw dataset.refusal(" has " + found + " columns", "must have " + columns + ", like " + files.getFirst().path());
        }
        columns = (int) found;
        readTables(dataset, timeFirst);
      }
    }
    for (int task : tasks) {
      if (task >= tables.size()) {
        throw new ConfigException("`itasks`: there is no condition %d; the files have %d".formatted(task + 1, tables.size()));
      }
    }
    Stream<double[]> chosen = tasks.isEmpty() ? tables.stream() : tasks.stream().map(tables::get);
    return new RecordedTables(rows, columns, chosen.toArray(double[][]::new), map.columns(), notes);
  }

  private boolean fits(long[] shape) {
    return fits(shape[shape.length - 2], shape[shape.length - 1]) || fits(shape[shape.length - 1], shape[shape.length - 2]);
  }

  private boolean fits(long rowsFound, long columnsFound) {
    return rowsFit(rowsFound) && map.fits(columnsFound);
  }

  private boolean rowsFit(long found) {
    return rowsGiven ? found >= firstRow + (long) rows : found == rows;
  }

  /**
   * Finds the time axis from the user's choice or from the sizes. If only one axis has the right size, the other one is reported.
   *
   * @throws DataFileException if the sizes fit neither axis, or both
   */
  private boolean isTimeFirst(TableDataset dataset, Optional<TimeAxis> chosen) {
    long first = dataset.first();
    long last = dataset.last();
    String neededRows = rowsGiven
        ? "rows " + firstRow + " to " + (firstRow + rows - 1) + " (counted from 0)"
        : rows + " rows (train_duration / learn_every)";
    String neededColumns = map.complete()
        ? map.columns().length + " columns, one per " + (targets ? "neuron" : "feed-forward neuron")
        : "at least " + map.columnsNeeded() + " columns for the neuron map";
    boolean timeFirst;
    if (chosen.isPresent()) {
      timeFirst = chosen.get() == TimeAxis.FIRST;
    } else if (map.fits(first) != map.fits(last)) {
      timeFirst = map.fits(last);
    } else if (rowsFit(first) != rowsFit(last)) {
      timeFirst = rowsFit(first);
    } else {
      throw fits(first, last)
          ? dataset.openTimeAxis()
          : dataset.refusal(" has the wrong size", "needs " + neededRows + " and " + neededColumns);
    }
    long rowsFound = timeFirst ? first : last;
    long columnsFound = timeFirst ? last : first;
    if (!map.fits(columnsFound)) {
      String advice = targets ? "; to train only some neurons, use --neuron-map" : "; or set LX = " + columnsFound + " in entrain.conf";
      throw dataset.refusal(" has " + columnsFound + " columns", "needs " + neededColumns + (map.complete() ? advice : ""));
    } else if (!rowsFit(rowsFound)) {
      String advice = !rowsGiven && rowsFound > rows ? "; choose them, for instance with --rows 0:" + (rows - 1) : "";
      throw dataset.refusal(" has " + rowsFound + " rows", "needs " + neededRows + advice);
    }
    return timeFirst;
  }

  private void readTables(TableDataset dataset, boolean timeFirst) {
    boolean single = dataset.values().shape().length == 2;
    long tasks = single ? 1 : dataset.values().shape()[0];
    dataset.values().requirePlausible(tasks * rows * columns);
    for (long task = 0; task < tasks; task++) {
      long start = task * dataset.first() * dataset.last();
      double[] table = new double[rows * columns];
      if (timeFirst) {
        dataset.values().read(start + (long) firstRow * columns, table, 0, table.length);
      } else {
        for (int column = 0; column < columns; column++) {
          dataset.values().read(start + column * dataset.last() + firstRow, table, column * rows, rows);
        }
        table = AxisOrder.reverse(table, new long[] {columns, rows});
      }
      requireValid(dataset, single ? "" : ", condition " + (task + 1) + ",", table);
      noteConstantColumns(table);
      tables.add(table);
    }
  }

  /** Checks the columns that are used. Rates that are negative by a rounding error become 0. */
  private void requireValid(TableDataset dataset, String task, double[] table) {
    double least = BinnedRecording.leastError(table);
    Arrays.setAll(table, i -> rates && table[i] < 0 && table[i] >= least ? 0 : table[i]);
    int[] used = map.used();
    for (int row = 0; row < rows; row++) {
      for (int column : used) {
        double value = table[row * columns + column];
        if (!Double.isFinite(value) || rates && value < 0) {
          throw dataset.refusal(
              task + " contains " + value + " in row " + (firstRow + row) + ", column " + column + " (counted from 0)", ruleAgainst(value));
        }
      }
    }
  }

  private String ruleAgainst(double value) {
    if (Double.isNaN(value)) {
      return targets ? "targets must be numbers; --neuron-map can exclude the column" : "rates must be numbers";
    }
    return Double.isFinite(value) ? "rates must not be negative" : (targets ? "targets" : "rates") + " must be finite";
  }

  private void noteConstantColumns(double[] table) {
    List<Integer> constant = Arrays.stream(map.used())
        .filter(column -> IntStream.range(1, rows).allMatch(row -> table[row * columns + column] == table[column])).boxed().toList();
    if (targets && !constant.isEmpty()) {
      notes.add(
          "condition %d: %s constant and will have no correlation: %s (counted from 0); columns are neurons".formatted(
              tables.size() + 1, constant.size() == 1 ? "1 column is" : constant.size() + " columns are",
              SafeText.list(constant, MAX_COLUMNS_SHOWN, String::valueOf)));
    }
  }
}
