package io.entrain.cluster.run;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;
import java.util.Optional;

/** State of a run. For the transitions see {@link RunTransitions}. */
public enum RunState {
  /** Waits for nodes, or for an earlier run of its data directory. */
  QUEUED,
  /** Is being trained, or has given its nodes to runs that are ahead of it. */
  RUNNING,
  /** Holds no nodes, and is not trained until it is resumed. */
  PAUSED,
  /** An epoch was lost, and the next one has not started. */
  RECOVERING,
  /** Is saving its last checkpoint. */
  STOPPING,
  /** All loops are done. */
  COMPLETED,
  /** Was stopped after a checkpoint. Can be resumed. */
  STOPPED,
  /** Was cancelled by a user. */
  CANCELLED,
  /** Has failed for a known reason. Can be resumed when the cause is removed. */
  FAILED,
  /** The data directory does not exist or holds another experiment. Can be resumed when the directory is back. */
  LOST;

  /** Whether the run has ended. Some ended runs can be resumed. */
  public boolean ended() {
    return switch (this) {
      case COMPLETED, STOPPED, CANCELLED, FAILED, LOST -> true;
      case QUEUED, RUNNING, PAUSED, RECOVERING, STOPPING -> false;
    };
  }

  /** Whether the run is active: it has started, and has not ended. */
  public boolean active() {
    return !ended() && this != QUEUED;
  }

  /** Whether an epoch may train the run when its shards are ready. */
  public boolean canTrain() {
    return this == RUNNING || after(RunCommand.START).isPresent();
  }

  /** The state after a command; empty if the command is not allowed. */
  public Optional<RunState> after(RunCommand command) {
    return RunTransitions.after(this, command);
  }

  /**
   * Like {@link #after}.
   *
   * @throws RunStateException if the command is not allowed
   */
  public RunState require(RunCommand command) {
    return after(command).orElseThrow(() -> new RunStateException(this, command));
  }

  /** The name in JSON. */
  @JsonValue
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
