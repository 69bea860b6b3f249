package io.entrain.cluster.supervisor;

/**
 * Decides when a training that keeps failing saves a checkpoint ahead of its interval. If outages came more often than checkpoints, it
 * would otherwise repeat the same loops until its retries are used up. Not thread-safe.
 */
final class EarlyCheckpoint {
  /** A single failure says nothing about the time until the next one. */
  private static final int MIN_FAILURES = 2;

  private int failuresSinceCheckpoint;
  private int unsavedLoops;
  private int lostLoops;

  /** The training goes back to its last checkpoint. */
  void failed() {
    failuresSinceCheckpoint++;
    lostLoops = unsavedLoops;
    unsavedLoops = 0;
  }

  void loopCompleted() {
    unsavedLoops++;
  }

  void saved() {
    failuresSinceCheckpoint = 0;
    unsavedLoops = 0;
  }

  /** Whether to save after the last loop: it is half way to the point where the attempt before has failed. */
  boolean isDue() {
    return failuresSinceCheckpoint >= MIN_FAILURES && unsavedLoops == Math.max(1, lostLoops / 2);
  }
}
