package io.entrain.session.spikes;

import io.entrain.config.ConfigException;
import io.entrain.session.storage.NumberGrid;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A table with a row for each spike: its time and the number of its unit. Only the values tell it from the activity of two units: times
 * ascend to the end.
 */
public record SpikeTable(double[] times, double[] units) {
  /** In shorter tables, the activity of a unit could ascend by chance. */
  private static final int LEAST_ROWS = 20;

  private static final int MAX_COLUMNS = 4;

  /**
   * Reads a table, whose spikes can also be its columns; empty if it is another one.
   *
   * @throws ConfigException if there are further columns, of which one could also be the unit
   */
  public static Optional<SpikeTable> in(String name, NumberGrid table) {
    return table.shape().length == 2 && Math.max(table.rows(), table.columns()) >= LEAST_ROWS ? any(name, table) : Optional.empty();
  }

  /** The tables of all trials; empty if one of them is another table. */
  public static Optional<List<SpikeTable>> in(String name, List<NumberGrid> trials) {
    List<SpikeTable> tables = new ArrayList<>();
    for (NumberGrid trial : trials) {
      if (trial.values().length == 0) {
        tables.add(new SpikeTable(new double[0], new double[0]));
      } else if (trial.shape().length == 2 && trial.columns() == 2) {
        any(name, trial).ifPresent(tables::add);
      }
    }
    return tables.size() == trials.size() && tables.stream().mapToInt(table -> table.times.length).sum() >= LEAST_ROWS
        ? Optional.of(tables)
        : Optional.empty();
  }

  private static Optional<SpikeTable> any(String name, NumberGrid table) {
    NumberGrid rows = table.rows() < table.columns() && table.rows() <= MAX_COLUMNS && table.rows() > 1 ? table.transposed() : table;
    if (rows.columns() < 2 || rows.columns() > MAX_COLUMNS) {
      return Optional.empty();
    }
    List<double[]> columns = IntStream.range(0, rows.columns()).mapToObj(rows::column).toList();
    Optional<double[]> times =
        columns.stream().filter(SpikeTable::ascends).max((left, right) -> Long.compare(different(left), different(right)));
    List<double[]> numbers = columns.stream().filter(column -> times.isPresent() && column != times.get() && areNumbers(column)).toList();
    if (times.isEmpty() || numbers.size() < columns.size() - 1) {
      return Optional.empty();
    } else if (numbers.size() > 1) {
      throw new ConfigException(
          name + " has a row for each spike and " + columns.size()
              + " columns; save the times as spike_times and the units as spike_clusters");
    }
    return Optional.of(new SpikeTable(times.get(), numbers.getFirst()));
  }

  private static long different(double[] numbers) {
    return Arrays.stream(numbers).distinct().count();
  }

  /** Whether numbers ascend to the end, like the times of spikes; few of these are the same. */
  private static boolean ascends(double[] numbers) {
    return 2 * different(numbers) > numbers.length && IntStream.range(1, numbers.length).allMatch(i -> numbers[i] >= numbers[i - 1]);
  }

  /** Whether numbers can be those of units. */
  private static boolean areNumbers(double[] numbers) {
    return Arrays.stream(numbers).allMatch(number -> number >= -1 && number == Math.rint(number)) && (numbers.length < LEAST_ROWS
        || 2 * different(numbers) <= numbers.length);
  }
}
