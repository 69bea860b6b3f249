package io.entrain.training;

import io.entrain.training.checkpoint.RestorePoint;
import io.entrain.training.metrics.IntracellularRecorder;
import io.entrain.training.metrics.SpikeFormat;
import io.entrain.training.readout.OutputRecorder;
import org.jspecify.annotations.Nullable;

/**
 * Options of a test.
 *
 * @param neurons 0-based indices of the neurons whose currents and spike times are recorded; null: the first {@code example_neurons}, and
 *     those that figures show
 * @param restorePoint checkpoint to test; null: the newest, or the untrained network if there is none
 * @param threads number of trials that run in parallel
 * @param spikes spikes that are written to a file of their own; null: none
 * @param seed chooses other random numbers for the trials; null: the usual ones of the network
 * @param intracellular the potentials and currents that are written to a file of their own; null: none
 * @param allRates whether the results have the mean rates of all neurons, however many these are
 * @param outputs reads out the trials, which are then written to a file of their own; null: the network has no readout
 */
public record TestOptions(
    int trials, int @Nullable [] neurons, @Nullable RestorePoint restorePoint, int threads, @Nullable SpikeOutput spikes,
    @Nullable Long seed, Sampling sampling, IntracellularRecorder.@Nullable Choice intracellular, boolean allRates,
    @Nullable OutputRecorder outputs) {
  /** How the trial currents of different trials are related. */
  public enum Sampling {
    /** Trials are independent. */
    INDEPENDENT,
    /** Pairs of trials have opposite currents if these fluctuate, which makes the score of a fit less noisy. */
    ANTITHETIC
  }

  /** Options of a test of independent trials with the usual random numbers. */
  public TestOptions(int trials, int @Nullable [] neurons, @Nullable RestorePoint restorePoint, int threads, @Nullable SpikeOutput spikes) {
    this(trials, neurons, restorePoint, threads, spikes, null, Sampling.INDEPENDENT, null, false, null);
  }

  /**
   * A file with the spikes of many neurons in all trials.
   *
   * @param neurons 0-based indices of the neurons; null: all neurons of the network
   */
  public record SpikeOutput(int @Nullable [] neurons, SpikeFormat format) {}

  /** Options of a test that records only the spikes of {@code neurons}. */
  public TestOptions(int trials, int @Nullable [] neurons, @Nullable RestorePoint restorePoint, int threads) {
    this(trials, neurons, restorePoint, threads, null);
  }
}
