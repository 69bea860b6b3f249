package io.entrain.cluster.training;

import io.entrain.cluster.protocol.JobProtocol;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a job is doing at the moment. */
sealed interface JobPhase {
  /** The job has no process. */
  enum NoProcess implements JobPhase {
    /** The next attempt follows after some time. */
    WAITING,
    PAUSED,
    /** The attempt waits for its first node. */
    RESERVING,
    /** The supervisor stops. */
    ENDED
  }

  /** An attempt has processes on nodes, or waits for their end. */
  sealed interface InAttempt extends JobPhase {}

  /** The first process of the job computes. Any others are idle. */
  record Computing() implements InAttempt {}

  /** Shards serve a call of the process. {@code number}: that of the call; {@code done}: whether they have done their work. */
  record Serving(int number, JobProtocol.ShardCall call, boolean done) implements InAttempt {}

  /** The shards have served a call, and the process goes on as soon as the run has its node again. */
  record Returning() implements InAttempt {}

  /** Processes on several nodes run the tasks of the job. */
  record RunningTasks(TaskLeader tasks) implements InAttempt {}

  /** The processes were told to stop. {@code shards}: those that have not stopped yet; null: none. */
  record Stopping(@Nullable Serving shards) implements InAttempt {}

  /** The supervisor stops as soon as the shards have saved what they have learned. */
  record HandingOver(Serving shards) implements InAttempt {}

  /** Whether the job computes, and would have to begin another attempt without its first process. */
  default boolean needsFirstProcess() {
    return this instanceof Computing || (this instanceof RunningTasks(TaskLeader tasks) && tasks.isStep());
  }

  /** The call whose shards are still running, if there is one. */
  default Optional<Serving> serving() {
    return switch (this) {
      case Serving shards -> Optional.of(shards);
      case Stopping(Serving shards) -> Optional.ofNullable(shards);
      case HandingOver(Serving shards) -> Optional.of(shards);
      default -> Optional.empty();
    };
  }
}
