package io.entrain.training.experiment;

import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.TimeConfig;
import io.entrain.recordings.FeedForwardSource;
import io.entrain.recordings.RecordedTableReader;
import io.entrain.recordings.RecordedTables;
import java.util.Optional;

/**
 * Where the rates of the feed-forward neurons come from.
 *
 * @param recording recorded rates (Hz), one table for each task or one for all; empty if a plugin generates them
 */
public record FeedForwardPlan(Optional<RecordedTables> recording) {
  /** Rates that a plugin generates. */
  public static FeedForwardPlan generated() {
    return new FeedForwardPlan(Optional.empty());
  }

  /** Reads and checks the files. To be called first, so that errors are reported before long computations. */
  public static FeedForwardPlan read(ExperimentConfig config, FeedForwardSource source) {
    int neurons = config.population().feedForward();
    if (neurons == 0) {
      throw new ConfigException(
          "--feedforward-rates: there are no feed-forward neurons; set LX in entrain.conf to the number of neurons in the files");
    }
    RecordedTables tables = RecordedTableReader.read(source, config.time().targetRows(), neurons);
    RateCheck.requirePossible(config, source, tables);
    return new FeedForwardPlan(Optional.of(tables));
  }

  /** Number of tables: one for each task, or 1 if the rates are the same for all tasks. */
  public int tables() {
    return recording.map(RecordedTables::tasks).orElse(1);
  }

  /** The recorded rates, with a table for each task. A row holds until the next update of the weights. */
  static TableWriter.Generator recorded(RecordedTables tables, TimeConfig time) {
    return (table, neuron, rows) -> {
      for (int row = 0; row < rows.length; row++) {
        int update = row * time.feedForwardInterval() / time.learningInterval();
        rows[row] = tables.value(table, Math.min(update, tables.rows() - 1), neuron);
      }
    };
  }
}
