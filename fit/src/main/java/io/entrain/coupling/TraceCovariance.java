package io.entrain.coupling;

import io.entrain.linalg.SparseMatrix;

/** The covariance of the fluctuations of the spike traces in a recording, 1/ms^2. */
@FunctionalInterface
public interface TraceCovariance {
  /**
   * Returns at least the covariances of the neurons that are in the same set; they must not be modified. In a small recording, all are
   * stored. In a large one, each call computes them from the spikes.
   */
  SparseMatrix within(int[][] sets);
}
