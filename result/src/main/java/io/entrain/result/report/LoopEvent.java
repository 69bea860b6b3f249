package io.entrain.result.report;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.training.LoopSummary;

/** A completed loop as an event, in the form in which the control API of a cluster reports it. */
final class LoopEvent {
  private LoopEvent() {}

  static ObjectNode of(LoopSummary summary) {
    ObjectNode event = JsonNodeFactory.instance.objectNode().put("kind", "loop");
    ObjectNode loop = event.putObject("loop");
    loop.put("loop", summary.loop());
    loop.put("task", summary.task() + 1);
    loop.put("elapsed_seconds", Series.number(summary.elapsedSeconds()));
    loop.put("rate_hz", Series.number(summary.rateHz()));
    loop.put("correlation", Series.number(summary.correlation()));
    if (summary.validation() != null) {
      ObjectNode validation = loop.putObject("validation").put("loop", summary.loop());
      validation.putObject("explained").put("mean", Series.number(summary.validation().explained().mean()));
    }
    return event;
  }
}
