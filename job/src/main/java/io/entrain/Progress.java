package io.entrain;

/**
 * Receives what happens while a job runs. Every method has a default that does nothing. The methods
 * are called from other threads than the one that started the work, so they must be thread-safe.
 */
public interface Progress {
  /** Ignores everything. */
  Progress NONE = new Progress() {};

  /** Called after each training loop. */
  default void loopCompleted(LearningCurve.Loop loop) {}

  /**
   * Called when {@code done} of {@code total} steps of a phase are finished. It is called often, also from the threads that simulate, so it
   * must be fast.
   *
   * @param phase name of the phase, as shown to the user
   */
  default void advanced(String phase, long done, long total) {}

  /** Called with something that the user should know, in one line of text. The work continues. */
  default void notice(String message) {}

  /** Called between training loops; true ends the training after a last checkpoint. */
  default boolean stopRequested() {
    return false;
  }

  /**
   * Called whenever a job reports its progress; true cancels it. Training ends as with {@link #stopRequested}. Any other step throws a
   * {@link java.util.concurrent.CancellationException}, and leaves the earlier results in the data directory as they are.
   */
  default boolean cancelRequested() {
    return false;
  }
}
