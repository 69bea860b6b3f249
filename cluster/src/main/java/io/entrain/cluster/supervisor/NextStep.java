package io.entrain.cluster.supervisor;

/** What to do after the current loop. */
enum NextStep {
  /** Run the next loop. */
  CONTINUE,
  /** Save a checkpoint, then run the next loop. */
  SAVE,
  /** Save a checkpoint, then wait for another epoch. */
  HOLD,
  /** Save a checkpoint, then end the run. */
  END
}
