package io.entrain.cluster.protocol;

/** Purpose of an epoch. */
public enum EpochKind {
  /** Draws the static network and measures it in the initial pass, which counts as loop 0. The data directory is not initialised yet. */
  INITIAL_PASS,
  TRAINING
}
