package io.entrain.analysis;

import io.entrain.network.SynapseTable;
import org.jspecify.annotations.Nullable;

/**
 * The matrix of all weights between neurons of the network, static and plastic: by how much the mean synaptic current of the neuron of a
 * row grows with the firing rate of that of a column.
 *
 * @param staticSynapses by presynaptic neuron; null: none
 * @param plasticSynapses by postsynaptic neuron; those from feed-forward neurons do not count
 */
public record WeightMatrix(@Nullable SynapseTable staticSynapses, SynapseTable plasticSynapses) {
  /** The product with a vector that has a number for each neuron. */
  public double[] multiply(double[] vector) {
    double[] product = new double[vector.length];
    for (int neuron = 0; neuron < vector.length; neuron++) {
      for (int synapse = plasticSynapses.begin(neuron); synapse < plasticSynapses.end(neuron); synapse++) {
        int source = plasticSynapses.partners()[synapse];
        product[neuron] += source < vector.length ? plasticSynapses.weights().get(synapse) * vector[source] : 0;
      }
    }
    for (int source = 0; staticSynapses != null && source < vector.length; source++) {
      for (int synapse = staticSynapses.begin(source); synapse < staticSynapses.end(source); synapse++) {
        product[staticSynapses.partners()[synapse]] += staticSynapses.weights().get(synapse) * vector[source];
      }
    }
    return product;
  }
}
