package io.entrain.initialisation;

import io.entrain.experiment.Experiment;
import io.entrain.learning.ChangePenalty;
import io.entrain.network.SynapseRow;
import io.entrain.network.SynapseTable;
import java.util.BitSet;
import java.util.Objects;

/**
 * Weights that are known before learning, between all neurons of a network. Every neuron has all neurons as plastic inputs, itself
 * included, so that all share one covariance P.
 *
 * @param weights with a row for each postsynaptic and a column for each presynaptic neuron, ms; not copied
 * @param penalty keeps the weights where they are known
 * @param excitatory the neurons that excite others
 */
public record InitialCouplings(double[][] weights, ChangePenalty penalty, BitSet excitatory) {
  /** Those with which a network has begun, which {@link io.entrain.experiment.ExperimentFiles#hasCouplings} must say that it had. */
  public static InitialCouplings of(Experiment experiment) {
    ChangePenalty penalty = Objects.requireNonNull(experiment.model().changePenalty());
    SynapseTable synapses = experiment.model().plasticSynapses();
    int neurons = experiment.model().neurons();
    double[][] weights = new double[neurons][neurons];
    for (int neuron = 0; neuron < neurons; neuron++) {
      for (int synapse = synapses.begin(neuron); synapse < synapses.end(neuron); synapse++) {
        int presynaptic = synapses.partners()[synapse];
        if (presynaptic < neurons) {
          weights[neuron][presynaptic] = synapses.weights().get(synapse);
        }
      }
    }
    return new InitialCouplings(weights, penalty, experiment.config().population().excitatoryNeurons());
  }

  void fill(int postsynaptic, SynapseRow row) {
    double[] incoming = weights[postsynaptic];
    for (int presynaptic = 0; presynaptic < incoming.length; presynaptic++) {
      row.add(presynaptic, incoming[presynaptic]);
    }
  }
}
