package io.entrain.engine.simulation;

/** Observes nothing but the spikes of a range of neurons, so a device need not pause for it. */
public interface SpikeObserver extends TrialObserver.RangeObserver {
  @Override
  default boolean readsState(int step) {
    return false;
  }
}
