package io.entrain.cluster.supervisor;

import io.entrain.cluster.run.RunState;
import io.entrain.cluster.run.operation.OperationKind;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Operations requested by users that are not done yet. */
final class PendingRequests {
  private final Consumer<TrainingEvent> observer;
  private final Map<String, OperationKind> pending = new LinkedHashMap<>();

  PendingRequests(Consumer<TrainingEvent> observer) {
    this.observer = observer;
  }

  void add(OperationKind kind, String operation) {
    pending.put(operation, kind);
  }

  boolean pending(OperationKind kind) {
    return pending.containsValue(kind);
  }

  /** Ends all operations of a kind. {@code done}: whether they succeeded. */
  void answer(OperationKind kind, boolean done, String detail) {
    pending.entrySet().stream().filter(request -> request.getValue() == kind).map(Map.Entry::getKey).toList()
        .forEach(operation -> answer(operation, done, detail));
  }

  /** Ends the operations that wait for a pause or for its end, because the run goes on. */
  void answerResumed() {
    answer(OperationKind.PAUSE, false, "the run was resumed before it had paused");
    answer(OperationKind.RESUME, true, "");
  }

  /** Ends one operation, unless it has ended already. */
  void refuse(String operation, String message) {
    answer(operation, false, message);
  }

  /**
   * Ends an operation that changed nothing because the run already had the requested state. Only {@code resume} needs this; other
   * operations end when they have taken effect.
   */
  void answerAlreadyDone(String operation, RunState state) {
    if (pending.get(operation) == OperationKind.RESUME) {
      answer(operation, true, "the run is " + state + " already");
    }
  }

  /** Ends all operations, because the run has ended. An operation succeeds if it asked for this end. */
  void answerEnd(RunState state) {
    new LinkedHashMap<>(pending).forEach((operation, kind) -> {
      boolean done =
          switch (kind) {
            case STOP -> state == RunState.STOPPED || state == RunState.COMPLETED;
            case CANCEL -> state == RunState.CANCELLED;
            case CHECKPOINT, PAUSE, RESUME -> false;
          };
      answer(operation, done, "the run is " + state);
    });
  }

  private void answer(String operation, boolean done, String detail) {
    if (pending.remove(operation) != null) {
      observer.accept(new TrainingEvent.Answered(operation, done, detail));
    }
  }
}
