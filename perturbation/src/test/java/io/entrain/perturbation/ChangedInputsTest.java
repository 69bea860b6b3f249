package io.entrain.perturbation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.config.ConfigException;
import io.entrain.config.Precision;
import io.entrain.engine.linalg.RealArray;
import io.entrain.input.SparseRates;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;
import io.entrain.perturbation.PerturbationChoice.Change;
import io.entrain.recordings.RecordedTrials;
import io.entrain.recordings.SmoothingKernel;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Trials of 1000 ms with a cue at 200 ms and "go" at 600 ms, in rows of 100 ms. */
class ChangedInputsTest {
  private static final Optional<RecordedTrials> TRIALS =
      Optional.of(
          new RecordedTrials(
              List.of("side = left, light = 1", "side = right, light = 1"), "cue", -200, SmoothingKernel.parse("none"),
              Map.of("cue", new double[] {200, 200}, "go", new double[] {600, 600}), new double[0]));

  private static List<SparseRates> tables(double[]... tasks) {
    return Arrays.stream(tasks)
        .map(
            rows -> new NeuronTable(
                new NeuronRange(0, 1),
                Arrays.stream(rows).mapToObj(row -> RealArray.copyOf(Precision.FLOAT64, new double[] {row}, 1))
                    .toArray(RealArray[]::new)))
        .map(SparseRates::of).toList();
  }

  private static double[] rates(String kind, String change, double[]... tasks) {
    List<SparseRates> learned = tables(tasks);
    ChangedInputs inputs = new ChangedInputs((InputChange) Change.parse(kind, change), tasks.length, 1000, TRIALS);
    return IntStream.range(0, 10).mapToDouble(row -> inputs.of(learned, 100).getFirst().get(row, 0)).toArray();
  }

  @Test
  void shouldHoldTheRatesUntilALaterEventAndCutThemShortForAnEarlierOne() {
    double[] rows = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9};
    assertThat(rates("shift", "go: 200ms", rows)).containsExactly(0, 1, 2, 3, 4, 5, 4.5, 4.5, 6, 7);
    assertThat(rates("shift", "go: -0.2 s", rows)).containsExactly(0, 1, 2, 3, 6, 7, 8, 9, 8.5, 8.5);
  }

  @Test
  void shouldKeepTheRatesBeforeAnEventThatIsLeftOutUntilTheNextOne() {
    double[] rows = {10, 20, 50, 50, 50, 50, 80, 80, 80, 80};
    assertThat(rates("strength", "cue: 0%", rows)).containsExactly(10, 20, 15, 15, 15, 15, 80, 80, 80, 80);
    assertThat(rates("strength", "cue: 50%", rows)).containsExactly(10, 20, 32.5, 32.5, 32.5, 32.5, 80, 80, 80, 80);
    assertThat(rates("strength", "cue: 100%", rows)).containsExactly(rows);
  }

  @Test
  void shouldMixTasksByTheirNumbersOrConditions() {
    double[] left = {0, 0, 0, 0, 0, 0, 0, 0, 0, 0};
    double[] right = {4, 4, 4, 4, 4, 4, 4, 4, 4, 8};
    assertThat(rates("mix", "left: 75%, right: 25%", left, right)).containsExactly(1, 1, 1, 1, 1, 1, 1, 1, 1, 2);
    assertThat(rates("mix", "2: 100%", left, right)).containsExactly(right);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|', value = {
        "shift | stop: 1ms | there is no such event; there are cue, go",
        "shift | go: 500ms | must still come after the one before it and within the trial, so by -400 to 400 ms",
        "shift | go: -400ms | by -400 to 400 ms",
        "shift | go: 0 | must come earlier or later",
        "shift | go | must be an event and how much later it comes",
        "shift | go: 5 mV | must be an event and how much later it comes",
        "strength | cue: 0.5 | must be an event and its strength",
        "strength | cue: 300% | must be between 0 and 200 %",
        "mix | left: 40%, right: 40% | the shares must add up to 100 %",
        "mix | 1: 50%, 1: 50% | 1 is given twice",
        "mix | up: 100% | there is no condition up; there are 1 (side = left, light = 1), 2 (side = right, light = 1)"})
  void shouldSayWhatIsWrong(String kind, String change, String message) {
    double[] rows = new double[10];
    assertThatThrownBy(() -> rates(kind, change, rows, rows)).isInstanceOf(ConfigException.class).hasMessageContaining(message)
        .hasMessageStartingWith("--" + kind + " ");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|', value = {
        "silence | area == \"ALM\" && depth from 1 to 2 | 500 | 900.5", "silence | 10% | | 1.0E-5", "drive | neuron < 5: -0.25 | -20 |",
        "cut | from.a > 1 and to.a < 1 | |", "shift | go: -300 ms | |", "strength | cue: 12.5% | |", "mix | left: 75%, 2: 25% | |"})
  void shouldReadWhatItHasWritten(String kind, String change, Double fromMs, Double toMs) {
    PerturbationChoice choice = new PerturbationChoice("", Change.parse(kind, change), fromMs, toMs);
    assertThat(PerturbationChoice.parse("", choice.toString())).isEqualTo(choice);
  }

  @Test
  void shouldMoveAndWeakenOnlyThePulsesThatBelongToAChange() {
    double[] cue = {0, 0, 8, 8, 0, 0, 0, 0, 0, 0};
    double[] go = {0, 0, 0, 0, 0, 0, 8, 8, 0, 0};
    double[] tonic = {8, 8, 8, 8, 8, 8, 8, 8, 8, 8};
    assertThat(pulse("shift", "go: 300ms", cue)).containsExactly(cue);
    assertThat(pulse("shift", "go: 300ms", go)).containsExactly(0, 0, 0, 0, 0, 0, 0, 0, 0, 8);
    assertThat(pulse("shift", "cue: -100ms", go)).containsExactly(0, 0, 0, 0, 0, 8, 8, 0, 0, 0);
    assertThat(pulse("shift", "cue: -100ms", tonic)).containsExactly(tonic);
    assertThat(pulse("strength", "cue: 50%", cue)).containsExactly(0, 0, 4, 4, 0, 0, 0, 0, 0, 0);
    assertThat(pulse("strength", "cue: 50%", go)).containsExactly(go);
  }

  private static double[] pulse(String kind, String change, double[] rows) {
    SparseRates changed =
        new ChangedInputs((InputChange) Change.parse(kind, change), 1, 1000, TRIALS).ofPulses(tables(rows), 100).getFirst();
    return IntStream.range(0, 10).mapToDouble(row -> changed.get(row, 0)).toArray();
  }

  @Test
  void shouldNotTakeTheRoundedTimeOfAnEventForThatOfAnEarlierOne() {
    RecordedTrials rounded =
        new RecordedTrials(List.of(""), "cue", -200, SmoothingKernel.NONE, Map.of("cue", new double[] {200 - 1e-9}), new double[0]);
    assertThat(new ChangedInputs(new InputChange.Shift("cue", -100), 1, 1000, Optional.of(rounded)).beginMs()).isEqualTo(100);
  }
}
