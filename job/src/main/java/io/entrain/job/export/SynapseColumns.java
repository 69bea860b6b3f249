package io.entrain.job.export;

import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import java.util.stream.IntStream;

/**
 * Synapses as columns: source, target and weight. Each column comes in one piece for each row of a table, so that a whole column is never
 * in memory.
 *
 * @param bySource whether a row has the synapses from a neuron; otherwise, those onto a neuron
 * @param chosen the presynaptic neurons whose synapses are included
 */
record SynapseColumns(SynapseTable table, boolean bySource, NeuronRange chosen) {
  int rows() {
    return table.rows().size();
  }

  long synapses() {
    return IntStream.range(0, rows()).mapToLong(row -> synapses(row).count()).sum();
  }

  int[] sources(int row) {
    return synapses(row).map(synapse -> source(row, synapse)).toArray();
  }

  int[] targets(int row) {
    return synapses(row).map(synapse -> target(row, synapse)).toArray();
  }

  /** Weights, ms. */
  double[] weights(int row) {
    return synapses(row).mapToDouble(table.weights()::get).toArray();
  }

  private IntStream synapses(int row) {
    IntStream all = IntStream.range(table.offsets()[row], table.offsets()[row + 1]);
    return bySource ? all : all.filter(synapse -> chosen.contains(source(row, synapse)));
  }

  private int source(int row, int synapse) {
    return bySource ? row : table.partners()[synapse];
  }

  private int target(int row, int synapse) {
    return bySource ? table.partners()[synapse] : row;
  }
}
