package io.entrain;

/**
 * Receives what happens while an experiment is initialised, trained or tested. Every method has a default that does nothing. The methods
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
}
