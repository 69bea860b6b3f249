package io.entrain.cluster.supervisor;

import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.run.RunCommand;
import io.entrain.cluster.run.RunState;
import io.entrain.training.StartingPoint;
import io.entrain.training.TaskChoice;
import io.entrain.training.TrainOptions;
import io.entrain.training.TrainingPlan;
import io.entrain.training.checkpoint.CheckpointId;
import io.entrain.training.checkpoint.RestorePoint;
import java.util.Optional;

/** The state of a run, for its supervisor. Kept on disk if other nodes can take over the run. Does blocking I/O. Not thread-safe. */
public interface SupervisedRun extends AutoCloseable {
  /**
   * Begins an epoch. Anything that earlier epochs still write is ignored from now on.
   *
   * @return number of the epoch, higher than all before
   */
  long beginEpoch();

  RunState state();

  /** The loss of the supervisor that led the run before, if {@link #beginEpoch} has noticed one since the last call. */
  default Optional<Failure> takeLossBefore() {
    return Optional.empty();
  }

  /** Options of the run, as submitted. */
  TrainOptions options();

  /** Number of tasks for which the shards initialise the directory if necessary; 0: it must be initialised already. */
  int initTasks();

  /** Where the next epoch starts; empty: from the beginning. */
  Optional<RestorePoint> restorePoint();

  /** Whether the run starts from the beginning if there is no checkpoint to restore. */
  boolean needsNoCheckpoint();

  /**
   * Starts training in this epoch.
   *
   * @param start where the epoch starts, according to the checkpoints in the directory
   * @param tasks task of each loop
   * @return the loops to train
   */
  TrainingPlan begin(StartingPoint start, TaskChoice tasks);

  /** Whether an epoch may start from a checkpoint of this loop: it must belong to this run, or be the one from which the run started. */
  boolean canBeginFrom(int loop);

  boolean startedWithoutCheckpoint();

  /** Id of the checkpoint to be written after a loop. */
  CheckpointId checkpointId(int loop);

  /** Highest completed loop, and the number of failures since then. */
  RetryHistory retryHistory();

  /** Records a completed loop. This is written to disk only with the next change. */
  void completed(int loop);

  /** Records a completed task or stage of a job, which resets the number of failures. This is written only with the next change. */
  default void progressed() {}

  /** Records a complete checkpoint. {@code best}: score of the best checkpoint now. */
  void saved(int loop, double best);

  /**
   * Changes the state of the run.
   *
   * @throws io.entrain.cluster.run.RunStateException if the command is not allowed in the current state
   */
  void change(RunCommand command, String why);

  /**
   * Checks that no other process has taken over the run. Call this before and after every write that must not be lost. Throws
   * {@code ClaimLostException}.
   */
  void requireOwn();

  /** Releases the run. */
  @Override
  void close();

  /** Highest completed loop, and the number of failures since then. */
  record RetryHistory(int highestLoop, int withoutProgress) {}
}
