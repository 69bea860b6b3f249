package io.entrain.checkpoint;

import io.entrain.network.NeuronRange;

/**
 * A data file and the neurons that it contains.
 *
 * @param neurons range of neurons; for format 1, which does not state it, the whole network
 */
record NeuronFile(StoredFile file, NeuronRange neurons) {
  String name() {
    return file.name();
  }

  boolean overlaps(NeuronRange range) {
    return neurons.from() < range.to() && range.from() < neurons.to();
  }
}
