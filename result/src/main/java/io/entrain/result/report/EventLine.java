package io.entrain.result.report;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.stream.Stream;

/** Reads a line of {@code events.jsonl}, which nodes of a cluster write. */
final class EventLine {
  private static final JsonMapper JSON = JsonMapper.builder().build();
  private static final List<String> FIELDS = List.of("time", "kind", "cause", "text");

  /** Kinds of events that happen once in a loop. */
  private static final List<String> OF_LOOPS = List.of("loop", "repeated");

  private EventLine() {}

  /** What the page shows of an event. Empty for those of single loops, and for a line that is not complete. */
  static Stream<ObjectNode> parse(String line) {
    try {
      JsonNode event = JSON.readTree(line);
      if (!event.isObject() || OF_LOOPS.contains(event.path("kind").asText())) {
        return Stream.empty();
      }
      ObjectNode shown = JsonNodeFactory.instance.objectNode();
      FIELDS.forEach(field -> shown.put(field, event.path(field).asText()));
      return Stream.of(shown);
    } catch (JsonProcessingException _) {
      return Stream.empty();
    }
  }
}
