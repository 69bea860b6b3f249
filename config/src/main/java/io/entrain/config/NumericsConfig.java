package io.entrain.config;

/**
 * Precision of the state and the weights, and how the covariances P are kept.
 *
 * @param byRows whether most updates need only the rows of P whose inputs fired. P is then stored in the precision of the state
 */
public record NumericsConfig(Precision state, CovarianceConfig covariance, boolean byRows) {
  /** Numerics with which each update reads all of P. */
  public NumericsConfig(Precision state, CovarianceConfig covariance) {
    this(state, covariance, false);
  }

  /** Precision of the numbers in which the covariances, or what replaces them, are copied. */
  public Precision covariancePrecision() {
    return covariance.copyPrecision(state);
  }

  /** Whether covariances are stored, and not replaced by the history of spike traces. */
  public boolean storesCovariance() {
    return covariance instanceof CovarianceConfig.Stored;
  }
}
