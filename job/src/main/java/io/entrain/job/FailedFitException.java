package io.entrain.job;

import java.io.Serial;
import java.nio.file.Path;
import java.util.List;

/**
 * A fit is complete, but its network explains much less of the held-out trials than the baseline, or an embedding explains nothing.
 * Its results are stored, and its network is used only by requests that name a checkpoint.
 */
public final class FailedFitException extends RuntimeException {
  @Serial
  private static final long serialVersionUID = 1;

  private FailedFitException(String message) {
    super(message);
  }

  /** Ends a fit, a cross-validation or an embedding with an error if its warnings say that it has failed. */
  public static void throwIfFailed(Path directory, List<Warning> warnings) {
    for (Warning warning : warnings) {
      if (warning.kind() == Warning.Kind.FAILED_FIT) {
        throw new FailedFitException(directory + ": " + warning.message());
      }
    }
  }
}
