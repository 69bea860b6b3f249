package io.entrain;

import io.entrain.linalg.RealArray;
import io.entrain.network.SynapseTable;
import io.entrain.simulation.LearnedState;

/**
 * The plastic synapses of a network with their weights, which do not change with the network. Neurons count from 0. Feed-forward neurons
 * follow the others: the first has the number N, if there are N neurons.
 */
public final class Weights {
  private final int loop;
  private final SynapseTable synapses;

  private Weights(int loop, SynapseTable synapses) {
    this.loop = loop;
    this.synapses = synapses;
  }

  /** Copies the weights of {@code state} for the plastic synapses of the network. */
  static Weights of(int loop, SynapseTable synapses, LearnedState state) {
    RealArray weights = RealArray.allocate(state.weights().precision(), synapses.synapses());
    for (int neuron = 0; neuron < synapses.rows().size(); neuron++) {
      state.weights().copy(neuron, weights, synapses.begin(neuron));
    }
    return new Weights(loop, new SynapseTable(synapses.rows(), synapses.offsets(), synapses.partners(), weights));
  }

  /** The loop after which the network had these weights; 0: before training. */
  public int loop() {
    return loop;
  }

  /** The plastic synapses with these weights. */
  public SynapseTable synapses() {
    return synapses;
  }

  /** Number of neurons of the network. */
  public int neurons() {
    return synapses.rows().size();
  }

  /** The neurons from which a neuron has plastic synapses. */
  public int[] inputs(int neuron) {
    return inputs(synapses, neuron);
  }

  static int[] inputs(SynapseTable synapses, int neuron) {
    int begin = synapses.begin(neuron);
    int[] inputs = new int[synapses.end(neuron) - begin];
    System.arraycopy(synapses.partners(), begin, inputs, 0, inputs.length);
    return inputs;
  }

  /** The weights of the plastic synapses onto a neuron, ms, in the order of {@link #inputs}. */
  public double[] onto(int neuron) {
    double[] weights = new double[synapses.end(neuron) - synapses.begin(neuron)];
    for (int i = 0; i < weights.length; i++) {
      weights[i] = synapses.weights().get(synapses.begin(neuron) + i);
    }
    return weights;
  }

  @Override
  public String toString() {
    return "weights of " + synapses.synapses() + " plastic synapses onto " + neurons() + " neurons, after loop " + loop;
  }
}
