package io.entrain.training;

import io.entrain.engine.simulation.Backend;

/** Callbacks of a training run or a test, called on the thread that started it. */
public interface TrainingListener {
  /** The beginning of the message about a wait. The Python package shows such a line at once. */
  String WAITING = "waiting: ";

  /** Called after each loop. */
  default void loopCompleted(LoopSummary summary) {}

  /** Called when a checkpoint is complete on disk. */
  default void checkpointSaved(int loop) {}

  /**
   * Called for each test trial, in order of trial, then task.
   *
   * @param trial index of the trial, from 0
   * @param task index of the task, from 0
   */
  default void trialCompleted(int trial, int task, double seconds) {}

  /** Called if training ends before the last loop because it no longer improves. {@code why}: one line of text. */
  default void stoppedEarly(String why) {}

  /** Called with a warning for the user, one line of text. The run continues. */
  default void warn(String message) {}

  /** Called if another process has the directory, or a result in it, which the reason says. By default, this is a warning. */
  default void waiting(String reason) {
    warn(WAITING + reason);
  }

  /** Called if processors take over from GPUs. By default, this is a warning. */
  default void processorsUsed(String reason) {
    warn(Backend.PROCESSORS_USED + reason);
  }

  /** Called between loops; true ends the run after a last checkpoint. */
  default boolean stopRequested() {
    return false;
  }
}
