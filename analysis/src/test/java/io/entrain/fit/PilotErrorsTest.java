package io.entrain.fit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.comparison.SpikeTrains;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PilotErrorsTest {
  /** A neuron should fire at 50 Hz. Its trials have 0 or 150 Hz, so it misses 25 Hz, on a scale of 10 Hz. */
  @Test
  void shouldMeasureTheWholeErrorOfTrialsThatDifferMuch() {
    List<SpikeTrains.Trial> trials = IntStream.range(0, 8).mapToObj(trial -> {
      double[] timesMs = IntStream.range(0, trial < 4 ? 0 : 150).mapToDouble(spike -> (spike + 0.5) * 1000 / 150).toArray();
      return new SpikeTrains.Trial(0, 0, timesMs, new int[timesMs.length]);
    }).toList();
    float[] targetHz = new float[50];
    Arrays.fill(targetHz, 50);
    assertThat(PilotErrors.of(new SpikeTrains(1, 1000, trials), List.of(targetHz), 1, 20, 0).unexplained()).isCloseTo(6.25, within(0.01));
  }

  /** The population fires 10 % too much, but not its first neuron. The last one has four spikes instead of one. */
  @Test
  void shouldGiveANeuronItsOwnBiasOnlyIfItHasManySpikes() {
    PilotErrors errors = new PilotErrors(List.of(), new double[3], new double[] {100, 120, 0.04}, new double[] {100, 100, 0.01}, 100);
    assertThat(errors.biases()).containsExactly(new double[] {0, 0.2, 0.13}, within(0.005));
  }
}
