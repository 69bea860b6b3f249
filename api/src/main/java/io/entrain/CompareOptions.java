package io.entrain;

import io.entrain.job.CompareJob;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Options of a comparison with a recording. Begin with {@link #defaults}; the other methods change these options and return them. */
public final class CompareOptions {
  private int binMs = CompareJob.DEFAULT_BIN_MS;
  private @Nullable Integer fold;
  private @Nullable String perturbation;

  private CompareOptions() {}

  /** Compares the last test in bins of 50 ms, and scores the fold that the network has not learned. */
  public static CompareOptions defaults() {
    return new CompareOptions();
  }

  /** The width of the bins in which responses are compared. */
  public CompareOptions binMs(int width) {
    binMs = width;
    return this;
  }

  /** The fold that is scored separately, counted from 1; 0: none. A fold that the network has learned is refused. */
  public CompareOptions fold(int number) {
    fold = number;
    return this;
  }

  /** Compares the trials of a perturbation whose spikes were saved; see {@link PerturbationEffect#name}. */
  public CompareOptions perturbation(String name) {
    perturbation = name;
    return this;
  }

  CompareJob.Request request(Path directory, Path recording) {
    return new CompareJob.Request(directory, recording, binMs, fold, perturbation);
  }
}
