package io.entrain.engine.simulation;

import io.entrain.engine.simulation.TrialObserver.RangeObserver;

/**
 * Measures the mean total current of each neuron of a range, and gets every sample of its first neurons. A device can take the sums itself:
 * it then calls {@link #addRecorded} and {@link #complete} in place of {@link #stepped} and {@link #ended}.
 */
public interface MeanCurrentObserver extends RangeObserver {
  /** The number of steps before the first sample. All later steps are sampled. */
  int skippedSteps();

  /** The number of neurons, the first ones of the range, whose samples {@link #addRecorded} gets. */
  int recordedNeurons();

  /** Takes the currents of these neurons in the next sampled step, {@code samples[at ..]}. */
  void addRecorded(double[] samples, int at);

  /**
   * Ends the trial.
   *
   * @param firstSamples the first sample of each neuron of the range
   * @param sums for each neuron, the differences between its samples and its first one, added in the order of the steps
   */
  void complete(double[] firstSamples, double[] sums);
}
