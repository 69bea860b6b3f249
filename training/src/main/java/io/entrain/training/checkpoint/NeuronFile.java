package io.entrain.training.checkpoint;

import io.entrain.network.NeuronRange;

/** A data file and the neurons that it contains. */
record NeuronFile(StoredFile file, NeuronRange neurons) {
  String name() {
    return file.name();
  }

  boolean overlaps(NeuronRange range) {
    return neurons.from() < range.to() && range.from() < neurons.to();
  }
}
