package io.entrain.cluster.run;

import io.entrain.training.LoopView;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the events of a run add up to. The index stores it, so that a run looks the same after a restart, also without its events.
 *
 * @param lastEvent number of the last event that it includes; 0: none
 * @param lastLoop result of the last loop; null: not known
 * @param warning the last warning about the learning of the run; may be empty
 */
public record RunHistory(long lastEvent, @Nullable LoopView lastLoop, String warning, WorkTime work) {
  public static final RunHistory NONE = new RunHistory(0, null, "", WorkTime.NONE);

  /** An entry of the index is read for each list, and may have 1 MiB. */
  private static final int MAX_STORED_TASKS = 5000;

  /** The history of a run whose leading node is gone. */
  public RunHistory interrupted() {
    return new RunHistory(lastEvent, lastLoop, warning, work.interrupted());
  }

  /** The form for the index, which lacks the correlations of single tasks if there are very many. */
  public RunHistory stored() {
    if (lastLoop == null || lastLoop.taskCorrelations().size() <= MAX_STORED_TASKS) {
      return this;
    }
    LoopView brief = new LoopView(
        lastLoop.loop(), lastLoop.task(), lastLoop.elapsedSeconds(), lastLoop.rateHz(), lastLoop.correlation(), List.of(),
        lastLoop.digest(), lastLoop.validation());
    return new RunHistory(lastEvent, brief, warning, work);
  }
}
