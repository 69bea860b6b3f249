package io.entrain.cluster.supervisor;

import io.entrain.cluster.run.RunId;
import io.entrain.cluster.run.RunOptions;
import io.entrain.cluster.run.RunRecord;
import io.entrain.cluster.run.SubmitKey;
import io.entrain.cluster.run.store.EpochClaim;
import io.entrain.files.LockOwner;
import io.entrain.files.RunLock;
import io.entrain.training.checkpoint.CheckpointId;
import io.entrain.training.experiment.ExperimentIdentity;
import java.nio.file.Path;
import java.time.Instant;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Record of a training that belongs to one command, or to one attempt of a job, and ends with it. Only checkpoints, the lock and the claims
 * of a job are on disk.
 */
final class CommandRun implements SupervisedRun {
  private final Path directory;
  private final Consumer<String> warnings;
  /** The node that leads the training of a job; null: it belongs to a command. */
  private final @Nullable String node;
  private @Nullable EpochClaim claim;
  private @Nullable RunLock lock;
  private @Nullable ExperimentIdentity experiment;
  private RunRecord record;
  private long epochs;

  CommandRun(Path directory, RunOptions options, @Nullable String node, Consumer<String> warnings) {
    this.node = node;
    this.directory = directory;
    this.warnings = warnings;
    record = RunRecord.queued(new RunId("local"), new SubmitKey("local"), options, Instant.now());
  }

  @Override
  public long beginEpoch() {
    if (lock == null) {
      lock = node == null
          ? RunLock.forCommand(directory, warnings)
          : RunLock.acquire(directory, LockOwner.here(node, Instant.now()), warnings);
      experiment = ExperimentIdentity.readOrCreate(directory);
    }
    requireOwn();
    if (node == null) {
      return ++epochs;
    }
    claim = EpochClaim.next(directory, LockOwner.here(node, Instant.now()));
    return claim.number();
  }

  @Override
  public RunRecord record() {
    return record;
  }

  @Override
  public void update(RunRecord next) {
    record = next;
  }

  /** A command has epoch 0: file names then contain no epoch. An existing checkpoint of the same loop is replaced. */
  @Override
  public CheckpointId checkpointId(int loop) {
    return new CheckpointId(loop, claim == null ? 0 : claim.number());
  }

  @Override
  public void requireOwn() {
    if (claim != null) {
      claim.requireNewest();
    }
    if (experiment != null) {
      experiment.requireIn(directory); // the lock keeps other processes out, but the directory may have been removed
    }
  }

  @Override
  public void close() {
    if (lock != null) {
      lock.close();
    }
  }
}
