package io.entrain.result.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.comparison.ComparedRates;
import org.junit.jupiter.api.Test;

class TrajectoriesSectionTest {
  @Test
  void shouldProjectTheNetworkOntoTheComponentsOfTheRecording() {
    float[][][] recorded = {{{7, 6, 5}, {13, 14, 5}}};
    float[][][] model = {{{10, 10, 50}, {16, 18, 0}}};

    JsonNode first = TrajectoriesSection.of(new ComparedRates(1, model, recorded), recorded.length, 20).at("/components/0");

    assertThat(first.path("variance").asDouble()).isEqualTo(1);
    assertThat(first.at("/recorded/0").valueStream().mapToDouble(JsonNode::asDouble).toArray())
        .containsExactly(new double[] {-5, 5}, within(1e-9));
    assertThat(first.at("/model/0").valueStream().mapToDouble(JsonNode::asDouble).toArray())
        .containsExactly(new double[] {0, 10}, within(1e-9));
  }
}
