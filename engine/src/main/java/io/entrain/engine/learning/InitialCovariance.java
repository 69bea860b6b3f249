package io.entrain.engine.learning;

import io.entrain.engine.linalg.CholeskyInverse;
import org.jspecify.annotations.Nullable;

/**
 * The covariance P before learning: the inverse of the penalties. Without a {@link ChangePenalty}, it follows in closed form from the signs
 * of the initial weights. For the m inputs of one sign, it is {@code (1/lambda) (Id - mu / (lambda + m mu) ones)}; inputs of weight zero
 * have {@code 1/lambda} on the diagonal; elements between inputs of different sign are zero. Feed-forward inputs have {@code 1/penlamFF} on
 * the diagonal and zeros elsewhere.
 *
 * @param changes null: only {@code penalties} apply
 */
public record InitialCovariance(InputPenalties penalties, @Nullable ChangePenalty changes) {
  public InitialCovariance(InputPenalties penalties) {
    this(penalties, null);
  }

  /**
   * Writes the lower triangle of P, row by row, for one neuron.
   *
   * @param sources its presynaptic neurons, feed-forward ones first
   * @param weights their initial weights
   */
  public void fill(int[] sources, double[] weights, double[] triangle) {
    if (changes == null) {
      fill(weights, triangle);
    } else {
      invert(sources, weights, changes, triangle);
    }
  }

  /** The same without a {@link ChangePenalty}, so that the presynaptic neurons need not be known. */
  public void fill(double[] weights, double[] triangle) {
    int positive = 0;
    int negative = 0;
    for (int input = penalties.feedForward(); input < weights.length; input++) {
      positive += weights[input] > 0 ? 1 : 0;
      negative += weights[input] < 0 ? 1 : 0;
    }
    double sharedPositive = shared(positive);
    double sharedNegative = shared(negative);
    int at = 0;
    for (int row = 0; row < weights.length; row++) {
      for (int column = 0; column <= row; column++) {
        double value = row == column ? 1 / (row < penalties.feedForward() ? penalties.penlamFF() : penalties.penlambda()) : 0;
        if (column < penalties.feedForward()) {
          triangle[at++] = value;
          continue;
        }
        if (weights[row] > 0 && weights[column] > 0) {
          value -= sharedPositive;
        } else if (weights[row] < 0 && weights[column] < 0) {
          value -= sharedNegative;
        }
        triangle[at++] = value;
      }
    }
  }

  private double shared(int inputs) {
    double lambda = penalties.penlambda();
    return penalties.penmu() / (lambda * (lambda + inputs * penalties.penmu()));
  }

  private void invert(int[] sources, double[] weights, ChangePenalty penalty, double[] triangle) {
    int feedForward = penalties.feedForward();
    int n = weights.length - feedForward;
    double[][] matrix = new double[n][n];
    for (int row = 0; row < n; row++) {
      for (int column = 0; column < n; column++) {
        boolean sameSign = weights[feedForward + row] * weights[feedForward + column] > 0;
        double own = (row == column ? penalties.penlambda() : 0) + (sameSign ? penalties.penmu() : 0);
        matrix[row][column] = own + penalty.between(sources[feedForward + row], sources[feedForward + column]);
      }
    }
    if (!CholeskyInverse.invert(matrix)) {
      throw new IllegalArgumentException("the penalty on changes of weights is not positive semidefinite");
    }
    int at = 0;
    for (int row = 0; row < weights.length; row++) {
      for (int column = 0; column <= row; column++) {
        if (column < feedForward) {
          triangle[at++] = row == column ? 1 / (penalties.penlamFF() * penalty.feedForwardFactor()) : 0;
        } else {
          triangle[at++] = matrix[row - feedForward][column - feedForward];
        }
      }
    }
  }
}
