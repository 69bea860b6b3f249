package io.entrain.fit.events;

import io.entrain.comparison.SpikeTrains;
import io.entrain.comparison.SpikeTrains.Trial;
import io.entrain.engine.linalg.Vectors;
import io.entrain.fit.data.TrainingTrials;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds out whether the neurons respond at times that differ between trials. If these are the times of an event, the rates change in the
 * same way at each of them. If they are the values of a condition, the rates of trials with different values change at the same times.
 */
final class FollowingResponse {
  /** Spikes are counted for so long before and after each time. */
  private static final double PERIOD_MS = 250;

  /** So many standard deviations of what chance makes of the similarity of two changes have to be exceeded. */
  private static final double LEAST_DEVIATIONS = 3;

  private final int neurons;
  private final List<Double> times = new ArrayList<>();

  /** Mean change of the numbers of spikes in the trials with one time, at another: {@code [own time][other time][neuron]}. */
  private final double[][][] changes;

  /** Variance of each change by chance, which is that of the number of spikes. */
  private final double[][][] variances;

  private FollowingResponse(SpikeTrains spikes, double[] timesMs) {
    neurons = spikes.neurons();
    Map<Double, List<Trial>> groups = new TreeMap<>();
    for (int trial = 0; trial < timesMs.length; trial++) {
      if (timesMs[trial] >= 0 && timesMs[trial] < spikes.periodMs()) {
        groups.computeIfAbsent(Math.rint(timesMs[trial]), _ -> new ArrayList<>()).add(spikes.trials().get(trial));
      }
    }
    times.addAll(groups.keySet());
    List<List<Trial>> trials = List.copyOf(groups.values());
    changes = new double[times.size()][times.size()][neurons];
    variances = new double[times.size()][times.size()][neurons];
    for (int own = 0; own < changes.length; own++) {
      for (int other = 0; other < changes.length; other++) {
        count(trials.get(own), times.get(other), changes[own][other], variances[own][other]);
      }
    }
  }

  private static void count(List<Trial> trials, double timeMs, double[] change, double[] variance) {
    for (Trial trial : trials) {
      for (int spike = 0; spike < trial.timesMs().length; spike++) {
        double late = trial.timesMs()[spike] - timeMs;
        if (Math.abs(late) < PERIOD_MS) {
          change[trial.neurons()[spike]] += Math.copySign(trial.count(spike), late) / trials.size();
          variance[trial.neurons()[spike]] += trial.count(spike) / trials.size() / trials.size();
        }
      }
    }
  }

  /**
   * Whether responses follow these times.
   *
   * @param timesMs a time for each trial of the session, ms after the beginning of the window
   */
  static boolean exists(TrainingTrials trials, double[] timesMs) {
    return new FollowingResponse(trials.read(), trials.select(timesMs)).exists();
  }

  private boolean exists() {
    double atOwnTimes = 0;
    double atSameTime = 0;
    double chance = 0;
    for (int first = 0; first < changes.length; first++) {
      for (int second = 0; second < first; second++) {
        double[] one = changes[first][first];
        double[] other = changes[second][second];
        atOwnTimes += Vectors.dot(one, other);
        atSameTime += (Vectors.dot(one, changes[second][first]) + Vectors.dot(other, changes[first][second])) / 2;
        chance += Vectors.dot(variances[first][first], variances[second][second]);
      }
    }
    return atOwnTimes > Math.max(atSameTime, LEAST_DEVIATIONS * Math.sqrt(chance));
  }
}
