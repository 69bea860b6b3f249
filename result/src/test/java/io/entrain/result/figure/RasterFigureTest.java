package io.entrain.result.figure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.result.Axis;
import io.entrain.result.Panel;
import io.entrain.result.table.TrialTables;
import io.entrain.training.metrics.SyntheticResults;
import io.entrain.training.metrics.TestResults;
import org.junit.jupiter.api.Test;

final class RasterFigureTest {
  private final TestResults results = SyntheticResults.of(1, 3, 1);

  @Test
  void shouldDrawEachSpikeInTheRowOfItsTrial() {
    results.tasks().get(0).trials().get(0).spikeSteps()[0] = new int[0];
    results.tasks().get(0).trials().get(1).spikeSteps()[0] = new int[] {10_050};
    results.tasks().get(0).trials().get(2).spikeSteps()[0] = new int[] {1};
    Panel plot = new NeuronFigures(results, null, 0).raster(0, false);
    double[] y = plot.series().getFirst().y();
    assertThat(y).hasSize(6);
    assertThat((y[0] + y[1]) / 2).isEqualTo(2);
    assertThat((y[3] + y[4]) / 2).isEqualTo(3);
    assertThat(plot.series().getFirst().x()[0]).isCloseTo(0.005, within(1e-12));
    assertThat(plot.x()).extracting(Axis::lower, Axis::upper).containsExactly(-1.0, 1.0);
  }

  @Test
  void shouldListTheSpikes() {
    results.tasks().get(0).trials().get(0).spikeSteps()[0] = new int[] {10_050, 10_060};
    results.tasks().get(0).trials().get(1).spikeSteps()[0] = new int[0];
    results.tasks().get(0).trials().get(2).spikeSteps()[0] = new int[] {1};
    assertThat(TrialTables.spikes(results, 0, new int[] {0})).hasToString("neuron,trial,time_ms\r\n1,1,5\r\n1,1,6\r\n1,3,-999.9\r\n");
  }
}
