package io.entrain.perturbation;

import io.entrain.config.ConfigException;
import io.entrain.experiment.Experiment;
import io.entrain.learning.LearnedRows;
import io.entrain.linalg.RealArray;
import io.entrain.network.SynapseTable;
import io.entrain.perturbation.ChoosableNeurons.SynapseCondition;
import io.entrain.simulation.Backend;
import io.entrain.simulation.LocalNetworkPart;
import io.entrain.simulation.NetworkModel;
import io.entrain.training.TestedNetwork;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Synapses of a network that have no effect: their weights are 0. */
final class SynapseCut {
  private final NetworkModel model;
  private final SynapseCondition condition;
  private final @Nullable SynapseTable staticSynapses;
  private final int synapses;

  /**
   * @param option the condition as the user wrote it, for messages
   * @throws ConfigException if the condition holds for no synapse
   */
  SynapseCut(Experiment experiment, SynapseCondition condition, String option) {
    model = experiment.model();
    this.condition = condition;
    SynapseTable uncut = model.staticSynapses();
    staticSynapses = uncut == null ? null : new SynapseTable(uncut.rows(), uncut.offsets(), uncut.partners(), copy(uncut.weights()));
    synapses = cutStatic() + countPlastic();
    if (synapses == 0) {
      throw new ConfigException(option + ": selects no synapse");
    }
  }

  private static RealArray copy(RealArray weights) {
    RealArray copy = RealArray.allocate(weights.precision(), weights.length());
    copy.copyFrom(weights, 0);
    return copy;
  }

  /** Rows of static synapses belong to presynaptic neurons. */
  private int cutStatic() {
    int cut = 0;
    for (int from = 0; staticSynapses != null && from < model.neurons(); from++) {
      for (int synapse = staticSynapses.begin(from); synapse < staticSynapses.end(from); synapse++) {
        if (condition.holds(from, staticSynapses.partners()[synapse])) {
          staticSynapses.weights().set(synapse, 0);
          cut++;
        }
      }
    }
    return cut;
  }

  private int countPlastic() {
    SynapseTable plastic = model.plasticSynapses();
    int cut = 0;
    for (int to = 0; to < model.neurons(); to++) {
      for (int synapse = plastic.begin(to); synapse < plastic.end(to); synapse++) {
        cut += condition.holds(plastic.partners()[synapse], to) ? 1 : 0;
      }
    }
    return cut;
  }

  /** The fraction of the targets to which a neuron may have no synapse. */
  double fraction(int source, int[] targets) {
    return Arrays.stream(targets).filter(target -> condition.holds(source, target)).count() / (double) targets.length;
  }

  int synapses() {
    return synapses;
  }

  /** The network without these of its static synapses. */
  NetworkModel model() {
    return new NetworkModel(
        model.time(), model.constants(), model.numerics(), model.learning(), staticSynapses, model.plasticSynapses(), model.population());
  }

  /** Creates a network without the synapses, with the other weights of {@code trained}. */
  LocalNetworkPart network(Backend backend, LearnedRows trained) {
    LocalNetworkPart network = TestedNetwork.create(backend, model());
    LearnedRows weights = network.learned().weights();
    SynapseTable plastic = model.plasticSynapses();
    for (int to = 0; to < model.neurons(); to++) {
      RealArray row = RealArray.allocate(trained.precision(), trained.length(to));
      trained.copy(to, row, 0);
      for (int i = 0; i < row.length(); i++) {
        if (condition.holds(plastic.partners()[plastic.begin(to) + i], to)) {
          row.set(i, 0);
        }
      }
      weights.set(to, row, 0, row.length());
    }
    return network;
  }
}
