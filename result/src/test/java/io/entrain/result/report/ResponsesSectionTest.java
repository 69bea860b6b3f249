package io.entrain.result.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.attributes.AttributeTable;
import io.entrain.comparison.SplitPsths;
import io.entrain.training.metrics.DisplayNames;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResponsesSectionTest {
  private static final int ROWS = 60;
  private static final int NEURONS = 60;
  private static final int RESPONDING = 25;

  private final SplittableRandom random = new SplittableRandom(1);

  /** The first neurons have a peak of 50 Hz in the second of two tasks, the earlier the higher their number. The others are noise. */
  private float[][][] psths(double widthRows, double noiseHz) {
    float[][][] hz = new float[2][ROWS][NEURONS];
    for (int cell = 0; cell < 2 * ROWS * NEURONS; cell++) {
      int task = cell / (ROWS * NEURONS);
      int row = cell / NEURONS % ROWS;
      int neuron = cell % NEURONS;
      double distance = (row - (40 - neuron)) / widthRows;
      hz[task][row][neuron] =
          (float) (noiseHz * random.nextDouble() + (neuron < RESPONDING ? task * 50 * Math.exp(-distance * distance) : 0));
    }
    return hz;
  }

  private JsonNode section(float[][][] heldOut, double widthRows, double noiseHz) {
    SplitPsths psths = new SplitPsths(heldOut, heldOut, psths(widthRows, noiseHz), psths(widthRows, noiseHz));
    return json(psths, 2);
  }

  private static JsonNode json(SplitPsths psths, int scoredTasks) {
    AttributeTable neurons = AttributeTable.ofRows(psths.modelHz()[0][0].length);
    return new ResponsesSection(psths, scoredTasks, 25).json(neurons, new DisplayNames(neurons));
  }

  @Test
  void shouldTakeNoStimulationForAResponse() {
    JsonNode json = json(new SplitPsths(psths(0.5, 2), psths(0.5, 2), psths(0.5, 2), psths(0.5, 2)), 1);
    assertThat(json.findValuesAsText("preferred")).containsOnly("0");
    assertThat(json.path("reliable").asInt()).as("by chance").isLessThan(3);
    assertThat(json.at("/neurons/0/held_out")).as("conditions that can be chosen").hasSize(2);
  }

  @Test
  void shouldKeepTheHeightOfABriefPeak() {
    assertThat(section(psths(0.5, 2), 0.5, 2).path("neurons").findValues("highest")).hasSize(RESPONDING)
        .allMatch(hz -> hz.asDouble() >= 50);
  }

  @Test
  void shouldSmoothSlowResponsesInNoise() {
    assertThat(section(psths(10, 30), 10, 30).path("smoothing_ms").asDouble()).isBetween(37.5, 125.0);
  }

  @Test
  void shouldChooseAndOrderNeuronsWithoutTheHeldOutTrials() {
    JsonNode json = section(psths(100, 1000), 0.5, 2).path("neurons");
    assertThat(json.findValues("neuron")).extracting(JsonNode::asInt)
        .isEqualTo(IntStream.rangeClosed(1, RESPONDING).boxed().toList().reversed());
    assertThat(json.findValuesAsText("preferred")).containsOnly("1");
  }

  @Test
  void shouldListTheUnreliableNeuronsBesideThoseOfTheHeatMaps() {
    assertThat(section(psths(0.5, 2), 0.5, 2).findValues("neuron")).extracting(JsonNode::asInt)
        .containsExactlyInAnyOrderElementsOf(IntStream.rangeClosed(1, NEURONS).boxed().toList());
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({"1, 4, 2500, 2000", "100, 400, 19, 18"})
  void shouldLimitTheNeuronsOfALargeRecording(int tasks, int rows, int neurons, int listed) {
    float[][][] silent = new float[tasks][rows][neurons];
    JsonNode json = json(new SplitPsths(silent, silent, silent, silent), tasks);
    assertThat(json.findValuesAsText("neuron")).hasSize(listed).doesNotHaveDuplicates();
    assertThat(json.path("all").asInt()).isEqualTo(neurons);
  }
}
