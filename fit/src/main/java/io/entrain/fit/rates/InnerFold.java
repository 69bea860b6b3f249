package io.entrain.fit.rates;

import io.entrain.attributes.Indices;
import io.entrain.comparison.SpikeTrains;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.recordings.TrialSplit;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A fold of the cross-validation within the training trials.
 *
 * @param trials the trials from which rates are estimated
 * @param training their PSTH
 * @param validation the PSTH of the other trials, which judge the estimate
 */
record InnerFold(SpikeTrains trials, Psth training, Psth validation) {
  private static final int FOLDS = 5;

  /** An estimate needs this many trials of each task, so tasks without more are not validated. */
  private static final int MIN_TRIALS = 2;

  /** The width of the bins in which fits are scored. */
  private static final double SCORE_BIN_MS = 50;

  /** Errors within such a bin have this weight. Without any, the time course within bins would be left to chance. */
  private static final double WITHIN_BIN_WEIGHT = 0.5;

  /** Deals the trials of each task to the folds in turn, or in blocks if they overlap. There are none if no task has trials to spare. */
  static List<InnerFold> of(SpikeTrains spikes, int rows, double rowMs) {
    int[] all = Indices.all(spikes.trials().size());
    SpikeTrains byTask = spikes.select(Indices.sortedBy(all, trial -> spikes.trials().get(trial).task()));
    TrialSplit split = byTask.divide(FOLDS, Arrays.stream(all).map(trial -> trial % FOLDS).toArray());
    List<TrialSplit.Fold> folds = IntStream.range(0, FOLDS).mapToObj(fold -> split.fold(fold, byTask.taskOfTrials(), MIN_TRIALS)).toList();
    if (folds.stream().allMatch(fold -> fold.validation().length == 0)) {
      return List.of();
    }
    return Parallel.map(folds, fold -> {
      SpikeTrains training = byTask.select(fold.training());
      return new InnerFold(
          training, Psth.of(training.trials(), spikes.tasks(), spikes.neurons(), rows, rowMs),
          Psth.of(byTask.select(fold.validation()).trials(), spikes.tasks(), spikes.neurons(), rows, rowMs));
    });
  }

  /** The standard deviation of the rate of each neuron in one row of one trial, from the differences between folds. */
  static double[] noiseHz(List<InnerFold> folds) {
    double[] squares = new double[folds.getFirst().training.neurons()];
    int[] counts = new int[squares.length];
    for (InnerFold fold : folds) {
      for (int row = 0; row < fold.training.trials().length; row++) {
        for (int i = 0; i < squares.length; i++) {
          double inverseTrials = 1 / fold.training.trials()[row][i] + 1 / fold.validation.trials()[row][i];
          if (Double.isFinite(inverseTrials)) {
            double difference = fold.training.rateHz(row, i) - fold.validation.rateHz(row, i);
            squares[i] += difference * difference / inverseTrials;
            counts[i]++;
          }
        }
      }
    }
    return Vectors.of(squares.length, i -> Math.sqrt(squares[i] / Math.max(1, counts[i])));
  }

  /**
   * Replaces estimated rates by their weighted errors, and returns them. The sum of their squares over all folds is the loss, in which each
   * task counts equally, as it does in the score.
   */
  double[][] toResiduals(double[][] ratesHz) {
    int rows = training.rows();
    int rowsPerBin = (int) Math.max(1, Math.round(SCORE_BIN_MS / training.rowMs()));
    for (int task = 0; task < training.tasks(); task++) {
      for (int first = 0; first < rows; first += rowsPerBin) {
        toResiduals(ratesHz, task * rows + first, task * rows + Math.min(rows, first + rowsPerBin));
      }
    }
    return ratesHz;
  }

  private void toResiduals(double[][] table, int first, int end) {
    double[] means = new double[training.neurons()];
    for (int row = first; row < end; row++) {
      for (int i = 0; i < means.length; i++) {
        double own = validation.trials()[row][i];
        double error = own > 0 ? (table[row][i] - validation.rateHz(row, i)) * Math.sqrt(own / (own + training.trials()[row][i])) : 0;
        means[i] += error;
        table[row][i] = WITHIN_BIN_WEIGHT * error;
      }
    }
    for (int row = first; row < end; row++) {
      Vectors.addScaled(table[row], means, (1 - WITHIN_BIN_WEIGHT) / (end - first));
    }
  }
}
