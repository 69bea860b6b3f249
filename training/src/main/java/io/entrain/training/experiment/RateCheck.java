package io.entrain.training.experiment;

import io.entrain.config.ExperimentConfig;
import io.entrain.files.DataFileException;
import io.entrain.recordings.FeedForwardSource;
import io.entrain.recordings.RecordedTables;
import io.entrain.recordings.TableFile;
import io.entrain.recordings.TargetSource;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.DoublePredicate;

/**
 * Rejects recorded rates that neurons cannot have.
 *
 * @param files one file per table, or one for all
 * @param rows the rows of the files that are in the tables; empty: all
 */
record RateCheck(List<Path> files, Optional<TargetSource.Rows> rows, RecordedTables tables) {
  /**
   * Compares the target rates of all trained neurons with the maximum rate. After a spike, a neuron is silent for {@code refrac} and can
   * fire again one time step later.
   *
   * @throws DataFileException if a rate is not below the maximum
   */
  static void requireReachable(ExperimentConfig config, TargetSource source, RecordedTables tables) {
    double refracMs = config.dynamics().cell().refracMs();
    double limitHz = 1000 / ((config.time().steps(refracMs) + 1) * config.time().dtMs());
    String rule = "must be below %.5g Hz, the limit 1/(refrac + dt) for refrac = %s ms; rates must be in Hz";
    new RateCheck(source.files(), source.rows(), tables)
        .require("neuron", rateHz -> rateHz < limitHz, String.format(Locale.ROOT, rule, limitHz, refracMs));
  }

  /**
   * Checks the rates of feed-forward neurons, which fire at most once in a time step.
   *
   * @throws DataFileException if a rate is too high
   */
  static void requirePossible(ExperimentConfig config, FeedForwardSource source, RecordedTables tables) {
    double highestHz = 1000 / config.time().dtMs();
    new RateCheck(source.files().stream().map(TableFile::path).toList(), source.rows(), tables)
        .require(
            "feed-forward neuron", rateHz -> rateHz <= highestHz,
            String.format(Locale.ROOT, "must be at most %.5g Hz, one spike per time step; rates must be in Hz", highestHz));
  }

  private void require(String neurons, DoublePredicate possible, String rule) {
    for (int task = 0; task < tables.tasks(); task++) {
      for (int neuron = 0; neuron < tables.columnOfNeuron().length; neuron++) {
        int column = tables.columnOfNeuron()[neuron];
        for (int row = 0; column >= 0 && row < tables.rows(); row++) {
          double rateHz = tables.value(task, row, column);
          if (!possible.test(rateHz)) {
            int rowInFile = rows.map(TargetSource.Rows::first).orElse(0) + row;
            String what = "the rate of %s %d in condition %d (row %d, column %d, counted from 0) is %.5g Hz";
            throw new DataFileException(
                files.get(files.size() == 1 ? 0 : task),
                String.format(Locale.ROOT, what, neurons, neuron + 1, task + 1, rowInFile, column, rateHz), rule);
          }
        }
      }
    }
  }
}
