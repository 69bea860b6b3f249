package io.entrain.config;

/** How a network learns, and from which targets. docs/reference/model.md gives the reasons. */
public enum LearningRule {
  /**
   * The weight step of recursive least squares, and targets for which the network has to fire, on average, as often as it does without
   * plastic synapses.
   */
  BALANCED,
  /** As the master branch of TrainSpikingNet.jl: a larger weight step, and generated targets around the mean current of the network. */
  ORIGINAL,
  /** The initial weights are copied from a rate network that was trained by gradients, and never change. */
  TEACHER;

  /** Whether the network is complete with its initial weights, and must not be trained. */
  public boolean hasCopiedWeights() {
    return this == TEACHER;
  }

  /** Whether a network with static synapses gets generated targets for which it fires, on average, as often as without plastic ones. */
  public boolean keepsMeanRate() {
    return this != ORIGINAL;
  }

  /**
   * Whether the currents for recorded rates take into account that the simulation compares potentials with the threshold only once in a
   * step, in networks without static synapses.
   */
  public boolean correctsForTimeStep() {
    return this != ORIGINAL;
  }
}
