package io.entrain.fit.rates;

import io.entrain.fit.data.RateTable;
import io.entrain.recordings.RecordedTableReader;
import io.entrain.recordings.RecordedTables;
import io.entrain.recordings.TableSize;
import io.entrain.recordings.TargetSource;
import io.entrain.recordings.TrialEvents.Event;
import java.util.List;

/** Mean rates of which nothing else is known: neither trials nor events. */
public record GivenRates(RateTable table, double rowMs) implements RatesToLearn {
  /**
   * Reads all tables. Each column belongs to a neuron.
   *
   * @param rowMs time between two rows, which files do not say
   */
  public static GivenRates read(TargetSource source, double rowMs) {
    TableSize size = TableSize.of(source);
    RecordedTables tables = RecordedTableReader.read(source.along(size.timeAxis()), size.rows(), size.columns());
    return new GivenRates(RateTable.ofStoredDoubles(List.of(tables.tables()), tables.columns()), rowMs);
  }

  @Override
  public int tasks() {
    return table.conditions();
  }

  @Override
  public int rows() {
    return table.bins();
  }

  @Override
  public int neurons() {
    return table.neurons();
  }

  @Override
  public List<Event> events() {
    return List.of();
  }

  @Override
  public boolean differBetweenTasks(double untilMs) {
    return false;
  }
}
