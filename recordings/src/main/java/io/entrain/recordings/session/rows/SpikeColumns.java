package io.entrain.recordings.session.rows;

import io.entrain.attributes.TableReader;
import io.entrain.attributes.TableReader.Row;
import io.entrain.config.expression.Condition;
import io.entrain.files.DataFileException;
import io.entrain.recordings.session.Meaning;
import io.entrain.recordings.session.reading.Layout;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.Role;
import io.entrain.recordings.session.spikes.SpikeLists;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;

/** A table with a column of spike times for each unit, as spreadsheets and NeuroExplorer keep them. Short columns end with empty cells. */
public final class SpikeColumns {
  /** With fewer rows, the columns of another table could ascend by chance. */
  private static final int MIN_ROWS = 3;

  private final List<String> header;
  private final List<DoubleStream.Builder> columns;
  private final double[] last;
  private int rows;
  /** Number of rows whose times all come after those of the row before, as the events of trials do. */
  private int ordered;

  private SpikeColumns(List<String> header) {
    this.header = header;
    columns = header.stream().map(_ -> DoubleStream.builder()).toList();
    last = new double[header.size()];
    Arrays.fill(last, Double.NEGATIVE_INFINITY);
  }

  /** The meaning of such a table; empty if the file has another form, which as a rule shows within a few rows. */
  public static Optional<Layout> layout(Path file, String sheet, ReadingOptions options, ReadingLog log) {
    SpikeColumns table;
    try (TableReader reader = TableReader.openWithAnyHeader(file, sheet, _ -> {})) {
      if (reader.header().size() < 2 || Meaning.SPIKE_TIME.in(reader.header()).isPresent()) {
        return Optional.empty();
      }
      table = new SpikeColumns(reader.header());
      if (table.hasNoNames()) {
        table.add(reader.header());
      }
      for (Optional<Row> row = reader.next(); row.isPresent(); row = reader.next()) {
        if (!table.add(row.get().cells())) {
          return Optional.empty();
        }
      }
    } catch (DataFileException _) {
      return Optional.empty(); // the reader of the right form reports it
    }
    return table.rows < Math.max(MIN_ROWS, table.header.size()) || 2 * table.ordered > table.rows
        ? Optional.empty()
        : table.layout(options, log);
  }

  /** Whether the first row has times. Whole numbers are the names of units. */
  private boolean hasNoNames() {
    return header.stream().mapToDouble(Condition::number).anyMatch(number -> number % 1 > 0);
  }

  /** Adds a row; returns false if it has a text, or a time before the previous one that is no padding. */
  private boolean add(List<String> cells) {
    double latest = Arrays.stream(last).max().orElseThrow();
    boolean later = true;
    for (int column = 0; column < last.length; column++) {
      double time = Condition.number(cells.get(column));
      if (Double.isNaN(time) ? !cells.get(column).matches("(?i)|nan?") : time < last[column] && time != 0 && time != -1) {
        return false;
      }
      columns.get(column).add(time);
      later &= !(time < latest);
      last[column] = time > last[column] ? time : last[column];
    }
    rows++;
    ordered += later ? 1 : 0;
    return true;
  }

  private Optional<Layout> layout(ReadingOptions options, ReadingLog log) {
    List<double[]> trains = new ArrayList<>();
    List<String> ids = new ArrayList<>();
    for (int column = 0; column < last.length; column++) {
      Optional<double[]> times = SpikeLists.withoutPadding(columns.get(column).build().toArray());
      if (times.isEmpty()) {
        return Optional.empty();
      } else if (!header.get(column).isEmpty()) { // the index of pandas has no name
        trains.add(times.get());
        ids.add(hasNoNames() ? Integer.toString(column + 1) : header.get(column));
      }
    }
    if (trains.stream().allMatch(train -> train.length == rows)) {
      return Optional.empty(); // neurons do not all fire equally often
    }
    log.use("columns", Role.SPIKE_TIMES);
    log.note("each column is taken as the spike times of a unit");
    return Optional.of(new SpikeLists(trains.size(), 1, trains).layout(ids, options.inUnitOf(header.getLast(), log), log));
  }
}
