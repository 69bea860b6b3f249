package io.entrain.result.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.Indices;
import io.entrain.engine.linalg.Vectors;
import io.entrain.fit.glm.SignalFilter;
import io.entrain.recordings.ConvertedRecording.Timing;
import io.entrain.recordings.SignalLayout;
import io.entrain.recordings.TrialSignals;
import io.entrain.result.table.PredictedTrials;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HeldOutSectionTest {
  /** The section for trials in which each unit fires in its first bins of 10 ms. The score of a unit is its number. */
  private static ObjectNode section(int units, int trials, int bins, int spikesOfUnit, int channels) {
    List<String> names = IntStream.range(0, channels).mapToObj(String::valueOf).toList();
    SignalLayout layout = new SignalLayout(List.of(new SignalLayout.Signal("hand", false, names)), new Timing(0, 0.01, bins));
    float[] table = new float[bins * units];
    Arrays.fill(table, 0, spikesOfUnit * units, 1);
    double[] spikesMs = Vectors.of(spikesOfUnit * units, spike -> 10 * Math.floorDiv(spike, units) + 1.234);
    int[] columns = IntStream.range(0, spikesMs.length).map(spike -> spike % units).toArray();
    double[] ones = Vectors.of(units, _ -> 1);
    PredictedTrials all = new PredictedTrials(
        new PredictedTrials.Units(ones, ones, Vectors.of(units, unit -> unit), ones, ones), new float[1][bins][units],
        IntStream.range(0, trials)
            .mapToObj(row -> new PredictedTrials.Trial(row, 0, "", Indices.all(units), table, table, table, spikesMs, columns)).toList(),
        new TrialSignals(layout, Indices.all(trials), Collections.nCopies(trials, new float[layout.steps() * channels])),
        names.stream().map(name -> new SignalFilter("hand", name, false, new double[121], new double[units][121])).toList());
    return new HeldOutSection(all).json(AttributeTable.ofRows(units));
  }

  @Test
  void shouldShowAllOfASmallRecording() {
    ObjectNode json = section(10, 60, 40, 3, 2);

    assertThat(json.path("trials")).hasSize(60);
    assertThat(json.at("/units/9/filters")).hasSize(2);
    assertThat(json.at("/trials/59/units/9/spikes_ms")).extracting(JsonNode::asDouble).containsExactly(1.234, 11.23, 21.23);
  }

  @Test
  void shouldBoundTheSizeForALargeRecording() {
    ObjectNode json = section(600, 8, 410, 20, 40);

    assertThat(json.toString()).hasSizeLessThan(4_000_000);
    assertThat(json.path("trials").size()).isBetween(1, 7);
    assertThat(json.path("units").findValues("network")).extracting(JsonNode::asInt).anyMatch(score -> score < 5)
        .anyMatch(score -> score > 595);
  }

  @Test
  void shouldShowCountsInPlaceOfVeryManySpikes() {
    JsonNode unit = section(2, 1, 500, 500, 1).at("/trials/0/units/0");

    assertThat(unit.has("spikes_ms")).isFalse();
    assertThat(unit.at("/recorded/low").asDouble()).isEqualTo(100);
  }
}
