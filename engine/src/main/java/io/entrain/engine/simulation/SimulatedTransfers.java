package io.entrain.engine.simulation;

import io.entrain.cell.NeuronConstants;
import io.entrain.config.ConfigException;
import io.entrain.config.TimeConfig;
import io.entrain.engine.parallel.Parallel;
import io.entrain.input.SimulatedTransfer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.ToDoubleFunction;

/**
 * Simulates the transfer functions of the neurons of a network. Neurons share one if they have nearly the same noise, and respond alike to
 * a series of inputs; so nothing needs to be known about the parameters of a cell model. The result does not depend on the threads.
 *
 * <p>Static synapses add an Ornstein-Uhlenbeck current with the variance and the correlation time that independent spikes would cause.
 * Spikes are counted for 0.5 to 2 s, so slow adaptation has about the effect that it has in the network. Where a fit limits a current in
 * units of the threshold, the unit of a simulated cell is the current that raises its rate from 4 to 50 Hz.
 */
public final class SimulatedTransfers {
  /** The steps of single neurons for one function, and for all functions together. */
  private static final double STEPS_FOR_ONE = 5e7;
  private static final double STEPS_FOR_ALL = 1e8;

  /** The limits of the simulated time for one function. The lower one overrides the steps: it is like some 100 trials of the network. */
  private static final double MIN_SECONDS = 128;
  private static final double MAX_SECONDS = 8192;

  /** Strengths of noise are rounded to steps of this size in their logarithm. */
  private static final double NOISE_STEP = 0.03;

  /** The duration of each input of the series. */
  private static final double PROBE_MS = 30;

  private record Kind(long response, long whiteNoise, long synapticNoise) {}

  private SimulatedTransfers() {}

  /**
   * Returns a function for each neuron of the network.
   *
   * @param neurons those that need one, at least one. The others get that of the first
   * @param noise that of each neuron
   * @throws ConfigException if no input makes a neuron fire, or none silences it
   */
  public static SimulatedTransfer[] of(NeuronConstants network, int[] neurons, IntFunction<InputNoise> noise, TimeConfig time, long seed) {
    InputNoise first = noise.apply(neurons[0]);
    double[] probe = new TransferMeasurement(network, neurons[0], first, time, seed).measure(1).inputs();
    double[] z = new double[neurons.length];
    Arrays.fill(z, 0.5);
    long[] responses = new IsolatedCells(network, neurons, first, z).responseDigests(probe, (int) Math.ceil(PROBE_MS / time.dtMs()));
    Map<Kind, List<Integer>> kinds = new LinkedHashMap<>();
    for (int i = 0; i < neurons.length; i++) {
      InputNoise own = noise.apply(neurons[i]);
      kinds.computeIfAbsent(new Kind(responses[i], rounded(own.white()), rounded(own.synaptic())), _ -> new ArrayList<>()).add(neurons[i]);
    }
    List<List<Integer>> groups = List.copyOf(kinds.values());
    double seconds = Math.clamp(Math.min(STEPS_FOR_ONE, STEPS_FOR_ALL / groups.size()) * time.dtMs() / 1000, MIN_SECONDS, MAX_SECONDS);
    List<SimulatedTransfer> measured = Parallel.map(
        groups,
        group -> new TransferMeasurement(network, group.getFirst(), mean(group.stream().map(noise::apply).toList()), time, seed)
            .measure(seconds));
    SimulatedTransfer[] transfers = new SimulatedTransfer[network.neurons()];
    Arrays.fill(transfers, measured.getFirst());
    for (int group = 0; group < groups.size(); group++) {
      for (int neuron : groups.get(group)) {
        transfers[neuron] = measured.get(group);
      }
    }
    return transfers;
  }

  private static long rounded(double strength) {
    return Math.round(StrictMath.log(strength) / NOISE_STEP);
  }

  private static InputNoise mean(List<InputNoise> noises) {
    ToDoubleFunction<ToDoubleFunction<InputNoise>> mean = value -> noises.stream().mapToDouble(value).average().orElseThrow();
    return new InputNoise(
        noises.getFirst().model(), mean.applyAsDouble(InputNoise::white), mean.applyAsDouble(InputNoise::synaptic),
        mean.applyAsDouble(InputNoise::synapticMs));
  }
}
