package io.entrain.cluster.protocol;

/** Purpose of an epoch. */
public enum EpochKind {
  /** Draws the static network and measures it in the initial pass, which counts as loop 0. The data directory is not initialised yet. */
  INITIAL_PASS,
  TRAINING,
  /** Simulates trials without learning for a job. Each counts as a loop, from 0. */
  TRIALS
}
