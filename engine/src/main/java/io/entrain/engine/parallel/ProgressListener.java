package io.entrain.engine.parallel;

/** Callback for the progress of a long operation. It is called often, from the threads that compute, so it must be fast and thread-safe. */
@FunctionalInterface
public interface ProgressListener {
  ProgressListener NONE = (phase, done, total) -> {};

  /**
   * Called when {@code done} of {@code total} steps of a phase are finished.
   *
   * @param phase name of the phase, as shown to the user
   */
  void advanced(String phase, long done, long total);

  /** Called with a problem that does not stop the operation, in one line. */
  default void warn(String message) {}
}
