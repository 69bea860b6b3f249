package io.entrain.result.report;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class EventLineTest {
  @Test
  void shouldKeepWhatHappenedAndWhy() {
    String line = "{\"number\":3,\"time\":\"2026-05-01T10:00:00Z\",\"kind\":\"recovering\",\"cause\":\"loss\",\"text\":\"node2 is lost\"}";
    assertThat(EventLine.parse(line)).singleElement()
        .hasToString("{\"time\":\"2026-05-01T10:00:00Z\",\"kind\":\"recovering\",\"cause\":\"loss\",\"text\":\"node2 is lost\"}");
  }

  @Test
  void shouldSkipLoopsAndIncompleteLines() {
    assertThat(EventLine.parse("{\"kind\":\"loop\",\"text\":\"loop 5\"}")).isEmpty();
    assertThat(EventLine.parse("{\"kind\":\"repeated\",\"text\":\"loop 5 repeated: equal\"}")).isEmpty();
    assertThat(EventLine.parse("{\"kind\":\"chec")).isEmpty();
    assertThat(EventLine.parse("")).isEmpty();
  }
}
