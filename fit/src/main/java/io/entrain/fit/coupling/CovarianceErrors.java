package io.entrain.fit.coupling;

import io.entrain.engine.linalg.SparseMatrix;

/**
 * Standard errors of the covariances of rates with earlier spike traces, divided by the standard deviation of the trace, 1/ms. They allow
 * for heteroscedasticity and autocorrelation, so a covariance that consists of n coincidences is at most about the root of n standard
 * errors, however rare the spikes are, and a burst counts less than its spikes.
 *
 * <p>In n bins, the error of a coupling is sqrt(kappa v / n) / (s bin). Here, v is the variance of the residual count y, corrected for its
 * autocorrelation; s is the standard deviation of the trace r; and kappa = max(1, mean(y^2 r^2) / (mean(y^2) mean(r^2))) says how much more
 * than by chance both neurons fire together.
 *
 * @param ofIndependent the error for each neuron, with a trace that does not depend on it. Its variance includes the autocovariances of the
 *     neuron, weighted with the decay of the trace (Bartlett's formula)
 * @param coincidence the factor by which the squared counts of a neuron (first index) coincide with the squared trace of another more than
 *     by chance; at least 1. A regression weights the bins with this square, so the factor also says how much more than on average the
 *     neuron fires in the bins that determine the coupling
 */
record CovarianceErrors(double[] ofIndependent, SparseMatrix coincidence) {
  /** The errors of the covariances of a neuron with the traces for which it has a coincidence, in their order. */
  double[] onto(int target) {
    double[] errors = coincidence.values()[target].clone();
    for (int i = 0; i < errors.length; i++) {
      errors[i] = ofIndependent[target] * Math.sqrt(errors[i]);
    }
    return errors;
  }
}
