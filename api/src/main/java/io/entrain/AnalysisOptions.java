package io.entrain;

import io.entrain.checkpoint.RestorePoint;
import io.entrain.config.ConfigException;

/**
 * Options of an analysis. Begin with {@link #trials}; the other methods change these options and return them. By default, the newest
 * checkpoint is analysed, and neurons are grouped by area, or by population if no areas are known.
 */
public final class AnalysisOptions {
  /** Number of trials that is enough for most networks. */
  public static final int DEFAULT_TRIALS = 20;

  private final int trials;
  private RestorePoint restorePoint = new RestorePoint.Latest();
  private String column = "area";

  private AnalysisOptions(int trials) {
    this.trials = trials;
  }

  /** Measures activity in this number of trials of each task, which must be even. */
  public static AnalysisOptions trials(int number) {
    if (number < 2 || number % 2 != 0) {
      throw new ConfigException("trials = " + number + ": must be an even number, at least 2, because halves of the trials are compared");
    }
    return new AnalysisOptions(number);
  }

  /** Analyses another checkpoint than the newest: {@code best}, or the number of its loop. */
  public AnalysisOptions restore(String checkpoint) {
    restorePoint = TrainOptions.checkpoint(checkpoint);
    return this;
  }

  /** The column of {@code neurons.csv} that names the groups between which currents flow. */
  public AnalysisOptions groups(String name) {
    column = name;
    return this;
  }

  int trials() {
    return trials;
  }

  RestorePoint restorePoint() {
    return restorePoint;
  }

  String column() {
    return column;
  }
}
