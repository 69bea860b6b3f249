package io.entrain.engine.simulation;

import io.entrain.engine.linalg.RealArray;
import io.entrain.network.NeuronRange;
import java.util.List;

/**
 * What a {@link RangeRecorder} has kept of one partition in a trial. A {@link TrialReducer} makes the record of the trial from those of all
 * partitions.
 *
 * @param averages the averaged currents, {@code [row][neuron of the range]}; no rows if the probes need none
 * @param samples for each sampled quantity, {@code [time * count + i]} for the i-th of the count sampled neurons that are in the range
 */
public record RangeRecord(NeuronRange range, SimulatedSpikes spikes, double[][] averages, List<RealArray> samples) {}
