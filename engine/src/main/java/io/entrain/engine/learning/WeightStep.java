package io.entrain.engine.learning;

import io.entrain.config.LearningConfig;

/** How far an update changes the weights; e is the error and k the gain P r. */
public enum WeightStep {
  /** Weights do not change. */
  NONE,
  /** {@code e k}, as TrainSpikingNet.jl. If r'k is large, the error after the step is larger than before. */
  ORIGINAL,
  /** {@code e k / (1 + r'k)}: the weights are then the least-squares solution for all updates so far. */
  LEAST_SQUARES;

  public static WeightStep of(LearningConfig learning) {
    if (learning.benchmark()) {
      return NONE;
    }
    return switch (learning.rule()) {
      case ORIGINAL -> ORIGINAL;
      case BALANCED -> LEAST_SQUARES;
      case TEACHER -> NONE;
    };
  }
}
