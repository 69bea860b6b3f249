package io.entrain.training.checkpoint;

import io.entrain.config.Precision;
import io.entrain.engine.simulation.LearnedState;

/**
 * Size and precision of the learned state of a network.
 *
 * @param neurons number of neurons in the whole network
 */
public record LearnedFormat(int neurons, Precision weights, Precision covariance) {
  public static LearnedFormat of(LearnedState state) {
    return new LearnedFormat(state.neurons(), state.weights().precision(), state.gainState().precision());
  }
}
