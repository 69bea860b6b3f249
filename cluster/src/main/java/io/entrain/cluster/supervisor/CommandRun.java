package io.entrain.cluster.supervisor;

import io.entrain.cluster.run.RunCommand;
import io.entrain.cluster.run.RunOptions;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.run.store.EpochClaim;
import io.entrain.files.LockOwner;
import io.entrain.files.RunLock;
import io.entrain.training.StartingPoint;
import io.entrain.training.TaskChoice;
import io.entrain.training.TrainOptions;
import io.entrain.training.TrainingPlan;
import io.entrain.training.checkpoint.CheckpointId;
import io.entrain.training.checkpoint.RestorePoint;
import io.entrain.training.experiment.ExperimentIdentity;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Record of a training that belongs to one command, or to one attempt of a job, and ends with it. Only checkpoints, the lock and the claims
 * of a job are on disk.
 */
final class CommandRun implements SupervisedRun {
  private final Path directory;
  private final RunOptions options;
  private final Consumer<String> warnings;
  /** The node that leads the training of a job; null: it belongs to a command. */
  private final @Nullable String node;
  private @Nullable EpochClaim claim;
  private @Nullable RunLock lock;
  private @Nullable ExperimentIdentity experiment;
  private RunState state = RunState.QUEUED;
  private @Nullable RestorePoint restorePoint;
  private int baseLoop;
  private int lastLoop;
  private int savedLoop;
  private double best = Double.NaN;
  private long epochs;

  CommandRun(Path directory, RunOptions options, Consumer<String> warnings) {
    this(directory, options, null, warnings);
  }

  CommandRun(Path directory, RunOptions options, @Nullable String node, Consumer<String> warnings) {
    this.node = node;
    this.directory = directory;
    this.options = options;
    this.warnings = warnings;
    restorePoint = options.training().restorePoint();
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
  public RunState state() {
    return state;
  }

  @Override
  public TrainOptions options() {
    return options.training();
  }

  /** 0: the command {@code init} initialises the directory. */
  @Override
  public int initTasks() {
    return 0;
  }

  @Override
  public Optional<RestorePoint> restorePoint() {
    return Optional.ofNullable(restorePoint);
  }

  @Override
  public boolean needsNoCheckpoint() {
    return options.total();
  }

  @Override
  public TrainingPlan begin(StartingPoint start, TaskChoice tasks) {
    state = state == RunState.RUNNING ? state : state.require(RunCommand.START);
    if (lastLoop == 0) {
      baseLoop = start.loop();
      lastLoop = options.lastLoop(baseLoop);
      best = start.best();
    }
    return new TrainingPlan(options.training(), tasks, start.withBest(best), lastLoop);
  }

  @Override
  public boolean canBeginFrom(int loop) {
    return lastLoop == 0 || loop >= Math.max(1, baseLoop) && loop <= Math.max(baseLoop, savedLoop);
  }

  @Override
  public boolean startedWithoutCheckpoint() {
    return lastLoop > 0 && baseLoop == 0;
  }

  /** A command has epoch 0: file names then contain no epoch. An existing checkpoint of the same loop is replaced. */
  @Override
  public CheckpointId checkpointId(int loop) {
    return new CheckpointId(loop, claim == null ? 0 : claim.number());
  }

  @Override
  public RetryHistory retryHistory() {
    return new RetryHistory(0, 0);
  }

  @Override
  public void completed(int loop) {
    // the learning curve has it
  }

  @Override
  public void saved(int loop, double newBest) {
    savedLoop = loop;
    restorePoint = new RestorePoint.Latest();
    best = newBest;
  }

  @Override
  public void change(RunCommand command, String why) {
    state = state.require(command);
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
