package io.entrain;

import io.entrain.analysis.LearnedReader;
import io.entrain.engine.linalg.Vectors;
import io.entrain.network.SynapseTable;

/**
 * The plastic synapses of a network with their weights, which do not change with the network. Neurons count from 0. Feed-forward neurons
 * follow the others: the first has the number N, if there are N neurons.
 */
public final class Weights {
  private final int loop;
  private final SynapseTable synapses;

  Weights(int loop, SynapseTable synapses) {
    this.loop = loop;
    this.synapses = synapses;
  }

  /** The loop after which the network had these weights; 0: before training. */
  public int loop() {
    return loop;
  }

  /** Number of neurons of the network. */
  public int neurons() {
    return synapses.rows().size();
  }

  /** The neurons from which a neuron has plastic synapses. */
  public int[] inputs(int neuron) {
    return LearnedReader.inputs(synapses, neuron);
  }

  /** The weights of the plastic synapses onto a neuron, ms, in the order of {@link #inputs}. */
  public double[] onto(int neuron) {
    return Vectors.of(synapses.end(neuron) - synapses.begin(neuron), i -> synapses.weights().get(synapses.begin(neuron) + i));
  }

  @Override
  public String toString() {
    return "weights of " + synapses.synapses() + " plastic synapses onto " + neurons() + " neurons, after loop " + loop;
  }
}
