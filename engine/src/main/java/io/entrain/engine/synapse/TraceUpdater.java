package io.entrain.engine.synapse;

/** Updates the spike traces r of one range of neurons from their spikes. Not thread-safe. */
public interface TraceUpdater {
  /** Starts a trial: r is zero before step 1. */
  void begin();

  /** Adds a spike that a neuron of the range fired in {@code step}. Spikes must be added in order of steps. */
  void addSpike(int neuron, int step);

  /** Replaces r of all neurons of the range by these values, 1/ms. */
  void set(double[] values);

  /** Computes r at the beginning of {@code step}, including all spikes that arrived in earlier steps. */
  void advanceTo(int step);
}
