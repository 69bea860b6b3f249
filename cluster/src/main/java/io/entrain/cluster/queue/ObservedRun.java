package io.entrain.cluster.queue;

import io.entrain.cluster.protocol.JobProgress;
import io.entrain.cluster.protocol.RunView;
import io.entrain.cluster.run.RunProgress;
import io.entrain.cluster.run.RunRecord;
import io.entrain.cluster.run.RunRequest;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.run.store.RunEntry;
import io.entrain.training.LoopView;
import java.nio.file.Path;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** What the leading node has seen of a run besides its record, and the view that users get of both. Not thread-safe. */
final class ObservedRun {
  /** The result of the last loop; null: not known. */
  @Nullable
  LoopView lastLoop;
  /** The last warning about its learning; may be empty. */
  String warning = "";
  JobProgress job;
  /** When it last completed a loop or another step; null: not known. */
  @Nullable
  Instant lastProgress;

  ObservedRun(RunEntry entry) {
    job = new JobProgress("", entry.tasks().done(), entry.tasks().total());
  }

  /**
   * The form that users see.
   *
   * @param directory data directory of the run
   * @param waits what the scheduler or the supervisor says that it waits for; may be empty
   */
  RunView view(RunEntry entry, RunRecord record, Path directory, String waits) {
    RunState state = record.state();
    String wait = state.ended() || state == RunState.PAUSED ? "" : waits;
    if (wait.isEmpty() && state == RunState.RECOVERING) {
      wait = "waits for its next attempt: " + record.reason();
    }
    String note = state == RunState.QUEUED || !wait.isEmpty() ? wait : warning;
    RunProgress progress = record.progress();
    RunRequest request = entry.request();
    return new RunView(
        entry.id().value(),
        request.key().value(),
        request.directory(),
        state,
        entry.priority(),
        request.options(),
        new RunView.Progress(
            Math.max(progress.completedLoop(), lastLoop == null ? 0 : lastLoop.loop()),
            progress.hasBegun() ? record.lastLoop() : 0,
            progress.checkpointLoop(),
            record.recoveries().total(),
            record.reason().isEmpty() ? note : record.reason(),
            lastLoop,
            lastProgress(record, directory)),
        record.times(),
        new RunView.Sharing(request.nodes(), request.owner(), entry.changedBy(), wait),
        switch (state) {
          case RUNNING -> job;
          case COMPLETED -> new JobProgress("", job.tasks(), job.tasks());
          default -> job.withStage("");
        });
  }

  /** A new leading node takes the time from the events, so that a change of the lead does not hide a standstill. */
  private @Nullable Instant lastProgress(RunRecord record, Path directory) {
    Instant started = record.times().started();
    if (started == null || record.state().ended()) {
      return null;
    }
    if (lastProgress == null) {
      lastProgress = EventLog.lastProgress(directory, record.id().value()).orElse(started);
    }
    return lastProgress;
  }
}
