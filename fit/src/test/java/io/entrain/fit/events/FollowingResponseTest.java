package io.entrain.fit.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.comparison.SessionTrials;
import io.entrain.comparison.SpikeTrains;
import io.entrain.comparison.SpikeTrains.Trial;
import io.entrain.fit.data.TrainingTrials;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;

/** 40 trials of 3 s with 12 neurons; a column has the values 1 s and 2 s in turn. */
class FollowingResponseTest {
  private static final int TRIALS = 40;
  private static final int NEURONS = 12;

  private static double value(int trial) {
    return trial % 2 == 0 ? 1000 : 2000;
  }

  /** Neurons fire at 5 Hz, and every second one at 25 Hz in the 200 ms after a time that depends on the trial. */
  private static boolean follows(IntToDoubleFunction responseMs) {
    return follows(responseMs, 0);
  }

  /** The first half of the trials is fold 1. */
  private static boolean follows(IntToDoubleFunction responseMs, int heldOutFold) {
    Random random = new Random(5);
    List<Trial> trials = new ArrayList<>();
    double[] times = new double[TRIALS];
    for (int trial = 0; trial < TRIALS; trial++) {
      times[trial] = value(trial);
      List<double[]> spikes = new ArrayList<>();
      for (int time = 0; time < 3000; time++) {
        double late = time - responseMs.applyAsDouble(trial);
        for (int neuron = 0; neuron < NEURONS; neuron++) {
          if (random.nextDouble() < (neuron % 2 == 0 && late >= 0 && late < 200 ? 0.025 : 0.005)) {
            spikes.add(new double[] {time, neuron});
          }
        }
      }
      trials.add(
          new Trial(
              trial % 2, 2 * trial / TRIALS, spikes.stream().mapToDouble(spike -> spike[0]).toArray(),
              spikes.stream().mapToInt(spike -> (int) spike[1]).toArray()));
    }
    return FollowingResponse
        .exists(new TrainingTrials(SessionTrials.of(new SpikeTrains(NEURONS, 3000, trials)), heldOutFold, List.of()), times);
  }

  @Test
  void shouldNotLookAtHeldOutTrials() {
    IntToDoubleFunction onlyInFirstFold = trial -> trial < TRIALS / 2 ? value(trial) : 400;
    assertThat(follows(onlyInFirstFold, 0)).isTrue();
    assertThat(follows(onlyInFirstFold, 1)).isFalse();
  }

  @Test
  void shouldFindResponsesAtTheTimesOfAnEvent() {
    assertThat(follows(FollowingResponseTest::value)).isTrue();
  }

  @Test
  void shouldFindNoneIfAllTrialsRespondAtTheSameTime() {
    assertThat(follows(trial -> 1000)).isFalse();
    assertThat(follows(trial -> 2000)).isFalse();
  }

  @Test
  void shouldFindNoneIfNothingHappensAtTheseTimes() {
    assertThat(follows(trial -> 400)).isFalse();
  }
}
