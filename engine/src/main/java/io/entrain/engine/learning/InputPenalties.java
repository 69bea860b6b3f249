package io.entrain.engine.learning;

import io.entrain.config.LearningConfig;

/**
 * Penalties of recursive least squares. The first plastic inputs of each neuron come from feed-forward neurons, the others from the
 * network.
 *
 * @param penlamFF penalty on the size of their weights
 * @param penlambda penalty on the size of the other weights
 * @param penmu penalty on the sum of the other weights of one sign
 */
public record InputPenalties(int feedForward, double penlamFF, double penlambda, double penmu) {
  public static InputPenalties of(LearningConfig learning, int feedForward) {
    return new InputPenalties(feedForward, learning.penlamFF(), learning.penlambda(), learning.penmu());
  }
}
