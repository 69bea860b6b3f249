package io.entrain.cluster.queue;

import io.entrain.cluster.protocol.JobProgress;
import io.entrain.cluster.protocol.RunEvent;
import io.entrain.cluster.protocol.RunView;
import io.entrain.cluster.run.Cause;
import io.entrain.cluster.run.RunHistory;
import io.entrain.cluster.run.RunProgress;
import io.entrain.cluster.run.RunRecord;
import io.entrain.cluster.run.RunRequest;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.run.WorkTime;
import io.entrain.cluster.run.store.RunEntry;
import io.entrain.training.LoopView;
import java.nio.file.Path;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** What the leading node has seen of a run besides its record, and the view that users get of both. Not thread-safe. */
final class ObservedRun {
  private RunHistory history;
  JobProgress job;
  /** When it last completed a loop or another step; null: not known. */
  @Nullable
  Instant lastProgress;

  ObservedRun(RunEntry entry) {
    job = new JobProgress("", entry.tasks().done(), entry.tasks().total());
    history = entry.history().interrupted();
  }

  RunHistory history() {
    return history;
  }

  /** Goes on from the history that earlier leading nodes have left. */
  void continueFrom(RunHistory earlier) {
    history = earlier.interrupted();
  }

  /** Adds a new event of the run to its history. */
  void add(RunEvent event) {
    history = after(history, event);
  }

  /** The history of a run after its next event. */
  static RunHistory after(RunHistory history, RunEvent event) {
    LoopView loop = event.loop() == null ? history.lastLoop() : event.loop().after(history.lastLoop());
    boolean aboutLearning = event.kind() == RunEvent.Kind.WARNING && event.cause() == Cause.INPUT;
    return new RunHistory(event.number(), loop, aboutLearning ? event.text() : history.warning(), after(history.work(), event));
  }

  /** A warning, a wait or a recovery may be the first event after all nodes were down, so the time before it is not counted. */
  private static WorkTime after(WorkTime work, RunEvent event) {
    return switch (event.kind()) {
      case STARTED -> work.started(event.time());
      case INITIALISED, OUTPUT, LOOP, REPEATED, CHECKPOINT, STOPPED_EARLY -> work.progressed(event.time());
      case QUEUED, WARNING -> work;
      case WAITING, RECOVERING -> work.interrupted();
      case STATE, ENDED -> switch (event.state()) {
        case RUNNING, STOPPING -> work;
        case RECOVERING, QUEUED -> work.interrupted();
        case PAUSED, COMPLETED, STOPPED, CANCELLED, FAILED, LOST -> work.stopped(event.time());
      };
    };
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
    String note = state == RunState.QUEUED || !wait.isEmpty() ? wait : history.warning();
    LoopView lastLoop = history.lastLoop();
    WorkTime work = state.ended() ? history.work().interrupted() : history.work();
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
            lastProgress(record, directory),
            work.total(Instant.now()).map(time -> time.toMillis() / 1000.0).orElse(null)),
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
