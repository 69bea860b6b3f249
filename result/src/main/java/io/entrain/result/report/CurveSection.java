package io.entrain.result.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.training.LearningCurveFile;
import io.entrain.training.LoopSummary;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What the page shows of the learning curve. It is thinned while it is read, so that a curve of any length fits into memory. */
final class CurveSection {
  /** The curves of all tasks share so many points. */
  private static final int MAX_TASK_POINTS = 40_000;

  private final List<Series> correlations = new ArrayList<>();
  private final Series rate = new Series();
  private final Series explained = new Series();
  private final Series seconds = new Series();
  private int lastLoop;
  private double totalSeconds;

  private CurveSection() {}

  /** Empty if the directory has no loops. */
  static Optional<ObjectNode> of(Path directory) {
    CurveSection section = new CurveSection();
    LearningCurveFile.forEach(directory, section::add);
    return section.lastLoop == 0 ? Optional.empty() : Optional.of(section.json());
  }

  private void add(LoopSummary loop) {
    while (correlations.size() <= loop.task()) {
      correlations.add(new Series(MAX_TASK_POINTS / loop.correlations().tasks()));
    }
    correlations.get(loop.task()).add(loop.loop(), loop.correlation());
    rate.add(loop.loop(), loop.rateHz());
    seconds.add(loop.loop(), loop.elapsedSeconds());
    if (loop.validation() != null) {
      explained.add(loop.loop(), loop.validation().explained().mean());
    }
    lastLoop = loop.loop();
    totalSeconds += loop.elapsedSeconds();
  }

  private ObjectNode json() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("loops", lastLoop);
    json.put("seconds", Series.number(totalSeconds));
    ArrayNode ofTasks = json.putArray("correlation");
    correlations.forEach(series -> ofTasks.add(series.json()));
    json.set("explained", explained.json());
    json.set("rate_hz", rate.json());
    json.set("loop_s", seconds.json());
    return json;
  }
}
