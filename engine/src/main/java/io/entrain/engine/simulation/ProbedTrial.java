package io.entrain.engine.simulation;

import io.entrain.network.NeuronTable;

/**
 * A trial, and what is kept of it.
 *
 * @param condition the number of the sums to which the trial is added
 * @param comparedTargets the targets with which its currents are compared; the same object in all trials of the condition
 */
public record ProbedTrial(TrialDefinition definition, Probes probes, int condition, NeuronTable comparedTargets) {}
