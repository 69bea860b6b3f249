package io.entrain.fit.calibration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.comparison.SpikeTrains;
import io.entrain.fit.data.RateTable;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PilotErrorsTest {
  private static final RateTable NO_EXCESS = RateTable.zeros(1, 1, 1);

  /**
   * A neuron should fire at 50 Hz. Its trials have 0 or 150 Hz, so it misses 25 Hz, on a scale of 10 Hz. Its bins of
   * 50 ms have 7 or 8 spikes, which adds an error of 5 Hz.
   */
  @Test
  void shouldMeasureTheWholeErrorOfTrialsThatDifferMuch() {
    List<SpikeTrains.Trial> trials = IntStream.range(0, 8).mapToObj(trial -> {
      double[] timesMs = IntStream.range(0, trial < 4 ? 0 : 150).mapToDouble(spike -> (spike + 0.5) * 1000 / 150).toArray();
      return new SpikeTrains.Trial(0, 0, timesMs, new int[timesMs.length]);
    }).toList();
    RateTable targets = RateTable.of(1, 50, 1, (_, _, _) -> 50);
    assertThat(PilotErrors.of(new SpikeTrains(1, 1000, trials), targets, List.of(), 20, 0).unexplained())
        .isCloseTo(6.5, within(0.01));
  }

  /** The population fires 10 % too much, but not its first neuron. The last one has four spikes instead of one. */
  @Test
  void shouldGiveANeuronItsOwnBiasOnlyIfItHasManySpikes() {
    PilotErrors errors = new PilotErrors(NO_EXCESS, new double[3], 0, new double[] {100, 120, 0.04}, new double[] {100, 100, 0.01}, 100);
    assertThat(errors.biases()).containsExactly(new double[] {0, 0.2, 0.13}, within(0.005));
  }

  /** Each neuron should have 100 spikes. All fire 20 % too much, give or take the 9 spikes that chance explains. */
  @Test
  void shouldPoolBiasesThatDifferOnlyByChance() {
    double[] modelHz = IntStream.range(0, 30).mapToDouble(neuron -> neuron % 2 == 0 ? 1.11 : 1.29).toArray();
    double[] biases = new PilotErrors(NO_EXCESS, new double[30], 0, modelHz, Arrays.stream(modelHz).map(_ -> 1).toArray(), 100).biases();
    assertThat(Arrays.stream(biases)).allMatch(bias -> Math.abs(bias - 0.2) < 1e-9);
  }

  /** The target alternates between 20 and 60 Hz every 50 ms, and the network fires evenly at their mean. */
  @Test
  void shouldLoseTheWholeScoreIfBriefResponsesAreMissing() {
    SpikeTrains.Trial even = new SpikeTrains.Trial(0, 0, IntStream.range(0, 16).mapToDouble(i -> 25 * i + 10).toArray(), new int[16]);
    RateTable targets = RateTable.of(1, 80, 1, (_, bin, _) -> bin / 10 % 2 == 0 ? 20 : 60);
    assertThat(PilotErrors.of(new SpikeTrains(1, 400, Collections.nCopies(4, even)), targets, List.of(), 5, 0).scoreLoss())
        .isCloseTo(1, within(0.01));
  }
}
