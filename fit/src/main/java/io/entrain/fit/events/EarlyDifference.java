package io.entrain.fit.events;

import io.entrain.comparison.SpikeTrains;
import io.entrain.comparison.SpikeTrains.Trial;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;

/**
 * Finds out whether neurons fire differently in different tasks already at the beginning of their trials. If they do, the animal knew the
 * condition, even if the table of trials does not say from what. This is a permutation test: chance seldom divides the trials into tasks
 * that differ as much as the real ones.
 *
 * <p>What all neurons have in common is left out, because arousal and the like change it from trial to trial and hide the difference.
 */
public final class EarlyDifference {
  /** There are too few spikes in a shorter time. */
  private static final double MIN_PERIOD_MS = 50;

  private static final int DIVISIONS = 200;

  /** So many of the random divisions may differ as much as the tasks: 2 %. */
  private static final int MOST_BY_CHANCE = 4;

  /** Task of each trial, and number of trials in each task. */
  private final List<Integer> tasks;

  private final int[] sizes;

  /** Number of spikes in each trial, as a difference from the mean of the neuron, in units in which all neurons vary equally. */
  private final double[][] counts;

  private EarlyDifference(SpikeTrains spikes, double untilMs) {
    tasks = new ArrayList<>(spikes.trials().stream().map(Trial::task).toList());
    sizes = new int[spikes.tasks()];
    counts = new double[tasks.size()][spikes.neurons()];
    for (int trial = 0; trial < counts.length; trial++) {
      Trial own = spikes.trials().get(trial);
      sizes[own.task()]++;
      for (int spike = 0; spike < own.timesMs().length && own.timesMs()[spike] < untilMs; spike++) {
        counts[trial][own.neurons()[spike]] += own.count(spike);
      }
      double[] ofTrial = counts[trial];
      Arrays.setAll(ofTrial, neuron -> own.observes(neuron, 0, untilMs) ? ofTrial[neuron] : Double.NaN);
    }
    for (int neuron = 0; neuron < spikes.neurons(); neuron++) {
      standardise(neuron);
    }
    for (double[] ofTrial : counts) {
      double common = Arrays.stream(ofTrial).filter(count -> !Double.isNaN(count)).average().orElse(0);
      Arrays.setAll(ofTrial, neuron -> Double.isNaN(ofTrial[neuron]) ? 0 : ofTrial[neuron] - common);
    }
  }

  private void standardise(int neuron) {
    double sum = 0;
    double squares = 0;
    double[][] observed = Arrays.stream(counts).filter(ofTrial -> !Double.isNaN(ofTrial[neuron])).toArray(double[][]::new);
    for (double[] ofTrial : observed) {
      sum += ofTrial[neuron];
      squares += ofTrial[neuron] * ofTrial[neuron];
    }
    double mean = sum / observed.length;
    double deviation = Math.sqrt(squares - sum * mean);
    for (double[] ofTrial : observed) {
      ofTrial[neuron] = deviation > 0 ? (ofTrial[neuron] - mean) / deviation : 0;
    }
  }

  /** Whether the tasks differ in the first {@code untilMs} of the trials, which are not read if this time is too short. */
  public static boolean exists(Supplier<SpikeTrains> trials, double untilMs) {
    if (untilMs < MIN_PERIOD_MS) {
      return false;
    }
    SpikeTrains spikes = trials.get();
    return spikes.neurons() > 0 && new EarlyDifference(spikes, untilMs).isNoChance();
  }

  /** Whether the tasks differ in more of the independent populations than chance explains, by three standard deviations. */
  public static boolean existsOverall(List<Boolean> inPopulations) {
    double byChance = inPopulations.size() * (MOST_BY_CHANCE + 1.0) / (DIVISIONS + 1);
    return Collections.frequency(inPopulations, true) > byChance + 3 * Math.sqrt(byChance);
  }

  private boolean isNoChance() {
    double measured = betweenTasks();
    Random random = new Random(1);
    int byChance = 0;
    for (int division = 0; division < DIVISIONS && byChance <= MOST_BY_CHANCE; division++) {
      Collections.shuffle(tasks, random);
      byChance += betweenTasks() >= measured * (1 - 1e-9) ? 1 : 0;
    }
    return byChance <= MOST_BY_CHANCE;
  }

  /** The part of the variance that lies between the tasks, added over the neurons. */
  private double betweenTasks() {
    double[][] sums = new double[sizes.length][counts[0].length];
    for (int trial = 0; trial < counts.length; trial++) {
      double[] sum = sums[tasks.get(trial)];
      for (int neuron = 0; neuron < sum.length; neuron++) {
        sum[neuron] += counts[trial][neuron];
      }
    }
    double between = 0;
    for (int task = 0; task < sizes.length; task++) {
      for (double sum : sums[task]) {
        between += sizes[task] == 0 ? 0 : sum * sum / sizes[task];
      }
    }
    return between;
  }
}
