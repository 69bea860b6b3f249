package io.entrain.fit.coupling;

import io.entrain.comparison.SpikeTrains;
import io.entrain.engine.linalg.SparseMatrix;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Couplings between recorded neurons: by how much the rate of a neuron changes with the earlier spikes of another, while the others are
 * given.
 *
 * @param tauMs time constant of the spike traces, ms
 * @param incoming the couplings that are not 0, with a row for each postsynaptic neuron: change of the rate (1/ms) for each unit of the
 *     spike trace (1/ms) of a plastic synapse
 * @param signs of each presynaptic neuron: 1 excites, -1 inhibits, 0 not known. The sum of its couplings decides, or what the user knows
 * @param oneSign whether all couplings of a neuron have its sign; otherwise couplings of both signs predict better
 * @param coincidence for each coupling, the factor by which the postsynaptic neuron fires more than on average while the trace is large
 * @param deviationsHz the standard deviation of each rate that the couplings predict from the recorded fluctuations
 * @param traceCovariance the covariance of the fluctuations of the spike traces, 1/ms^2; empty in a large recording
 * @param predicted share of the variance of single trials that the couplings predict in trials that were left out
 * @param error standard error of this share
 */
public record Couplings(
    double tauMs,
    SparseMatrix incoming,
    int[] signs,
    boolean oneSign,
    double[] ratesHz,
    SparseMatrix coincidence,
    double[] deviationsHz,
    Optional<SparseMatrix> traceCovariance,
    double predicted,
    double error) {
  /**
   * Returns at least the covariances of the traces of the neurons that are in the same set; they must not be modified.
   *
   * @param controls reads the trials without a stimulation, from which the covariances are computed if they are not stored
   */
  public SparseMatrix traceCovarianceWithin(int[][] sets, Supplier<SpikeTrains> controls) {
    return traceCovariance.orElseGet(() -> {
      BinnedTrials trials = BinnedTrials.of(controls.get());
      int[][] pairs = NeuronPairs.within(sets, trials.neurons());
      return trials.observation().whileObserved(FluctuationCovariance.ofAll(trials).ofTraces(tauMs, pairs).atAnyTime());
    });
  }
}
