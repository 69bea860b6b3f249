package io.entrain.cluster.queue;

import io.entrain.cluster.protocol.JobProgress;
import io.entrain.cluster.protocol.OperationView;
import io.entrain.cluster.protocol.RunView;
import io.entrain.cluster.run.RunProgress;
import io.entrain.cluster.run.RunRecord;
import io.entrain.cluster.run.operation.Operation;
import io.entrain.cluster.run.store.RunEntry;
import io.entrain.training.LoopView;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Converts runs to the form that users see. */
final class RunViews {
  private RunViews() {}

  /**
   * Converts a run.
   *
   * @param loop result of the last loop; null: not known
   * @param warning shown as the reason if the record has none; may be empty
   * @param waitingFor what the run waits for; may be empty
   */
  static RunView of(
      RunEntry entry, RunRecord record, @Nullable LoopView loop, String warning, String waitingFor, JobProgress job,
      @Nullable Instant lastProgress) {
    RunProgress progress = record.progress();
    int completed = Math.max(progress.completedLoop(), loop == null ? 0 : loop.loop());
    return new RunView(
        entry.id().value(),
        entry.request().key().value(),
        entry.request().directory(),
        record.state(),
        entry.priority(),
        entry.request().options(),
        new RunView.Progress(
            completed,
            progress.hasBegun() ? record.lastLoop() : 0,
            progress.checkpointLoop(),
            record.recoveries().total(),
            record.reason().isEmpty() ? warning : record.reason(),
            loop,
            lastProgress),
        record.times(),
        new RunView.Sharing(entry.request().nodes(), entry.request().owner(), entry.changedBy(), waitingFor),
        switch (record.state()) {
          case RUNNING -> job;
          case COMPLETED -> new JobProgress("", job.tasks(), job.tasks());
          default -> job.withStage("");
        });
  }

  /** What is added to the text of an event to name the person who caused it; empty if the name is. */
  static String by(String person) {
    return person.isEmpty() ? "" : " (by " + person + ")";
  }

  static OperationView of(Operation operation) {
    return new OperationView(
        operation.id(),
        operation.kind(),
        operation.run().value(),
        operation.state(),
        operation.detail(),
        operation.began(),
        operation.ended());
  }
}
