package io.entrain.cluster.supervisor;

import io.entrain.config.ConfigException;
import io.entrain.training.checkpoint.Checkpoint;
import io.entrain.training.checkpoint.CheckpointId;
import io.entrain.training.checkpoint.CheckpointStore;
import io.entrain.training.checkpoint.RestorePoint;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Consumer;

/** The checkpoints from which an epoch can start, the best one first. Does blocking I/O. Not thread-safe. */
final class RestoreCandidates {
  private final Path directory;
  private final CheckpointStore store;
  private final SupervisedRun run;
  private final Consumer<String> warnings;
  private final Deque<CheckpointId> candidates = new ArrayDeque<>();
  private boolean rejected;

  RestoreCandidates(RunSetup setup, SupervisedRun run, Consumer<String> warnings) {
    directory = setup.directory();
    store = setup.checkpoints();
    this.run = run;
    this.warnings = warnings;
  }

  /** The checkpoint from which the epoch starts; empty: start from the beginning. */
  Optional<CheckpointId> first() {
    return Optional.ofNullable(candidates.peek());
  }

  /**
   * Finds the checkpoints on disk. If the first one was rejected since the last call, keeps the others instead.
   *
   * @throws ConfigException if the run must continue from a checkpoint and there is none
   */
  void find() {
    if (rejected) {
      rejected = false;
      return;
    }
    candidates.clear();
    if (run.record().options().total() && store.highestLoop().isEmpty()) {
      return;
    }
    run.record().restorePoint().ifPresent(point -> {
      store.candidates(point, warnings).stream().filter(id -> run.record().progress().canBeginFrom(id.loop())).forEach(candidates::add);
      if (lacksCheckpoint()) {
        throw new ConfigException(directory + ": there is no checkpoint of this run to continue from");
      }
    });
  }

  /** A run that has started without a checkpoint can do so again. */
  private boolean lacksCheckpoint() {
    return candidates.isEmpty() && run.record().progress().baseLoop() != 0;
  }

  void clear() {
    rejected = false;
    candidates.clear();
  }

  /**
   * Rejects the first checkpoint because it is damaged.
   *
   * @throws ConfigException if there is no other checkpoint to start from
   */
  void rejectFirst(String message) {
    CheckpointId damaged = candidates.remove();
    if (lacksCheckpoint()) {
      String others = run.record().restorePoint().filter(point -> !(point instanceof RestorePoint.Latest)).map(store::others)
          .orElse("there is no other checkpoint to start from");
      throw new ConfigException("checkpoint of loop %d: %s; %s".formatted(damaged.loop(), message, others));
    }
    rejected = true;
    String instead = first().map(id -> "the checkpoint of loop " + id.loop() + " is used").orElse("the run starts from the beginning");
    warnings.accept("checkpoint of loop %d: %s; %s".formatted(damaged.loop(), message, instead));
  }

  /** Whether restored weights have the digest that is stored with the first checkpoint. */
  boolean matches(long digest) {
    Optional<Checkpoint> saved =
        first().flatMap(id -> store.list().stream().filter(checkpoint -> checkpoint.loop() == id.loop()).findFirst());
    return saved.isEmpty() || saved.get().weightsDigest() == digest;
  }
}
