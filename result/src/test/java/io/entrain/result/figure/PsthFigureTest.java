package io.entrain.result.figure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.result.Panel;
import io.entrain.result.Series;
import io.entrain.result.table.TrialTables;
import io.entrain.training.metrics.PeristimulusHistogram;
import io.entrain.training.metrics.SyntheticResults;
import io.entrain.training.metrics.TestResults;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

final class PsthFigureTest {
  private final TestResults results = SyntheticResults.of(new int[] {2, 8}, 6, 1, true);

  @Test
  void shouldDrawTheModelInTheMiddleOfItsBinsWithItsStandardError() {
    Panel plot = panel(results, 1);
    PeristimulusHistogram model = PeristimulusHistogram.of(results, 0, 1, 5);
    assertThat(Drawn.y(plot, "model")).containsExactly(model.meanHz());
    assertThat(Drawn.x(plot, "model")[0]).isCloseTo(0.025, within(1e-12));
    Series band = Drawn.named(plot, "model");
    assertThat(band.lower()[15]).isEqualTo(model.meanHz()[15] - model.semHz()[15]);
    assertThat(band.upper()[15]).isEqualTo(model.meanHz()[15] + model.semHz()[15]);
  }

  @Test
  void shouldSayWhetherTheDataWereRecordedOrPredicted() {
    assertThat(Drawn.y(panel(results, 0), "recorded")).containsExactly(results.tasks().get(0).targetRateHz(0));
    TestResults predicted = SyntheticResults.of(1, 2, 1);
    assertThat(Drawn.named(panel(predicted, 0), "predicted from target current")).isNotNull();
  }

  @Test
  void shouldPredictTheRateAtTheCurrentThatANeuronHasReached() {
    TestResults predicted = SyntheticResults.of(1, 2, 1);
    TestResults.Task task = predicted.tasks().getFirst();
    double middle = Arrays.stream(task.target(0)).average().orElseThrow();
    for (int row = 0; row < task.rows(); row++) {
      task.trials().get(0).currents()[row][0] = (float) middle + 0.1f;
      task.trials().get(1).currents()[row][0] = (float) middle + 0.3f;
    }
    double expected = 25 / (1 + Math.exp(-3 * (middle + 0.2 - 0.7)));
    assertThat(Drawn.y(panel(predicted, 0), "from the current reached")[0]).isCloseTo(expected, within(0.02));
  }

  @Test
  void shouldStartAtZeroHertz() {
    assertThat(panel(results, 0).y().lower()).isZero();
  }

  @Test
  void shouldDrawANeuronThatNeverFires() {
    for (TestResults.Trial trial : results.tasks().getFirst().trials()) {
      trial.spikeSteps()[1] = new int[0];
    }
    assertThat(panel(results, 1).title()).isEqualTo("neuron 9, r undefined");
    assertThat(Drawn.y(panel(results, 1), "model")).containsOnly(0);
  }

  @Test
  void shouldHaveNoBandForASingleTrial() {
    TestResults single = SyntheticResults.of(1, 1, 1);
    assertThat(panel(single, 0).series()).hasSize(3).allMatch(series -> series.lower().length == 0);
  }

  @Test
  void shouldWriteTheDataOfTheFigure() {
    String[] lines = TrialTables.psth(results, 0, new int[] {1}).toString().split("\r\n");
    assertThat(lines).hasSize(101);
    assertThat(lines[0]).isEqualTo("neuron,bin_start_ms,bin_end_ms,model_hz,model_sem_hz,recorded_hz_time_ms,recorded_hz");
    assertThat(Arrays.copyOf(lines[2].split(","), 3)).containsExactly("9", "10", "20");
  }

  private static Panel panel(TestResults results, int neuron) {
    return new NeuronFigures(results, null, 0).psth(neuron);
  }
}
