package io.entrain.fit.rates;

import io.entrain.recording.RecordedTableReader;
import io.entrain.recording.RecordedTables;
import io.entrain.recording.TableSize;
import io.entrain.recording.TargetSource;
import io.entrain.recording.TrialEvents.Event;
import java.util.Arrays;
import java.util.List;

/** Mean rates of which nothing else is known: neither trials nor events. */
public record RateTables(int neurons, int rows, double rowMs, List<float[]> tablesHz) implements RatesToLearn {
  /**
   * Reads all tables. Each column belongs to a neuron.
   *
   * @param rowMs time between two rows, which files do not say
   */
  public static RateTables read(TargetSource source, double rowMs) {
    TableSize size = TableSize.of(source);
    RecordedTables tables = RecordedTableReader.read(source.along(size.timeAxis()), size.rows(), size.columns());
    return new RateTables(tables.columns(), tables.rows(), rowMs, Arrays.stream(tables.tables()).map(EstimatedRates::single).toList());
  }

  @Override
  public int tasks() {
    return tablesHz.size();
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
