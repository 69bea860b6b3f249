package io.entrain.result.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShownEventsTest {
  private final ShownEvents events = new ShownEvents();

  @TempDir
  Path folder;

  /** Replaces the file by events with these texts, and returns those that are shown. */
  private List<String> shown(String... texts) throws IOException {
    String lines = Stream.of(texts).map("{\"kind\":\"state\",\"text\":\"%s\"}\n"::formatted).collect(Collectors.joining());
    return events.of(Files.writeString(folder.resolve("events.jsonl"), lines)).findValuesAsText("text");
  }

  /** The first line changes only to reveal a second reading. */
  @Test
  void shouldReadOnlyTheNewLines() throws IOException {
    assertThat(shown("a", "b")).containsExactly("a", "b");
    assertThat(shown("x", "b", "c")).containsExactly("a", "b", "c");
    assertThat(shown("x", "b", "c")).containsExactly("a", "b", "c");
  }

  @Test
  void shouldReadAReplacedFileFromItsStart() throws IOException {
    shown("a", "b");
    assertThat(shown("c", "d", "e")).containsExactly("c", "d", "e");
    assertThat(shown("f")).containsExactly("f");
    assertThat(shown()).isEmpty();
    assertThat(shown("f")).containsExactly("f");
  }

  @Test
  void shouldShowOnlyTheLastEvents() throws IOException {
    assertThat(shown(IntStream.range(0, 600).mapToObj(Integer::toString).toArray(String[]::new))).hasSize(500).startsWith("100");
  }
}
