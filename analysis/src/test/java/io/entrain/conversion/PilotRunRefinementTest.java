package io.entrain.conversion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.comparison.SpikeTrains;
import io.entrain.conversion.PilotRunRefinement.Pilot;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PilotRunRefinementTest {
  /** A neuron should fire at 50 Hz. Its trials have 0 or 150 Hz, so it misses 25 Hz, on a scale of 10 Hz. */
  @Test
  void shouldMeasureTheWholeErrorOfTrialsThatDifferMuch() {
    List<SpikeTrains.Trial> trials = IntStream.range(0, 8).mapToObj(trial -> {
      double[] timesMs = IntStream.range(0, trial < 4 ? 0 : 150).mapToDouble(spike -> (spike + 0.5) * 1000 / 150).toArray();
      return new SpikeTrains.Trial(0, 0, timesMs, new int[timesMs.length]);
    }).toList();
    float[] targetHz = new float[50];
    Arrays.fill(targetHz, 50);
    assertThat(PilotRunRefinement.unexplained(new SpikeTrains(1, 1000, trials), List.of(targetHz), 20)).isCloseTo(6.25, within(0.01));
  }

  /** The first task has a bias of 10 %, and a neuron without a target. The second has a stimulation. */
  @Test
  void shouldDoubleOnlyTheBiasOfThePopulationForTheHalfStep() {
    List<float[]> targetHz = List.of(new float[] {10, 30, 0}, new float[] {20, 5, 0});
    List<float[]> excessHz = List.of(new float[] {3, 1, 50}, new float[] {-8, 0, 0});
    assertThat(PilotRunRefinement.withWholeBias(excessHz, targetHz, 1))
        .containsExactly(new float[] {4, 4, 50}, new float[] {-6, 0.5f, 0});
  }

  /** Each case lists the correctable errors of successive pilot runs, and how many corrections are kept. */
  @ParameterizedTest
  @CsvSource({"0.02, 1", "0.1 0.02, 2", "0.4 0.3 0.2 0.1, 4", "0.1 0.2, 0", "0.2 0.1 0.16, 1", "0.04 0.05 0.02, 3"})
  void shouldCorrectTargetsAgainOnlyWhileThisHelps(String unexplained, int corrections) {
    Iterator<String> runs = List.of(unexplained.split(" ")).iterator();
    BiFunction<Integer, Integer, Pilot> run = (corrected, round) -> {
      assertThat(round).isEqualTo(corrected);
      return new Pilot(1, List.of(), Double.parseDouble(runs.next()), 0);
    };
    int kept = PilotRunRefinement.correctRepeatedly(0, run.apply(0, 0), 4, (count, _) -> count + 1, run);
    assertThat(kept).isEqualTo(corrections);
    assertThat(runs).isExhausted();
  }
}
