package io.entrain.training.initialisation;

import io.entrain.engine.learning.ChangePenalty;
import io.entrain.engine.linalg.SparseMatrix;
import io.entrain.network.SynapseRow;
import io.entrain.network.SynapseTable;
import io.entrain.training.experiment.Experiment;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Weights that are known before learning, between the neurons of a network.
 *
 * @param incoming weights with a row for each postsynaptic and a column for each presynaptic neuron, ms
 * @param penalty keeps the weights where they are known
 * @param excitatory the neurons that excite others
 * @param inputs the plastic inputs of each neuron; other weights are ignored. Neurons with the same inputs share one covariance P
 */
public record InitialCouplings(SparseMatrix incoming, ChangePenalty penalty, BitSet excitatory, List<BitSet> inputs) {
  /**
   * Those with which a network has begun, which {@link io.entrain.training.experiment.ExperimentFiles#keepsRecurrentWeights} must confirm.
   */
  public static InitialCouplings of(Experiment experiment) {
    // The feed-forward weights are left out, and so is the factor of their penalty.
    ChangePenalty penalty = new ChangePenalty(Objects.requireNonNull(experiment.model().changePenalty()).elements());
    SynapseTable synapses = experiment.model().plasticSynapses();
    int neurons = experiment.model().neurons();
    SparseMatrix weights = new SparseMatrix(new int[neurons][], new double[neurons][]);
    List<BitSet> inputs = Stream.generate(BitSet::new).limit(neurons).toList();
    double[] row = new double[neurons];
    for (int neuron = 0; neuron < neurons; neuron++) {
      for (int synapse = synapses.begin(neuron); synapse < synapses.end(neuron); synapse++) {
        int presynaptic = synapses.partners()[synapse];
        if (presynaptic < neurons) {
          row[presynaptic] = synapses.weights().get(synapse);
          inputs.get(neuron).set(presynaptic);
        }
      }
      weights.columns()[neuron] = inputs.get(neuron).stream().toArray();
      weights.values()[neuron] = inputs.get(neuron).stream().mapToDouble(presynaptic -> row[presynaptic]).toArray();
    }
    return new InitialCouplings(weights, penalty, experiment.config().population().excitatoryNeurons(), inputs);
  }

  void fill(int postsynaptic, SynapseRow row) {
    inputs.get(postsynaptic).stream().forEach(presynaptic -> row.add(presynaptic, incoming.get(postsynaptic, presynaptic)));
  }
}
