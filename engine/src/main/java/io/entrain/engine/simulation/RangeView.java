package io.entrain.engine.simulation;

import io.entrain.config.SynapticCurrent;
import io.entrain.engine.linalg.Vectors;

/**
 * State of a range of neurons during a step: the potentials are updated, and neurons above threshold are not yet reset. Valid only during
 * the call that passes it.
 */
public interface RangeView {
  /** Writes a synaptic current of every neuron of the range to {@code out}. */
  void copyCurrents(SynapticCurrent kind, double[] out);

  /** Adds a synaptic current of every neuron of the range to its sum. {@code scratch} is as long as the sums, and may be modified. */
  default void addCurrents(SynapticCurrent kind, double[] sums, double[] scratch) {
    copyCurrents(kind, scratch);
    Vectors.addScaled(sums, scratch, 1);
  }

  /** Writes the membrane potential of every neuron of the range, before the reset, to {@code out}. */
  void copyPotentials(double[] out);

  /** Number of neurons of the range that fire in this step. */
  int spikeCount();

  /** Index in the network of the neuron that fired spike {@code index} of this step. Spikes are in ascending order of neuron. */
  int spikingNeuron(int index);

  /** Writes the spike trace r of every neuron of the range, 1/ms, to {@code out}. Valid only after the last step of a training trial. */
  void copyTraces(double[] out);
}
