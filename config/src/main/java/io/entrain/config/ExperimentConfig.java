package io.entrain.config;

/**
 * Everything that defines an experiment. Immutable and validated; durations in ms, rates in Hz.
 *
 * @param digest digest of all evaluated parameters, 16 hexadecimal digits; stored in every file made from these parameters
 */
public record ExperimentConfig(
    TimeConfig time,
    PopulationConfig population,
    Dynamics dynamics,
    NumericsConfig numerics,
    Generators generators,
    Samples samples,
    long seed,
    String digest) {

  /** The same experiment with other populations. */
  public ExperimentConfig with(PopulationConfig others) {
    return new ExperimentConfig(time, others, dynamics, numerics, generators, samples, seed, digest);
  }

  /** The same network with other trials. */
  public ExperimentConfig with(TimeConfig other) {
    return new ExperimentConfig(other, population, dynamics, numerics, generators, samples, seed, digest);
  }

  /** Parameters of the equations: cells, synaptic currents, noise, and the learning rule. */
  public record Dynamics(CellConfig cell, SynapseConfig synapses, NoiseConfig noise, LearningConfig learning) {}

  /** The generators of wiring, stimulus, targets, and rates of feed-forward neurons. */
  public record Generators(
      PluginConfig staticWiring, PluginConfig plasticWiring, PluginConfig stimulus, PluginConfig targets, PluginConfig feedForwardRates) {}

  /**
   * How many neurons have their currents recorded. These are the first neurons of the network.
   *
   * @param initialPass in the initial pass
   * @param examples by default in tests and figures
   */
  public record Samples(int initialPass, int examples) {}
}
