package io.entrain.engine.simulation;

import io.entrain.network.NeuronTable;

/**
 * A trial, and what is kept of it.
 *
 * @param condition the number of the sums to which the trial is added
 * @param comparedTargets the targets with which its currents are compared; the same object in all trials of the condition
 * @param twins the trials of the run that differ from it only in their perturbation and their probes
 */
public record ProbedTrial(TrialDefinition definition, Probes probes, int condition, NeuronTable comparedTargets, Twins twins) {
  /**
   * Trials that are the same until a perturbation begins, so that a simulator can compute their beginning once.
   *
   * @param first the index in the run of the first of them
   * @param count their number, which is 1 for a trial without twins
   */
  public record Twins(int first, int count) {}

  /** A trial without twins. */
  public ProbedTrial(TrialDefinition definition, Probes probes, int condition, NeuronTable comparedTargets) {
    this(definition, probes, condition, comparedTargets, new Twins(0, 1));
  }
}
