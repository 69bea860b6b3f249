package io.entrain.fit.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.comparison.SpikeTrains;
import io.entrain.comparison.SpikeTrains.Trial;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;

/** 60 trials of 3 s with 20 neurons; an event happens between 1 s and 2 s. */
class BetterAlignmentTest {
  private static final int TRIALS = 60;
  private static final int NEURONS = 20;
  private final double[] eventMs = new Random(2).doubles(TRIALS, 1000, 2000).toArray();

  /** Neurons fire at 5 Hz, and at 25 Hz for 400 ms after a time that depends on the trial. */
  private SpikeTrains spikes(IntToDoubleFunction responseMs) {
    Random random = new Random(5);
    List<Trial> trials = new ArrayList<>();
    for (int trial = 0; trial < TRIALS; trial++) {
      List<double[]> spikes = new ArrayList<>();
      for (int time = 0; time < 3000; time++) {
        double late = time - responseMs.applyAsDouble(trial);
        for (int neuron = 0; neuron < NEURONS; neuron++) {
          if (random.nextDouble() < (late >= 0 && late < 400 ? 0.025 : 0.005)) {
            spikes.add(new double[] {time, neuron});
          }
        }
      }
      trials.add(
          new Trial(
              trial % 2, 0, spikes.stream().mapToDouble(spike -> spike[0]).toArray(),
              spikes.stream().mapToInt(spike -> (int) spike[1]).toArray()));
    }
    return new SpikeTrains(NEURONS, 3000, trials);
  }

  @Test
  void shouldFindThatNeuronsFollowAnEvent() {
    assertThat(BetterAlignment.gain(spikes(trial -> eventMs[trial]), eventMs).orElseThrow()).isGreaterThan(2);
  }

  @Test
  void shouldFindNothingIfNeuronsFollowTheEventThatTrialsAreAlignedTo() {
    assertThat(BetterAlignment.gain(spikes(trial -> 1000), eventMs)).isEmpty();
    assertThat(BetterAlignment.gain(spikes(trial -> 5000), eventMs)).as("no response").isEmpty();
  }

  @Test
  void shouldFindNothingIfTheEventHasNearlyTheSameTimeInAllTrials() {
    double[] same = new Random(3).doubles(TRIALS, 990, 1010).toArray();
    assertThat(BetterAlignment.gain(spikes(trial -> same[trial]), same)).isEmpty();
  }
}
