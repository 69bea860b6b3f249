package io.entrain.gpu.batch;

import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.network.SynapseTable;
import java.util.Optional;
import java.util.function.IntBinaryOperator;

/**
 * The weights of a network as matrices, with a row for each {@linkplain TrialLayout#source source} of spikes. A thread adds the rows of the
 * spikes in ascending order, and a missing synapse adds 0, so the charges have the bits of processors.
 *
 * @param fixed the static weights; empty if there are none, as is {@code plastic}
 */
record DenseWeights(RealArray fixed, RealArray plastic) {
  /** Returns nothing if a neuron has two synapses of one kind onto another: their sum would be rounded in another way. */
  static Optional<DenseWeights> of(NetworkModel model, TrialLayout layout) {
    SynapseTable staticSynapses = model.staticSynapses();
    SynapseTable fixed = staticSynapses == null ? SynapseTable.empty(layout.range(), layout.precision()) : staticSynapses;
    int columns = layout.columns();
    int sources = layout.source(layout.neurons() + layout.inputs());
    return matrix(fixed, layout, layout.neurons(), (source, target) -> source * columns + target).flatMap(
        fixedMatrix -> matrix(model.plasticSynapses(), layout, sources, (target, source) -> layout.source(source) * columns + target)
            .map(plasticMatrix -> new DenseWeights(fixedMatrix, plasticMatrix)));
  }

  /** {@code index}: the place in the matrix, given the neuron of a row of the table and its partner. */
  private static Optional<RealArray> matrix(SynapseTable table, TrialLayout layout, int sources, IntBinaryOperator index) {
    RealArray matrix = RealArray.allocate(layout.precision(), table.synapses() == 0 ? 0 : sources * layout.columns());
    for (int neuron = table.rows().from(); neuron < table.rows().to(); neuron++) {
      for (int synapse = table.begin(neuron); synapse < table.end(neuron); synapse++) {
        double weight = table.weights().get(synapse);
        int at = index.applyAsInt(neuron, table.partners()[synapse]);
        if (weight != 0) {
          if (matrix.get(at) != 0) {
            return Optional.empty();
          }
          matrix.set(at, weight);
        }
      }
    }
    return Optional.of(matrix);
  }
}
