package io.entrain.cluster.supervisor;

import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.run.ClaimLostException;
import io.entrain.cluster.run.FailureKind;
import io.entrain.cluster.run.RunCommand;
import io.entrain.cluster.run.RunRecord;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.run.store.EpochClaim;
import io.entrain.cluster.run.store.RunEntry;
import io.entrain.cluster.run.store.RunRecordStore;
import io.entrain.files.LockOwner;
import io.entrain.files.RunLock;
import io.entrain.files.RunLockedException;
import io.entrain.training.checkpoint.CheckpointId;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Record of a submitted run. It is on disk under a claim, so that another node can continue the run at any time. */
public final class SubmittedRun implements SupervisedRun {
  private final Path dataDirectory;

  /** Has the record, the claims and the lock. */
  private final Path directory;
  private final RunEntry entry;
  private final String node;
  private final Predicate<String> downed;
  private final Consumer<String> warnings;
  private final RunRecordStore store;
  private final LivenessDeadline liveness = new LivenessDeadline();
  private @Nullable RunLock lock;
  /** Whether {@code record} is up to date with the files on disk. */
  private boolean loaded;
  private @Nullable EpochClaim claim;
  private @Nullable Failure lossBefore;
  private RunRecord record;

  /**
   * Does not access the disk.
   *
   * @param dataDirectory data directory of the run
   * @param node name of this node, for messages on other nodes
   * @param downed whether the cluster has removed the node with a name because it could not be reached
   * @param warnings receives problems that do not stop the run, one line each
   */
  public SubmittedRun(Path dataDirectory, RunEntry entry, String node, Predicate<String> downed, Consumer<String> warnings) {
    this.dataDirectory = dataDirectory;
    directory = entry.request().recordDirectory(dataDirectory);
    this.entry = entry;
    this.node = node;
    this.downed = downed;
    this.warnings = warnings;
    store = new RunRecordStore(directory);
    record = entry.queued();
  }

  @Override
  public long beginEpoch() {
    requireDirectory();
    LockOwner owner = LockOwner.here(node, Instant.now());
    if (lock == null) {
      takeLock(owner);
    }
    EpochClaim next = claimNext(owner);
    if (!loaded) {
      load(next);
    }
    return next.number();
  }

  /** Claims the next epoch. If another process has had a claim since the last one, the record must be read again. */
  private EpochClaim claimNext(LockOwner owner) {
    long last = 0;
    if (claim != null) {
      claim.requireNewest();
      last = claim.number();
    }
    claim = null;
    EpochClaim next = EpochClaim.next(directory, owner);
    claim = next;
    loaded &= next.number() == last + 1;
    return next;
  }

  private void load(EpochClaim current) {
    RunRecord found = store.load(entry.id(), warnings).orElse(record);
    if (found.state().active() && found.state() != RunState.PAUSED) { // a paused run has nothing to recover from
      Failure loss = current.previousNode().map(this::lossBefore).orElse(Failure.loss("its supervisor was lost"));
      found = found.after(RunCommand.RECOVER, loss.message(), Instant.now());
      store.save(found, current);
      lossBefore = loss;
    }
    record = found;
    loaded = true;
  }

  /** Why a run that was active needs another supervisor. {@code before}: the node that led it. */
  private Failure lossBefore(String before) {
    if (before.equals(node)) {
      return Failure.loss("its supervisor on " + node + " was lost");
    }
    return lock != null && lock.wasReleased() && !downed.test(before)
        ? new Failure(FailureKind.HANDED_OVER, before + " was shut down, which led the run", null)
        : Failure.loss(before + " is lost, which led the run");
  }

  /**
   * Takes the lock. If its owner writes no heartbeats any more, the run continues without the lock: anything that the owner still writes is
   * ignored.
   */
  private void takeLock(LockOwner owner) {
    try {
      lock = RunLock.acquire(directory, owner, warnings);
      store.removeLeftovers();
    } catch (RunLockedException e) {
      if (!liveness.hasExpired(RunLock.heartbeat(directory), System.nanoTime())) {
        throw e;
      }
      warnings.accept(e.getMessage() + "; but that process no longer responds, so this node takes over the run");
    }
  }

  @Override
  public RunRecord record() {
    return record;
  }

  @Override
  public void update(RunRecord next) {
    record = next;
  }

  @Override
  public Optional<Failure> takeLossBefore() {
    Optional<Failure> loss = Optional.ofNullable(lossBefore);
    lossBefore = null;
    return loss;
  }

  @Override
  public CheckpointId checkpointId(int loop) {
    return new CheckpointId(loop, requireClaim().number());
  }

  @Override
  public void requireOwn() {
    requireDirectory();
    requireClaim().requireNewest();
  }

  /** Fails if the directory no longer belongs to the run. Nothing may be written there then. */
  private void requireDirectory() {
    entry.whyLost(dataDirectory).ifPresent(loss -> {
      throw new ClaimLostException("the run is lost: " + loss);
    });
  }

  /** Fails without a claim, because another process may be working on the run. */
  @Override
  public void write(RunRecord next) {
    EpochClaim current = requireClaim();
    requireDirectory();
    store.save(next, current);
    record = next;
  }

  private EpochClaim requireClaim() {
    if (!loaded || claim == null) {
      throw new UnclaimedRunException(entry.id().value());
    }
    return claim;
  }

  @Override
  public void close() {
    if (lock != null) {
      lock.close();
    }
  }
}
