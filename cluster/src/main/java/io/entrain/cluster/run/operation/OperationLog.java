package io.entrain.cluster.run.operation;

import io.entrain.cluster.run.RunId;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The most recent operations. When the log is full, the oldest operations that have ended are removed. Not thread-safe.
 */
public final class OperationLog {
  private final String prefix;
  private final int limit;
  private final Consumer<Operation> changes;
  private final SequencedMap<String, Operation> operations = new LinkedHashMap<>();
  private long count;

  /**
   * @param prefix first part of all ids; must be different for every log
   * @param limit maximum number of operations
   * @param earlier operations of earlier logs, the oldest first
   * @param changes receives each operation that is new or has ended
   */
  public OperationLog(String prefix, int limit, List<Operation> earlier, Consumer<Operation> changes) {
    this.prefix = prefix;
    this.limit = limit;
    this.changes = changes;
    earlier.forEach(operation -> operations.put(operation.id(), operation));
  }

  /**
   * Adds an operation, or returns the earlier one with the same key.
   *
   * @param idempotencyKey chosen by the client; null: none
   * @throws OperationConflictException if the key was used for another operation, or if too many operations are pending
   */
  public Operation begin(@Nullable String idempotencyKey, OperationKind kind, RunId run, Instant now) {
    Optional<Operation> before =
        operations.values().stream().filter(known -> idempotencyKey != null && idempotencyKey.equals(known.key())).findFirst();
    if (before.isPresent()) {
      return same(before.get(), kind, run);
    }
    makeRoom();
    Operation operation = new Operation(prefix + "-" + ++count, kind, run, Operation.State.PENDING, "", now, null, idempotencyKey);
    store(operation);
    return operation;
  }

  /** Marks a pending operation as done. Does nothing if it has ended or is not known. */
  public void done(String id, String detail, Instant now) {
    end(id, Operation.State.DONE, detail, now);
  }

  /** Marks a pending operation as failed. Does nothing if it has ended or is not known. */
  public void failed(String id, String reason, Instant now) {
    end(id, Operation.State.FAILED, reason, now);
  }

  /** The operation; empty if it is not known or was removed. */
  public Optional<Operation> find(String id) {
    return Optional.ofNullable(operations.get(id));
  }

  /** The operations that have not ended, the oldest first. */
  public List<Operation> pending() {
    return operations.values().stream().filter(operation -> operation.state() == Operation.State.PENDING).toList();
  }

  private static Operation same(Operation before, OperationKind kind, RunId run) {
    if (before.kind() != kind || !before.run().equals(run)) {
      throw new OperationConflictException(
          "this idempotency key was already used to %s run %s; use another key to %s run %s"
              .formatted(before.kind(), before.run(), kind, run));
    }
    return before;
  }

  private void end(String id, Operation.State end, String detail, Instant now) {
    find(id).filter(operation -> operation.state() == Operation.State.PENDING)
        .ifPresent(operation -> store(operation.ending(end, detail, now)));
  }

  private void store(Operation operation) {
    operations.put(operation.id(), operation);
    changes.accept(operation);
  }

  private void makeRoom() {
    if (operations.size() < limit) {
      return;
    }
    String oldest =
        operations.values().stream()
            .filter(operation -> operation.state() != Operation.State.PENDING)
            .findFirst()
            .map(Operation::id)
            .orElseThrow(() -> new OperationConflictException(limit + " operations are pending; wait until one has ended"));
    operations.remove(oldest);
  }
}
