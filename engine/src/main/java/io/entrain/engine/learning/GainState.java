package io.entrain.engine.learning;

import io.entrain.config.NumericsConfig;
import io.entrain.engine.linalg.RealArray;

/**
 * What recursive least squares keeps of earlier updates, apart from the weights, to compute the gain. The row of a neuron is the lower
 * triangle of its covariance P, row by row, or the spike traces of its inputs in the last updates, oldest first. There must be no pending
 * updates when rows are used.
 */
public interface GainState extends LearnedRows {
  /** Number of updates of P in single or double precision that can be pending. An update that applies them takes longer than others. */
  static int pendingUpdates(NumericsConfig numerics) {
    return numerics.byRows() ? FloatRowCovariance.DEPTH : FloatPackedKernel.PENDING_STEPS;
  }

  /** Whether the initial P of a neuron with plastic inputs must be set. This is done once for all neurons that share it. */
  default boolean needsInitialValue(int local) {
    return firstEqual(local) == local;
  }

  /** Gives one or more neurons of different lanes the same row. Some layouts copy it faster than they arrange it. */
  default void setAll(int[] locals, RealArray row) {
    for (int local : locals) {
      set(local, row, 0, row.length());
    }
  }

  /** Applies all pending updates. Since this rounds, call it at fixed points only, that is, at the end of a loop. */
  void flush();
}
