package io.entrain.engine.simulation;

import io.entrain.cell.NeuronConstants;
import io.entrain.config.LearningConfig;
import io.entrain.config.NumericsConfig;
import io.entrain.config.PopulationConfig;
import io.entrain.config.TimeConfig;
import io.entrain.engine.learning.ChangePenalty;
import io.entrain.engine.synapse.DoubleSpikeTraces;
import io.entrain.network.SynapseTable;
import org.jspecify.annotations.Nullable;

/**
 * Definition of a network: everything that is constant from trial to trial, and the initial values of what is learned.
 *
 * @param numerics precisions of the state and of P; the tables have the precision of the state
 * @param staticSynapses static synapses, one row per presynaptic neuron of the network; must contain at least the synapses onto the
 *     simulated neurons; null: there are none (K = 0)
 * @param plasticSynapses plastic synapses with their initial weights, one row per simulated postsynaptic neuron. In each row, the synapses
 *     from feed-forward neurons come first; feed-forward neuron c has the number {@code neurons + c}
 * @param population which neurons are excitatory, and the number of feed-forward neurons, each of which has a synapse onto every neuron
 * @param changePenalty penalty on changes of the weights; null: only those in {@code learning}
 */
public record NetworkModel(
    TimeConfig time,
    NeuronConstants constants,
    NumericsConfig numerics,
    LearningConfig learning,
    @Nullable SynapseTable staticSynapses,
    SynapseTable plasticSynapses,
    PopulationConfig population,
    @Nullable ChangePenalty changePenalty) {
  /** A network that has no penalties but those in {@code learning}. */
  public NetworkModel(
      TimeConfig time,
      NeuronConstants constants,
      NumericsConfig numerics,
      LearningConfig learning,
      @Nullable SynapseTable staticSynapses,
      SynapseTable plasticSynapses,
      PopulationConfig population) {
    this(time, constants, numerics, learning, staticSynapses, plasticSynapses, population, null);
  }

  /** This network with other plastic synapses, such as those of a checkpoint. */
  public NetworkModel with(SynapseTable plastic) {
    return new NetworkModel(time, constants, numerics, learning, staticSynapses, plastic, population, changePenalty);
  }

  public int neurons() {
    return constants.neurons();
  }

  /** Factor by which the spike trace of the first neuron decays from one update of the weights to the next. */
  public double traceDecay() {
    return DoubleSpikeTraces.decay(constants.synapses(), 0, time.learningInterval());
  }

  /** Number of feed-forward neurons. */
  public int feedForward() {
    return population.feedForward();
  }
}
