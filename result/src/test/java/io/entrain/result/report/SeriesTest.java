package io.entrain.result.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;

class SeriesTest {
  @Test
  void shouldSpreadThePointsOfALongCurveEvenly() {
    Series series = new Series(100);
    for (int loop = 1; loop <= 100_000; loop++) {
      series.add(loop, Math.sin(loop));
    }
    assertThat(series.json().get("x")).hasSize(98).filteredOn(x -> x.asInt() < 10 * 2048).hasSize(20);
  }

  @Test
  void shouldKeepThePeaksOfALongCurve() {
    Series series = new Series();
    for (int loop = 1; loop <= 100_000; loop++) {
      series.add(loop, loop == 77_777 ? 9 : loop == 12_345 ? -9 : 0.5);
    }
    JsonNode json = series.json();
    assertThat(json.get("x")).hasSizeLessThanOrEqualTo(2000).hasSameSizeAs(json.get("y"));
    assertThat(StreamSupport.stream(json.get("y").spliterator(), false).map(JsonNode::asDouble)).contains(9.0, -9.0);
    assertThat(StreamSupport.stream(json.get("x").spliterator(), false).map(JsonNode::asInt)).isSorted().contains(77_777, 12_345);
  }

  @Test
  void shouldLeaveOutWhatWasNotMeasured() {
    Series series = new Series();
    series.add(1, Double.NaN);
    series.add(2, 1 / 3.0);
    assertThat(series.json()).hasToString("{\"x\":[2],\"y\":[0.3333]}");
  }
}
