package io.entrain.training.checkpoint;

/** Which part of a checkpoint to load. */
public enum CheckpointContent {
  /** The plastic weights only: sufficient for test trials. */
  WEIGHTS,
  /** Weights and P: needed to continue training. */
  EVERYTHING
}
