package io.entrain.result.figure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.result.Axis;
import io.entrain.result.Panel;
import io.entrain.result.Series;
import io.entrain.result.table.TrialTables;
import io.entrain.training.metrics.SyntheticResults;
import io.entrain.training.metrics.TestResults;
import io.entrain.training.metrics.TrialData;
import org.junit.jupiter.api.Test;

final class SynapticInputFigureTest {
  private final TestResults results = SyntheticResults.of(4, 5, 2);

  @Test
  void shouldDrawTargetMedianSpreadAndFirstTrialAtTheTimesOfTheRows() {
    Panel plot = panel(1, 2);
    TrialData.Quartiles quartiles = TrialData.Quartiles.of(results, 1, 2);
    assertThat(Drawn.y(plot, "target")).containsExactly(results.tasks().get(1).target(2));
    assertThat(Drawn.y(plot, "model")).containsExactly(quartiles.median());
    assertThat(Drawn.y(plot, "one trial")).containsExactly(results.tasks().get(1).trials().get(0).current(2));
    Series band = Drawn.named(plot, "interquartile range");
    assertThat(band.lower()[9]).isEqualTo(quartiles.lower()[9]);
    assertThat(band.upper()[9]).isEqualTo(quartiles.upper()[9]);
    assertThat(Drawn.x(plot, "target")[0]).isCloseTo(0.01, within(1e-12));
    assertThat(Drawn.x(plot, "target")[99]).isCloseTo(1, within(1e-12));
  }

  @Test
  void shouldShowTheWholeTrainingPeriodAndAllOfTheData() {
    Panel plot = panel(0, 0);
    assertThat(plot.x()).extracting(Axis::lower, Axis::upper).containsExactly(0.0, 1.0);
    for (double value : Drawn.y(plot, "one trial")) {
      assertThat(value).isBetween(plot.y().lower(), plot.y().upper());
    }
  }

  @Test
  void shouldNameTheNeuronFromOneWithItsCorrelation() {
    assertThat(panel(0, 2).title()).matches("neuron 3, r = 0\\.\\d\\d");
  }

  @Test
  void shouldDrawANeuronWithoutTarget() {
    for (float[] row : results.tasks().get(0).targets()) {
      row[1] = Float.NaN;
    }
    assertThat(panel(0, 1).title()).isEqualTo("neuron 2, no target");
    assertThat(Drawn.y(panel(0, 1), "model")).doesNotContain(Double.NaN);
  }

  @Test
  void shouldDrawASingleTrialOnce() {
    TestResults single = SyntheticResults.of(1, 1, 1);
    Panel plot = new NeuronFigures(single, null, 0).current(0);
    assertThat(plot.series()).hasSize(2);
  }

  @Test
  void shouldWriteTheDataOfTheFigure() {
    String[] lines = TrialTables.currents(results, 0, new int[] {3}).toString().split("\r\n");
    assertThat(lines).hasSize(101);
    assertThat(lines[0]).isEqualTo("neuron,time_ms,target,median,lower_quartile,upper_quartile,first_trial");
    assertThat(lines[1]).startsWith("4,10," + results.tasks().get(0).targets()[0][3] + ",");
  }

  private Panel panel(int task, int neuron) {
    return new NeuronFigures(results, null, task).current(neuron);
  }
}
