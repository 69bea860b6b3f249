package io.entrain.job.variant;

/** Callbacks of a sweep. They are called by the threads that train, several at the same time. */
public interface SweepListener {
  /** Called after each loop of any network. */
  default void loopCompleted() {}

  /** Called when a network is complete, has failed, or was stopped. */
  default void ended(NetworkResult result) {}

  /** Called before the sweep begins, with a sentence for the user. */
  default void notice(String text) {}

  /** Called between loops; true ends the sweep after a last checkpoint of each network. */
  default boolean stopRequested() {
    return false;
  }
}
