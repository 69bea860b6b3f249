package io.entrain.fit.events;

import io.entrain.comparison.SpikeTrains;
import io.entrain.comparison.SpikeTrains.Trial;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Finds out whether the neurons follow an event more closely than the one that trials are aligned to. Then the mean over trials shows more
 * of their responses if it follows this event. A wrong clock, or times of another session, look like this, too.
 */
final class BetterAlignment {
  private static final double BIN_MS = 50;

  /** If an event varies less than this from trial to trial, standard deviation, both alignments are nearly the same. */
  private static final double LEAST_SPREAD_MS = 50;

  private static final double LEAST_GAIN = 1.25;

  /** So many standard errors over neurons must the gain be above 0. */
  private static final double LEAST_DEVIATIONS = 3;

  private final SpikeTrains spikes;

  /** How much later than on average in its task the event is in each trial, ms. */
  private final double[] delaysMs;

  private final int bins;

  private BetterAlignment(SpikeTrains spikes, double[] timesMs) {
    this.spikes = spikes;
    bins = (int) (spikes.periodMs() / BIN_MS);
    double[] sums = new double[spikes.tasks()];
    int[] trials = new int[sums.length];
    for (int trial = 0; trial < timesMs.length; trial++) {
      int task = spikes.trials().get(trial).task();
      sums[task] += timesMs[trial];
      trials[task]++;
    }
    delaysMs = new double[timesMs.length];
    Arrays.setAll(delaysMs, trial -> {
      int task = spikes.trials().get(trial).task();
      return timesMs[trial] - sums[task] / trials[task];
    });
  }

  /**
   * How many times as much of the responses the mean over trials shows if it follows an event.
   *
   * @param timesMs time of the event in each trial
   * @return empty if it does not show clearly more
   */
  static Optional<Double> gain(SpikeTrains spikes, double[] timesMs) {
    // The end of a trial that was observed in part would look like a response to the event before it.
    boolean whole = spikes.trials().stream().allMatch(
        trial -> IntStream.range(0, spikes.neurons())
            .allMatch(neuron -> trial.observes(neuron, 0, spikes.periodMs()) || trial.observedDurationMs(neuron, spikes.periodMs()) == 0));
    boolean known = whole && spikes.neurons() > 1 && Arrays.stream(timesMs).allMatch(Double::isFinite);
    return known ? new BetterAlignment(spikes, timesMs).gain() : Optional.empty();
  }

  private Optional<Double> gain() {
    double spread = Math.sqrt(Arrays.stream(delaysMs).map(delay -> delay * delay).average().orElse(0));
    if (spread < LEAST_SPREAD_MS || bins < 2) {
      return Optional.empty();
    }
    double[] before = new double[spikes.neurons()];
    double[] after = new double[before.length];
    for (int task = 0; task < spikes.tasks(); task++) {
      boolean[] covered = covered(task);
      add(task, covered, new double[delaysMs.length], before);
      add(task, covered, delaysMs, after);
    }
    double sum = 0;
    double squares = 0;
    for (int neuron = 0; neuron < before.length; neuron++) {
      double difference = after[neuron] - before[neuron];
      sum += difference;
      squares += difference * difference;
    }
    double error = Math.sqrt(Math.max(0, squares - sum * sum / before.length));
    double gain = Arrays.stream(after).sum() / Math.max(Arrays.stream(before).sum(), Double.MIN_NORMAL);
    return sum > LEAST_DEVIATIONS * error && gain > LEAST_GAIN ? Optional.of(gain) : Optional.empty();
  }

  /** The bins that lie inside of the window in at least half of the trials, whatever they are aligned to. */
  private boolean[] covered(int task) {
    int[] counts = new int[bins];
    int trials = 0;
    for (int trial = 0; trial < delaysMs.length; trial++) {
      if (spikes.trials().get(trial).task() == task) {
        trials++;
        for (int bin = 0; bin < bins; bin++) {
          counts[bin] += isInside(bin, delaysMs[trial]) ? 1 : 0;
        }
      }
    }
    boolean[] covered = new boolean[bins];
    for (int bin = 0; bin < bins; bin++) {
      covered[bin] = trials > 1 && 2 * counts[bin] >= trials;
    }
    return covered;
  }

  private boolean isInside(int bin, double delayMs) {
    return bin * BIN_MS + delayMs >= 0 && (bin + 1) * BIN_MS + delayMs <= spikes.periodMs();
  }

  /**
   * Adds to each neuron the variance over time of its mean response in a task, without the noise of single trials, divided by its mean. The
   * noise cancels out because only products of different trials count.
   */
  private void add(int task, boolean[] covered, double[] delays, double[] variances) {
    int neurons = variances.length;
    double[] sums = new double[bins * neurons];
    double[] squares = new double[sums.length];
    int[] trials = new int[bins];
    double[] counts = new double[sums.length];
    for (int trial = 0; trial < delays.length; trial++) {
      Trial own = spikes.trials().get(trial);
      if (own.task() == task) {
        count(own, delays[trial], counts);
        for (int bin = 0; bin < bins; bin++) {
          if (covered[bin] && isInside(bin, delays[trial])) {
            trials[bin]++;
            for (int i = bin * neurons; i < (bin + 1) * neurons; i++) {
              sums[i] += counts[i];
              squares[i] += counts[i] * counts[i];
            }
          }
        }
      }
    }
    int used = (int) Arrays.stream(trials).filter(count -> count > 1).count();
    for (int neuron = 0; neuron < neurons; neuron++) {
      double mean = 0;
      double power = 0;
      for (int bin = 0; bin < bins; bin++) {
        int i = bin * neurons + neuron;
        if (trials[bin] > 1) {
          mean += sums[i] / trials[bin] / used;
          power += (sums[i] * sums[i] - squares[i]) / trials[bin] / (trials[bin] - 1) / used;
        }
      }
      variances[neuron] += mean > 0 ? (power - mean * mean) / mean : 0;
    }
  }

  private void count(Trial trial, double delayMs, double[] counts) {
    Arrays.fill(counts, 0);
    for (int spike = 0; spike < trial.timesMs().length; spike++) {
      int bin = (int) Math.floor((trial.timesMs()[spike] - delayMs) / BIN_MS);
      if (bin >= 0 && bin < bins) {
        counts[bin * spikes.neurons() + trial.neurons()[spike]] += trial.count(spike);
      }
    }
  }
}
