package io.entrain.training.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.SynapticCurrent;
import io.entrain.recordings.RecordedTrials;
import io.entrain.recordings.SmoothingKernel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PopulationMapsTest {
  private static final SmoothingKernel NONE = SmoothingKernel.NONE;

  /** {@code rates}: [row][neuron] of the only task. */
  private static PopulationMaps maps(float[][] model, float[][] target) {
    NetworkOverview overview =
        new NetworkOverview(
            new int[0], Optional.of(new RecordedTrials(List.of(""), "tone", 0, NONE, Map.of(), new double[0])), Optional.empty(),
            Optional.empty());
    TestResults results =
        new TestResults(
            new int[] {0}, new TestResults.Timing(300, 0.1, 0, 10), SynapticCurrent.TOTAL, true, List.of(), new ScoredTasks(0, false),
            List.of(), List.of(), 1, "", AttributeTable.ofRows(0), overview, "");
    return PopulationMaps.of(results, new PopulationRates(new int[] {10, 20, 30}, new float[][][] {model}, new float[][][] {target}));
  }

  @Test
  void shouldSortNeuronsByTheTimeOfTheirHighestTarget() {
    float[][] target = {{1, 3, 0}, {2, 1, 0}, {0, 1, 1}};
    assertThat(maps(new float[3][3], target).neurons()).containsExactly(20, 10, 30);
  }

  @Test
  void shouldMeasureTheModelByTheRangeOfTheTarget() {
    PopulationMaps maps = maps(new float[][] {{1, 0, 0}, {3, 0, 0}, {5, 0, 0}}, new float[][] {{4, 0, 0}, {2, 1, 0}, {2, 0, 1}});
    assertThat(maps.targets()[0][0]).containsExactly(1, 0, 0);
    assertThat(maps.model()[0][0]).containsExactly(-0.5, 0.5, 1.5);
  }

  @Test
  void shouldLeaveOutNeuronsWithoutATarget() {
    float none = Float.NaN;
    assertThat(maps(new float[3][3], new float[][] {{1, none, 0}, {0, none, 1}, {0, none, 0}}).neurons()).containsExactly(10, 30);
  }

  @Test
  void shouldSortByTheModelIfThereAreNoTargets() {
    float none = Float.NaN;
    PopulationMaps maps =
        maps(new float[][] {{0, 1, 0}, {0, 0, 1}, {1, 0, 0}}, new float[][] {{none, none, none}, {none, none, none}, {none, none, none}});
    assertThat(maps.neurons()).containsExactly(20, 30, 10);
    assertThat(maps.targets()).isEmpty();
  }
}
