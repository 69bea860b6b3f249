package io.entrain.cluster.supervisor;

import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.run.RunCommand;
import io.entrain.cluster.run.RunRecord;
import io.entrain.cluster.run.RunState;
import io.entrain.training.StartingPoint;
import io.entrain.training.TaskChoice;
import io.entrain.training.TrainingPlan;
import io.entrain.training.checkpoint.CheckpointId;
import java.time.Instant;
import java.util.Optional;

/**
 * The state of a run, for its supervisor. Its {@link RunRecord} is kept on disk if other nodes can take over the run, and in memory
 * otherwise. Does blocking I/O. Not thread-safe.
 */
public interface SupervisedRun extends AutoCloseable {
  /**
   * Begins an epoch. Anything that earlier epochs still write is ignored from now on.
   *
   * @return number of the epoch, higher than all before
   */
  long beginEpoch();

  /** The loss of the supervisor that led the run before, if {@link #beginEpoch} has noticed one since the last call. */
  default Optional<Failure> takeLossBefore() {
    return Optional.empty();
  }

  RunRecord record();

  /** Replaces the record. This is written to disk only with the next {@link #write}. */
  void update(RunRecord next);

  /** Replaces the record, and stores it if it is kept on disk. */
  default void write(RunRecord next) {
    update(next);
  }

  /** Id of the checkpoint to be written after a loop. */
  CheckpointId checkpointId(int loop);

  /**
   * Checks that no other process has taken over the run. Call this before and after every write that must not be lost. Throws
   * {@code ClaimLostException}.
   */
  void requireOwn();

  /** Releases the run. */
  @Override
  void close();

  default RunState state() {
    return record().state();
  }

  /**
   * Starts training in this epoch.
   *
   * @param start where the epoch starts, according to the checkpoints in the directory
   * @param tasks task of each loop
   * @return the loops to train
   */
  default TrainingPlan begin(StartingPoint start, TaskChoice tasks) {
    RunRecord next = record();
    if (!next.progress().hasBegun()) {
      next = next.with(next.progress().begun(start.loop(), start.best()));
    }
    write(next.state() == RunState.RUNNING ? next : next.after(RunCommand.START, Instant.now()));
    return new TrainingPlan(next.options().training(), tasks, start.withBest(next.progress().best()), next.lastLoop());
  }

  /** Records a completed loop. This is written to disk only with the next change. */
  default void completed(int loop) {
    update(record().with(record().progress().completed(loop)));
  }

  /** Records a complete checkpoint. {@code best}: score of the best checkpoint now. */
  default void saved(int loop, double best) {
    write(record().with(record().progress().saved(loop, best)));
  }

  /**
   * Changes the state of the run.
   *
   * @throws io.entrain.cluster.run.RunStateException if the command is not allowed in the current state
   */
  default void change(RunCommand command, String why) {
    write(record().after(command, why, Instant.now()));
  }
}
