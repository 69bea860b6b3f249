package io.entrain.engine.learning;

import java.util.function.Consumer;

/**
 * Lists by presynaptic neuron of what its spikes reach: neurons, or blocks of neurons, with the place of the weights. The entries of neuron
 * i are at indices from {@code begin[i]} to {@code begin[i + 1]} of the other arrays. Kernels read the fields directly.
 */
final class OutLists {
  final int[] begin;
  final int[] target;
  final int[] weight;

  /** Takes the entries one by one. */
  interface Visitor {
    void entry(int presynaptic, int target, int weight);
  }

  /**
   * @param presynaptic number of neurons that can be presynaptic
   * @param entries passes all entries to a visitor, each time in the same order; called twice
   */
  OutLists(int presynaptic, Consumer<Visitor> entries) {
    begin = new int[presynaptic + 2];
    entries.accept((neuron, _, _) -> begin[neuron + 2]++);
    for (int neuron = 0; neuron < presynaptic; neuron++) {
      begin[neuron + 2] += begin[neuron + 1];
    }
    target = new int[begin[presynaptic + 1]];
    weight = new int[target.length];
    entries.accept((neuron, to, at) -> {
      int entry = begin[neuron + 1]++;
      target[entry] = to;
      weight[entry] = at;
    });
  }
}
