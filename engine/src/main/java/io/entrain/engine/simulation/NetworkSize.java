package io.entrain.engine.simulation;

import io.entrain.config.CovarianceConfig;
import io.entrain.config.ExperimentConfig;
import io.entrain.engine.learning.InputLists;
import io.entrain.engine.learning.InputPenalties;
import io.entrain.engine.learning.Sharing;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import java.util.stream.IntStream;

/**
 * Size of a network, as far as the memory and the time that it needs depend on it.
 *
 * @param plasticInputs largest number of plastic inputs of a neuron
 * @param inputLists number of different lists of plastic inputs. Neurons with the same list share a P
 * @param learns whether weights are trained
 * @param neurons number of neurons that this process simulates
 */
public record NetworkSize(ExperimentConfig config, int plasticInputs, int inputLists, boolean learns, int neurons) {

  /** A whole network. */
  public NetworkSize(ExperimentConfig config, int plasticInputs, int inputLists, boolean learns) {
    this(config, plasticInputs, inputLists, learns, config.population().neurons());
  }

  /**
   * Estimates the size of a network that is trained.
   *
   * @param sample plastic synapses of some neurons, after which the others are estimated
   */
  public static NetworkSize of(ExperimentConfig config, SynapseTable sample) {
    NeuronRange sampled = sample.rows();
    int inputs = IntStream.range(sampled.from(), sampled.to()).map(neuron -> sample.end(neuron) - sample.begin(neuron)).max().orElse(0);
    InputPenalties penalties = InputPenalties.of(config.dynamics().learning(), config.population().feedForward());
    double lists = new InputLists(sample, sampled, Sharing.of(config.numerics().covariance(), penalties)).count();
    return new NetworkSize(config, inputs, (int) Math.round(lists / sampled.size() * config.population().neurons()), true);
  }

  /** How many numbers a P has, or the history of spike traces that replaces it. */
  public long covarianceLength() {
    return switch (config.numerics().covariance()) {
      case CovarianceConfig.Stored _ -> (long) plasticInputs * (plasticInputs + 1) / 2;
      case CovarianceConfig.FromHistory(int updates) -> (long) plasticInputs * updates;
    };
  }

  /** The same network for trials without learning. */
  public NetworkSize withoutLearning() {
    return new NetworkSize(config, plasticInputs, inputLists, false, neurons);
  }

  /** A network part with this number of its neurons. */
  public NetworkSize part(int count) {
    return new NetworkSize(config, plasticInputs, (int) Math.ceilDiv((long) inputLists * count, neurons), learns, count);
  }

  /** The same network with other parameters. */
  public NetworkSize with(ExperimentConfig other) {
    return new NetworkSize(other, plasticInputs, inputLists, learns, neurons);
  }
}
