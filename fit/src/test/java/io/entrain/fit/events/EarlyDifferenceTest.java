package io.entrain.fit.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.entrain.comparison.SpikeTrains;
import io.entrain.comparison.SpikeTrains.Trial;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Twenty neurons in 30 trials of 1 s, three tasks. Some sessions have neurons whose rate depends on the task, from a certain time on. */
class EarlyDifferenceTest {
  private static final int NEURONS = 20;

  /** Spikes at 10 Hz; neurons 0 to 4 fire at 20 Hz in task 1 after {@code fromMs}. All rates vary together from trial to trial. */
  private static SpikeTrains session(int seed, double fromMs) {
    Random random = new Random(seed);
    List<Trial> trials = new ArrayList<>();
    for (int trial = 0; trial < 30; trial++) {
      int task = trial % 3;
      double gain = 0.5 + random.nextDouble();
      List<double[]> spikes = new ArrayList<>();
      for (double time = 0.5; time < 1000; time++) {
        for (int neuron = 0; neuron < NEURONS; neuron++) {
          double rate = gain * (neuron < 5 && task == 1 && time > fromMs ? 20 : 10);
          if (random.nextDouble() < rate / 1000) {
            spikes.add(new double[] {time, neuron});
          }
        }
      }
      trials.add(
          new Trial(
              task, 0, spikes.stream().mapToDouble(spike -> spike[0]).toArray(),
              spikes.stream().mapToInt(spike -> (int) spike[1]).toArray()));
    }
    return new SpikeTrains(NEURONS, 1000, trials);
  }

  private static long found(double fromMs, double untilMs) {
    return new Random(0).ints(20).filter(seed -> EarlyDifference.exists(() -> session(seed, fromMs), untilMs)).count();
  }

  @Test
  void shouldFindADifferenceFromTheBeginning() {
    assertThat(found(0, 500)).isGreaterThanOrEqualTo(18);
  }

  @Test
  void shouldNotTakeALaterDifferenceOrChanceForOne() {
    assertThat(found(500, 500)).isLessThanOrEqualTo(1);
  }

  @Test
  void shouldNotJudgeAFewMilliseconds() {
    assertThat(EarlyDifference.exists(() -> session(1, 0), 20)).isFalse();
  }

  @Test
  void shouldNotReadTheTrialsForAFewMilliseconds() {
    assertThat(EarlyDifference.exists(() -> fail("the trials were read"), 20)).isFalse();
  }
}
