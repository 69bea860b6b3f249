package io.entrain.engine.simulation;

/** Kind of a trial. */
public enum TrialKind {
  /** Static synapses only: no plastic synapses, no stimulus, no learning. */
  INITIAL,
  /** All synapses and the stimulus, with learning. */
  TRAINING,
  /** All synapses and the stimulus, without learning. */
  TEST
}
