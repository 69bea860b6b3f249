package io.entrain.job;

import io.entrain.engine.parallel.ProgressListener;
import io.entrain.files.HeldResults;
import io.entrain.training.TrainingListener;
import io.entrain.training.output.OutputCheck;
import java.util.concurrent.CancellationException;

/** Receives what happens while a job runs, and can end it. Methods may be called by several threads at the same time. */
public interface JobListener extends ProgressListener, TrainingListener {
  /** Ignores everything. */
  JobListener NONE = new JobListener() {};

  @Override
  default void advanced(String phase, long done, long total) {}

  /** Called as soon as a warning arises. The result of the job has it too. */
  default void warn(Warning warning) {}

  @Override
  default void warn(String message) {
    warn(new Warning(Warning.Kind.RUN, message));
  }

  default void report(JobEvent event) {}

  /** The check that a job makes before it writes. A listener that draws the results adds its figures. */
  default OutputCheck outputs() {
    return OutputCheck.PLAIN;
  }

  /** Where the job keeps the results that it has to itself, and which it closes. A listener that goes on to use them shares its own. */
  default HeldResults heldResults() {
    return new HeldResults();
  }

  /**
   * Whether to cancel the job. Training then ends as with {@link #stopRequested}: after a last checkpoint, and with a result that is not
   * complete. Any other step throws a {@link CancellationException} when it next reports its progress.
   */
  default boolean cancelRequested() {
    return false;
  }
}
