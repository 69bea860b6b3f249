package io.entrain.engine.simulation;

import io.entrain.engine.linalg.RealArray;
import io.entrain.input.TargetCorrelation;
import java.util.List;

/**
 * The record of a trial: its spikes, and what its {@link Probes} have asked for.
 *
 * @param spikes those of the network, without the spikes of silenced neurons
 * @param inputSpikes those of the feed-forward neurons, which are numbered after all others; none unless the probes ask for them
 * @param averages the averaged currents, {@code [row][averaged neuron]}
 * @param correlations the {@link TargetCorrelation} of each neuron, {@code [period][neuron]}; NaN in periods of less than two rows
 * @param samples for each sampled quantity, {@code [time * sampled neurons + sampled neuron]} in the precision of the state
 * @param seconds how long the simulation took, for messages; the only component that may differ between two runs
 */
public record SimulatedTrial(
    SimulatedSpikes spikes, SimulatedSpikes inputSpikes, float[][] averages, double[][] correlations, List<RealArray> samples,
    double seconds) {}
