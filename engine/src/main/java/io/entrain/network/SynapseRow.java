package io.entrain.network;

import java.util.Arrays;
import java.util.function.IntPredicate;

/** The synapses of one neuron as a plugin draws them: partners and weights. An instance is reused from neuron to neuron. */
public final class SynapseRow {
  private int[] partners = new int[64];
  private double[] weights = new double[64];
  private int size;

  /** Creates a row without synapses. */
  public SynapseRow() {
    // The arrays grow when synapses are added.
  }

  public void clear() {
    size = 0;
  }

  /** Adds a synapse with neuron {@code partner}. The weight is a charge (current x ms). */
  public void add(int partner, double weight) {
    if (size == partners.length) {
      partners = Arrays.copyOf(partners, 2 * size);
      weights = Arrays.copyOf(weights, 2 * size);
    }
    partners[size] = partner;
    weights[size++] = weight;
  }

  public int size() {
    return size;
  }

  public int partner(int index) {
    return partners[index];
  }

  public double weight(int index) {
    return weights[index];
  }

  public void addAll(SynapseRow others) {
    for (int i = 0; i < others.size; i++) {
      add(others.partners[i], others.weights[i]);
    }
  }

  /** Removes the synapses with other partners. */
  public void keep(IntPredicate partner) {
    int kept = 0;
    for (int i = 0; i < size; i++) {
      if (partner.test(partners[i])) {
        partners[kept] = partners[i];
        weights[kept++] = weights[i];
      }
    }
    size = kept;
  }
}
