package io.entrain.comparison;

import io.entrain.files.SafeText;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/**
 * Simulated trials with runaway excitation. A neuron has run away if, in some 100 ms, it fires at more than {@value #MIN_RATE_HZ} Hz, and
 * more than twice as fast as in any such window of the recording. Mean rates and median Fano factors hide such trials.
 *
 * @param trials the indices of these trials
 * @param simulated the number of all simulated trials
 * @param neurons those that have run away
 * @param peakHz their highest rate
 */
public record Runaways(BitSet trials, int simulated, BitSet neurons, double peakHz) {
  private static final double WINDOW_MS = 100;
  private static final int MIN_RATE_HZ = 200;
  private static final int MAX_NAMES = 5;

  /** Finds them in a session. {@code numbers}: that of each of its neurons in the network. */
  public static Runaways of(int[] numbers, SpikeTrains model, SpikeTrains recorded) {
    double[] limitsHz = new double[Math.min(model.neurons(), recorded.neurons())];
    Arrays.fill(limitsHz, MIN_RATE_HZ);
    for (SpikeTrains.Trial trial : recorded.trials()) {
      double[] peaksHz = peaksHz(trial, recorded);
      Arrays.setAll(limitsHz, i -> Math.max(limitsHz[i], 2 * peaksHz[i]));
    }
    BitSet trials = new BitSet();
    BitSet neurons = new BitSet();
    double peakHz = 0;
    for (int trial = 0; trial < model.trials().size(); trial++) {
      double[] peaksHz = peaksHz(model.trials().get(trial), model);
      for (int i = 0; i < limitsHz.length; i++) {
        if (peaksHz[i] > limitsHz[i]) {
          trials.set(trial);
          neurons.set(numbers[i]);
          peakHz = Math.max(peakHz, peaksHz[i]);
        }
      }
    }
    return new Runaways(trials, model.trials().size(), neurons, peakHz);
  }

  /** The highest rate of each neuron in consecutive windows of a trial. */
  private static double[] peaksHz(SpikeTrains.Trial trial, SpikeTrains all) {
    double windowMs = CountResiduals.inWholeBins(WINDOW_MS, all);
    double[] peaksHz = new double[all.neurons()];
    double[] counts = new double[all.neurons()];
    int[] windows = new int[all.neurons()];
    for (int spike = 0; spike < trial.neurons().length; spike++) {
      int neuron = trial.neurons()[spike];
      int window = (int) (trial.timesMs()[spike] / windowMs);
      counts[neuron] = trial.count(spike) + (window == windows[neuron] ? counts[neuron] : 0);
      windows[neuron] = window;
      peaksHz[neuron] = Math.max(peaksHz[neuron], 1000 * counts[neuron] / windowMs);
    }
    return peaksHz;
  }

  /** Describes the runaways of all sessions for the user; empty if there are none. {@code name}: gives the name of a neuron. */
  public static Optional<String> warning(List<Runaways> sessions, Function<Integer, String> name) {
    long trials = sessions.stream().flatMapToInt(session -> session.trials.stream()).distinct().count();
    List<Integer> neurons = sessions.stream().flatMapToInt(session -> session.neurons.stream()).sorted().boxed().toList();
    String message = String.format(
        Locale.ROOT,
        "Runaway activity in %d of the %d simulated trials: these neurons reach up to %.0f Hz, more than twice their highest recorded "
            + "rates: %s. The score includes these trials. Do not rely on single trials of these neurons, or on effects on them.",
        trials, sessions.getFirst().simulated, sessions.stream().mapToDouble(Runaways::peakHz).max().orElseThrow(),
        SafeText.list(neurons, MAX_NAMES, name));
    return trials == 0 ? Optional.empty() : Optional.of(message);
  }
}
