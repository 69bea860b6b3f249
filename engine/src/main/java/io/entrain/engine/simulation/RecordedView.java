package io.entrain.engine.simulation;

import io.entrain.config.SynapticCurrent;

/** The view of a trial that was simulated elsewhere. It has all spikes, but currents only as the averages of a {@link CurrentObserver}. */
public interface RecordedView extends RangeView {
  /** Passes on the averages of the current that is correlated with the targets, row by row. */
  void replayAverages(RollingAverage.RowListener listener);

  @Override
  default void copyCurrents(SynapticCurrent kind, double[] out) {
    throw new UnsupportedOperationException("only averages of the currents were recorded");
  }

  @Override
  default void copyPotentials(double[] out) {
    throw new UnsupportedOperationException("potentials were not recorded");
  }

  @Override
  default void copyTraces(double[] out) {
    throw new UnsupportedOperationException("spike traces were not recorded");
  }
}
