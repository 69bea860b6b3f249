package io.entrain;

import io.entrain.request.CompareRequest;
import io.entrain.request.OptionGroup;
import java.nio.file.Path;

/** Options of a comparison with a recording. Begin with {@link #defaults}; the other methods change these options and return them. */
public final class CompareOptions {
  private final CompareRequest request = new CompareRequest();

  private CompareOptions() {}

  /** Compares the last test in bins of 50 ms, and scores the fold that the network has not learned. */
  public static CompareOptions defaults() {
    return new CompareOptions();
  }

  /** The width of the bins in which responses are compared. */
  public CompareOptions binMs(int width) {
    request.binMs = width;
    return this;
  }

  /** The fold that is scored separately, counted from 1; 0: none. A fold that the network has learned is refused. */
  public CompareOptions fold(int number) {
    request.fold = number;
    return this;
  }

  /** Compares the trials of a perturbation whose spikes were saved; see {@link PerturbationEffect#name}. */
  public CompareOptions perturbation(String name) {
    request.perturbation = name;
    return this;
  }

  CompareRequest request(Path directory, Path recording) {
    CompareRequest located = OptionGroup.copy(request);
    located.directory = directory;
    located.recording = recording;
    return located;
  }
}
