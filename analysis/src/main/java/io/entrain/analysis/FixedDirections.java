package io.entrain.analysis;

import io.entrain.engine.learning.ChangePenalty;
import io.entrain.engine.learning.InputPenalties;
import org.jspecify.annotations.Nullable;

/**
 * How many directions of the weights of a neuron the data have fixed: n - tr(P P0^-1), where P0 is the covariance before learning. Along a
 * direction in which the data say much more than the penalties, P has almost vanished, and it counts as 1; where they say nothing, it
 * counts as 0.
 */
public final class FixedDirections {
  private FixedDirections() {}

  /**
   * @param triangle lower triangle of P, row by row
   * @param sources presynaptic neurons, feed-forward ones first
   * @param initialWeights their weights before learning
   * @param changes null: there is no such penalty
   */
  public static double of(
      double[] triangle, int[] sources, double[] initialWeights, InputPenalties penalties, @Nullable ChangePenalty changes) {
    double feedForward = penalties.penlamFF() * (changes == null ? 1 : changes.feedForwardFactor());
    double left = 0;
    int at = 0;
    for (int row = 0; row < initialWeights.length; row++) {
      for (int column = 0; column <= row; column++) {
        double p = triangle[at++];
        if (row == column) {
          left += p * (row < penalties.feedForward() ? feedForward : penalties.penlambda());
        }
        if (column >= penalties.feedForward() && initialWeights[row] * initialWeights[column] > 0) {
          left += (row == column ? 1 : 2) * p * penalties.penmu();
        }
        if (column >= penalties.feedForward() && changes != null) {
          left += (row == column ? 1 : 2) * p * changes.between(sources[row], sources[column]);
        }
      }
    }
    return initialWeights.length - left;
  }
}
