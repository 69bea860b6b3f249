package io.entrain.engine.simulation;

/**
 * Memory that a network needs while it is simulated, in bytes.
 *
 * @param covariances P, or the spike traces that replace it. Neurons with the same inputs share one P
 * @param tables stimulus and targets
 * @param state potentials, currents, spike traces, and averages of the current
 * @param checkpointCopy copy of P and the weights, from which a checkpoint is written during the next loop; only if there is enough memory
 */
public record NetworkMemory(
    long covariances, long plasticSynapses, long staticSynapses, long tables, long state, long checkpointCopy) {
  /** Sum without the copy for checkpoints. */
  public long total() {
    return covariances + plasticSynapses + staticSynapses + tables + state;
  }
}
