package io.entrain;

import io.entrain.request.AnalyseRequest;
import io.entrain.request.OptionGroup;
import io.entrain.training.checkpoint.RestorePoint;
import java.nio.file.Path;
import java.util.List;

/**
 * Options of an analysis. Begin with {@link #trials}; the other methods change these options and return them. By default, the
 * {@linkplain Entrain default checkpoint} is analysed,
 * and neurons are grouped by area, or by population if no areas are known.
 */
public final class AnalysisOptions {
  /** Number of trials that is enough for most networks. */
  public static final int DEFAULT_TRIALS = AnalyseRequest.DEFAULT_TRIALS;

  private final AnalyseRequest request = new AnalyseRequest();

  private AnalysisOptions(int trials) {
    request.trials = trials;
    request.check();
  }

  /** Measures activity in this number of trials of each task, which must be even. */
  public static AnalysisOptions trials(int number) {
    return new AnalysisOptions(number);
  }

  /** Analyses a certain checkpoint: {@code latest}, {@code best}, or the number of its loop. */
  public AnalysisOptions restore(String checkpoint) {
    request.restore = RestorePoint.of(checkpoint).text();
    return this;
  }

  /** The column of {@code neurons.csv} that names the groups between which currents flow. */
  public AnalysisOptions groups(String name) {
    request.groups = name;
    return this;
  }

  AnalyseRequest request(Path directory) {
    AnalyseRequest located = OptionGroup.copy(request);
    located.directories = List.of(directory);
    return located;
  }
}
