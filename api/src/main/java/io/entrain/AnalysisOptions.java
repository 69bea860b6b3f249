package io.entrain;

import io.entrain.checkpoint.RestorePoint;
import io.entrain.job.AnalyseJob;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Options of an analysis. Begin with {@link #trials}; the other methods change these options and return them. By default, the
 * {@linkplain Entrain default checkpoint} is analysed,
 * and neurons are grouped by area, or by population if no areas are known.
 */
public final class AnalysisOptions {
  /** Number of trials that is enough for most networks. */
  public static final int DEFAULT_TRIALS = AnalyseJob.DEFAULT_TRIALS;

  private final int trials;
  private @Nullable RestorePoint restorePoint;
  private String column = AnalyseJob.DEFAULT_GROUPS;

  private AnalysisOptions(int trials) {
    this.trials = trials;
  }

  /** Measures activity in this number of trials of each task, which must be even. */
  public static AnalysisOptions trials(int number) {
    AnalyseJob.requireEven(number);
    return new AnalysisOptions(number);
  }

  /** Analyses a certain checkpoint: {@code latest}, {@code best}, or the number of its loop. */
  public AnalysisOptions restore(String checkpoint) {
    restorePoint = RestorePoint.of(checkpoint);
    return this;
  }

  /** The column of {@code neurons.csv} that names the groups between which currents flow. */
  public AnalysisOptions groups(String name) {
    column = name;
    return this;
  }

  AnalyseJob.Request request(Path directory) {
    return new AnalyseJob.Request(List.of(directory), trials, column, restorePoint);
  }
}
