package io.entrain.cluster.run;

import io.entrain.training.checkpoint.RestorePoint;
import java.time.Instant;
import java.util.Optional;

/**
 * The state of a run: all that a supervisor needs to continue it.
 *
 * @param submitKey key under which it was submitted
 * @param options as submitted
 * @param progress loops and checkpoints so far
 * @param reason why it failed, was paused by the supervisor, or is recovering; empty: none
 */
public record RunRecord(
    RunId id,
    SubmitKey submitKey,
    RunOptions options,
    RunState state,
    RunProgress progress,
    Recoveries recoveries,
    String reason,
    RunTimes times) {
  /** Creates the state of a run that has just been submitted. */
  public static RunRecord queued(RunId id, SubmitKey submitKey, RunOptions options, Instant submitted) {
    return new RunRecord(
        id, submitKey, options, RunState.QUEUED, RunProgress.NONE, Recoveries.NONE, "", RunTimes.submitted(submitted));
  }

  /**
   * The run after a command.
   *
   * @throws RunStateException if the command is not allowed in the current state
   */
  public RunRecord after(RunCommand command, Instant now) {
    return after(command, "", now);
  }

  /**
   * The run after a command, with a reason. A user's command that changes nothing keeps the old reason.
   *
   * @throws RunStateException if the command is not allowed in the current state
   */
  public RunRecord after(RunCommand command, String why, Instant now) {
    RunState next = state.require(command);
    if (next == state && command.byUser()) {
      return this;
    }
    return new RunRecord(id, submitKey, options, next, progress, recoveriesAfter(command), why, times.entering(next, now));
  }

  /** The run after it has lost its data directory. */
  public RunRecord lost(String why, Instant when) {
    String end = state.ended() && state != RunState.LOST ? "; before that, the run was " + state : "";
    return new RunRecord(id, submitKey, options, RunState.LOST, progress, recoveries, why + end, times.entering(RunState.LOST, when));
  }

  /** The run with new progress. A loop that was completed or saved for the first time resets the number of recoveries without progress. */
  public RunRecord with(RunProgress newProgress) {
    boolean further = newProgress.completedLoop() > progress.completedLoop() || newProgress.checkpointLoop() > progress.checkpointLoop();
    Recoveries counted = further ? recoveries.withProgress() : recoveries;
    return new RunRecord(id, submitKey, options, state, newProgress, counted, reason, times);
  }

  /** The run after its job has completed a task or a stage, which resets the number of recoveries without progress. */
  public RunRecord afterProgress() {
    return new RunRecord(id, submitKey, options, state, progress, recoveries.withProgress(), reason, times);
  }

  /**
   * Where the next epoch starts: at the newest checkpoint of this run. If the run has no checkpoint yet, the epoch starts where the run
   * started, even if the directory holds checkpoints of earlier runs. Empty: from the beginning.
   */
  public Optional<RestorePoint> restorePoint() {
    if (progress.checkpointLoop() > 0) {
      return Optional.of(new RestorePoint.Latest());
    }
    if (!progress.hasBegun()) {
      return Optional.ofNullable(options.training().restorePoint());
    }
    return progress.baseLoop() == 0 ? Optional.empty() : Optional.of(new RestorePoint.Loop(progress.baseLoop()));
  }

  /** The last loop of the run. The run must have started. */
  public int lastLoop() {
    return options.lastLoop(progress.baseLoop());
  }

  private Recoveries recoveriesAfter(RunCommand command) {
    return switch (command) {
      case RECOVER -> recoveries.oneMore();
      case RESUME -> recoveries.withProgress();
      default -> recoveries;
    };
  }
}
