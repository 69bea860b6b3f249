package io.entrain.fit.coupling;

import io.entrain.comparison.SpikeTrains;
import io.entrain.comparison.SpikeTrains.Trial;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Neurons that fire at random, with rates that follow the spike traces of other neurons. */
final class PoissonNetwork {
  static final double TAU_MS = 40;
  static final double PERIOD_MS = 1000;
  private static final double STEP_MS = 1;

  /** Rate per trace, {@code [postsynaptic][presynaptic neuron]}. */
  final double[][] couplings;
  final double[] ratesHz;
  /** By how much each rate changes from the first trial to the last, relative to the mean. */
  final double[] drift;
  /** Time constant of the trace of each neuron. */
  final double[] tausMs;

  PoissonNetwork(int neurons) {
    couplings = new double[neurons][neurons];
    ratesHz = IntStream.range(0, neurons).mapToDouble(i -> 12 + i % 5).toArray();
    drift = new double[neurons];
    tausMs = new double[neurons];
    Arrays.fill(tausMs, TAU_MS);
  }

  /** Trials of these tasks. The response differs between tasks, but not between trials of a task. */
  SpikeTrains trials(int... tasks) {
    List<Trial> trials = new ArrayList<>();
    int[][] sources =
        Arrays.stream(couplings).map(row -> IntStream.range(0, row.length).filter(from -> row[from] != 0).toArray()).toArray(int[][]::new);
    Map<Integer, double[][]> responses = new HashMap<>();
    for (int trial = 0; trial < tasks.length; trial++) {
      double[][] response = responses.computeIfAbsent(tasks[trial], this::responses);
      trials.add(trial(new SplittableRandom(trial), tasks[trial], (double) trial / tasks.length - 0.5, sources, response));
    }
    return new SpikeTrains(ratesHz.length, PERIOD_MS, trials);
  }

  /** So many trials, in turn of two tasks. */
  SpikeTrains trials(int count) {
    return trials(IntStream.range(0, count).map(trial -> trial % 2).toArray());
  }

  /** The factor of each rate in each time step of a task. */
  private double[][] responses(int task) {
    double[][] factors = new double[(int) (PERIOD_MS / STEP_MS)][ratesHz.length];
    for (int step = 0; step < factors.length; step++) {
      double ms = step * STEP_MS;
      Arrays.setAll(factors[step], i -> 1 + 0.5 * Math.sin(ms / 100 + i + 2 * task));
    }
    return factors;
  }

  private Trial trial(SplittableRandom random, int task, double time, int[][] sources, double[][] responses) {
    int neurons = ratesHz.length;
    double[] traces = new double[neurons];
    List<Double> times = new ArrayList<>();
    List<Integer> spikes = new ArrayList<>();
    double[] decays = Arrays.stream(tausMs).map(tauMs -> Math.exp(-STEP_MS / tauMs)).toArray();
    for (double ms = 0; ms < PERIOD_MS; ms += STEP_MS) {
      boolean[] fired = new boolean[neurons];
      for (int i = 0; i < neurons; i++) {
        double response = responses[(int) (ms / STEP_MS)][i];
        double rate = ratesHz[i] / 1000 * response * (1 + drift[i] * time);
        for (int from : sources[i]) {
          rate += couplings[i][from] * traces[from];
        }
        if (random.nextDouble() < rate * STEP_MS) {
          fired[i] = true;
          times.add(ms + STEP_MS / 2);
          spikes.add(i);
        }
      }
      for (int i = 0; i < neurons; i++) {
        traces[i] = traces[i] * decays[i] + (fired[i] ? 1 / tausMs[i] : 0);
      }
    }
    int fold = random.nextInt(5);
    return new Trial(
        task, fold, times.stream().mapToDouble(Double::doubleValue).toArray(), spikes.stream().mapToInt(Integer::intValue).toArray());
  }

  /** The same trials as if nobody had recorded the last neuron. */
  static SpikeTrains withoutLast(SpikeTrains trains) {
    return new SpikeTrains(trains.neurons() - 1, trains.periodMs(), trains.trials().stream().map(trial -> {
      int[] kept = IntStream.range(0, trial.neurons().length).filter(i -> trial.neurons()[i] < trains.neurons() - 1).toArray();
      return new Trial(
          trial.task(), trial.fold(), Arrays.stream(kept).mapToDouble(i -> trial.timesMs()[i]).toArray(),
          Arrays.stream(kept).map(i -> trial.neurons()[i]).toArray());
    }).toList());
  }

  /** Eight neurons without connections, and a ninth one that drives them all. */
  static PoissonNetwork withSharedInput() {
    PoissonNetwork network = new PoissonNetwork(9);
    IntStream.range(0, 8).forEach(to -> network.couplings[to][8] = 1);
    return network;
  }

  /** The same spikes, with others in place of those of a neuron. */
  static SpikeTrains replace(SpikeTrains trains, int neuron, int source) {
    return new SpikeTrains(
        trains.neurons(), trains.periodMs(),
        trains.trials().stream().map(trial -> {
          int[] chosen = IntStream.range(0, trial.neurons().length).filter(i -> trial.neurons()[i] != neuron)
              .flatMap(i -> trial.neurons()[i] == source ? IntStream.of(i, i) : IntStream.of(i))
              .toArray();
          int[] spikes = Arrays.stream(chosen).map(i -> trial.neurons()[i]).toArray();
          IntStream.range(1, chosen.length).filter(i -> chosen[i] == chosen[i - 1]).forEach(i -> spikes[i] = neuron);
          return new Trial(trial.task(), trial.fold(), Arrays.stream(chosen).mapToDouble(i -> trial.timesMs()[i]).toArray(), spikes);
        }).toList());
  }
}
