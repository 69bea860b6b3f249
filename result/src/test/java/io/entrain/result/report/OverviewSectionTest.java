package io.entrain.result.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.attributes.AttributeTable;
import io.entrain.config.SynapticCurrent;
import io.entrain.training.metrics.GroupWeights;
import io.entrain.training.metrics.NetworkOverview;
import io.entrain.training.metrics.PopulationRates;
import io.entrain.training.metrics.ScoredTasks;
import io.entrain.training.metrics.TestResults;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OverviewSectionTest {
  private static final int ROWS = 1000;

  /** The rates of two neurons rise during the trial, from 0 to 10 Hz; the third one has no target. */
  private static JsonNode population(int tasks, int most) {
    float[][] rising = IntStream.range(0, ROWS).mapToObj(row -> {
      float hz = 10f * row / (ROWS - 1);
      return new float[] {hz, hz, Float.NaN};
    }).toArray(float[][]::new);
    float[][][] rates = IntStream.range(0, tasks).mapToObj(_ -> rising).toArray(float[][][]::new);
    TestResults results =
        new TestResults(
            new int[] {0}, new TestResults.Timing(ROWS, 1, 0, 1), SynapticCurrent.TOTAL, true, List.of(), new ScoredTasks(0, false),
            List.of(), List.of(), 1, "", AttributeTable.ofRows(0), NetworkOverview.NONE, "");
    return OverviewSection.population(results, new PopulationRates(new int[] {4, 5, 6}, rates, rates), most);
  }

  @Test
  void shouldAverageLongResponses() {
    JsonNode json = population(1, 20);
    assertThat(json.path("neurons")).hasToString("[5,6]");
    byte[] map = Base64.getDecoder().decode(json.path("targets").path(0).asText());
    assertThat(map).hasSize(2 * json.path("columns").asInt()).hasSizeLessThan(1000);
    assertThat(IntStream.range(0, map.length / 2).map(column -> map[column] & 255).toArray()).isSorted().startsWith(1).endsWith(253);
  }

  @Test
  void shouldShowTheFirstOfManyTasks() {
    assertThat(population(30, 20).path("model")).hasSize(20);
  }

  @Test
  void shouldLeaveOutGroupsThatDoNotLearn() {
    double none = Double.NaN;
    JsonNode json =
        OverviewSection.weights(
            new GroupWeights(List.of("ALM", "input"), new double[][] {{1, 2}, {none, none}}, new double[][] {{-3, 0}, {none, none}}));
    assertThat(json).hasToString("{\"from\":[\"ALM\",\"input\"],\"onto\":[\"ALM\"],\"positive\":[[1,2]],\"negative\":[[-3,0]]}");
  }
}
