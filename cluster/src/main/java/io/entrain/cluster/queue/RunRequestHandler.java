package io.entrain.cluster.queue;

import io.entrain.cluster.protocol.ControlProtocol;
import io.entrain.cluster.protocol.ControlProtocol.Reason;
import io.entrain.cluster.protocol.ControlProtocol.Refused;
import io.entrain.cluster.protocol.ControlProtocol.Reply;
import io.entrain.cluster.protocol.OperationView;
import io.entrain.cluster.protocol.Requester;
import io.entrain.cluster.protocol.RunEvent.Kind;
import io.entrain.cluster.run.Cause;
import io.entrain.cluster.run.ClaimLostException;
import io.entrain.cluster.run.FailureKind;
import io.entrain.cluster.run.RunCommand;
import io.entrain.cluster.run.RunId;
import io.entrain.cluster.run.RunRecord;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.run.RunStateException;
import io.entrain.cluster.run.operation.Operation;
import io.entrain.cluster.run.operation.OperationConflictException;
import io.entrain.cluster.run.operation.OperationKind;
import io.entrain.cluster.run.operation.OperationLog;
import io.entrain.cluster.run.store.RunEntry;
import io.entrain.cluster.run.store.RunIndex.Submission;
import io.entrain.cluster.run.store.RunRegistry;
import io.entrain.cluster.run.store.RunRegistry.RunStatus;
import io.entrain.cluster.run.store.SubmitConflictException;
import io.entrain.cluster.security.PathRefusedException;
import io.entrain.config.ConfigException;
import io.entrain.files.DataFileException;
import io.entrain.files.RunLockedException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers requests of clients about runs. Does blocking I/O. Used only by {@link RunScheduler}. */
final class RunRequestHandler {
  private static final Logger LOG = LoggerFactory.getLogger(RunRequestHandler.class);

  /** Maximum number of files that a reply names as unreadable. */
  private static final int MAX_PROBLEMS = 100;

  private final RunQueue queue;
  private final EventFeed events;
  private final OperationLog operations;
  private final ReplySender replies;

  RunRequestHandler(RunQueue queue, EventFeed events, OperationLog operations, ReplySender replies) {
    this.queue = queue;
    this.events = events;
    this.operations = operations;
    this.replies = replies;
  }

  /** Answers a request. {@code active}: the runs that have a supervisor. */
  void answer(ControlProtocol.Request request, Map<RunId, ActiveRun> active) {
    try {
      switch (request) {
        case ControlProtocol.GetEvents get -> events.answer(get, get.run() == null ? null : queue.directory(known(get.run())));
        default -> replies.send(request.replyTo(), reply(request, active));
      }
    } catch (RuntimeException e) {
      replies.send(request.replyTo(), refusal(request, e));
    }
  }

  private static Refused refusal(ControlProtocol.Request request, RuntimeException cause) {
    String message = String.valueOf(cause.getMessage());
    return switch (cause) {
      case RefusedException refused -> new Refused(refused.reason, message);
      case SubmitConflictException _, RunStateException _, OperationConflictException _, RunLockedException _, ClaimLostException _ ->
          new Refused(Reason.CONFLICT, message);
      case ConfigException _, PathRefusedException _ -> new Refused(Reason.INVALID, message);
      case DataFileException _ -> new Refused(Reason.UNAVAILABLE, message);
      default -> {
        LOG.warn("{} could not be answered", request.getClass().getSimpleName(), cause);
        yield new Refused(Reason.UNAVAILABLE, "the request failed: " + cause);
      }
    };
  }

  private Reply reply(ControlProtocol.Request request, Map<RunId, ActiveRun> active) {
    return switch (request) {
      case ControlProtocol.Submit submit -> submit(submit);
      case ControlProtocol.Prioritise(String run, int priority, Requester requester, var _) ->
          new ControlProtocol.Run(queue.view(queue.prioritise(changeable(run, requester), priority, requester.name())));
      case ControlProtocol.RemoveDirectory(String directory, var _) -> queue.remove(directory, active.keySet());
      case ControlProtocol.GetRun(String run, var _) -> new ControlProtocol.Run(queue.view(known(run)));
      case ControlProtocol.Operate operate -> view(operate(operate, active));
      case ControlProtocol.GetOperation(String id, var _) ->
          view(operations.find(id).orElseThrow(() -> new RefusedException(Reason.NOT_FOUND, "there is no operation " + id)));
      case ControlProtocol.ListRuns list -> runs(list);
      case ControlProtocol.GetEvents _, ControlProtocol.ListNodes _, ControlProtocol.Drain _ ->
          throw new IllegalArgumentException(request + ": is not handled here");
    };
  }

  private static Reply view(Operation operation) {
    return new ControlProtocol.OperationIs(
        new OperationView(
            operation.id(), operation.kind(), operation.run().value(), operation.state(), operation.detail(), operation.began(),
            operation.ended()));
  }

  private ControlProtocol.Runs runs(ControlProtocol.ListRuns list) {
    String relative = list.directory() == null ? null : queue.relative(list.directory());
    RunRegistry.Overview overview = queue.overview();
    List<RunStatus> runs =
        overview.runs().stream().filter(run -> relative == null || relative.equals(run.entry().request().directory())).toList();
    Map<String, Long> counts =
        runs.stream().collect(Collectors.groupingBy(run -> run.record().state().toString(), TreeMap::new, Collectors.counting()));
    List<String> problems = overview.problems().stream().limit(MAX_PROBLEMS).toList();
    return new ControlProtocol.Runs(newest(runs, list.limit()).stream().map(queue::view).toList(), counts, problems, events.last());
  }

  /** Returns at most {@code limit} runs. Omits the oldest ended runs first. */
  private static List<RunStatus> newest(List<RunStatus> runs, int limit) {
    int excess = runs.size() - limit;
    List<RunStatus> kept = new ArrayList<>();
    for (RunStatus run : runs) {
      if (excess > 0 && run.record().state().ended()) {
        excess--;
      } else {
        kept.add(run);
      }
    }
    return kept.subList(0, Math.min(kept.size(), limit));
  }

  private Reply submit(ControlProtocol.Submit submit) {
    queue.check(submit);
    Submission submission = queue.submit(submit);
    RunEntry entry = submission.entry();
    if (submission.isNew()) {
      String text = "submitted for " + entry.request().directory() + RunQueue.by(entry.request().owner());
      LOG.info("run {} was {}", entry.id(), text);
      events.add(entry, queue.directory(entry), Kind.QUEUED, Cause.USER, RunState.QUEUED, text, null);
    }
    return new ControlProtocol.Submitted(queue.view(entry), submission.isNew());
  }

  private Operation operate(ControlProtocol.Operate operate, Map<RunId, ActiveRun> active) {
    RunEntry entry = changeable(operate.run(), operate.requester());
    Operation operation = operations.begin(personalKey(operate), operate.kind(), entry.id(), Instant.now());
    if (operation.state() != Operation.State.PENDING) {
      return operation;
    }
    if (operation.kind() != OperationKind.CHECKPOINT) {
      queue.recordRequester(entry, command(operation.kind()), operate.requester().name());
    }
    ActiveRun run = active.get(entry.id());
    if (run != null) {
      run.request(operation.kind(), operation.id());
      return operation;
    }
    return carryOut(operation, entry);
  }

  private static @Nullable String personalKey(ControlProtocol.Operate operate) {
    String person = operate.requester().name();
    return person.isEmpty() || operate.idempotencyKey() == null ? operate.idempotencyKey() : person + " " + operate.idempotencyKey();
  }

  /**
   * Continues with the operations that an earlier leading node has accepted and not ended, or that the supervisor of a run has not answered
   * before it failed.
   */
  void continueOperations(Map<RunId, ActiveRun> active) {
    for (Operation operation : operations.pending()) {
      ActiveRun run = active.get(operation.run());
      if (run != null) {
        run.requestOnce(operation.kind(), operation.id());
      } else {
        try {
          carryOut(operation, known(operation.run().value()));
        } catch (RuntimeException e) {
          operations.failed(operation.id(), String.valueOf(e.getMessage()), Instant.now());
        }
      }
    }
  }

  /** Carries out an operation on a run that is not active. */
  private Operation carryOut(Operation operation, RunEntry entry) {
    try {
      RunRecord changed = queue.change(entry, command(operation.kind()), "");
      operations.done(operation.id(), "the run is " + changed.state(), Instant.now());
      String text = "the run is " + changed.state() + queue.changedBy(entry);
      events.add(entry, queue.directory(entry), Kind.STATE, Cause.USER, changed.state(), text, null);
    } catch (RuntimeException e) {
      operations.failed(operation.id(), String.valueOf(e.getMessage()), Instant.now());
      throw e;
    }
    return operations.find(operation.id()).orElseThrow();
  }

  /** Marks a run as failed that cannot be started, so that the next run can start. */
  void fail(RunEntry entry, RuntimeException reason) {
    LOG.warn("run {} cannot be started", entry.id(), reason);
    String message = String.valueOf(reason.getMessage());
    FailureKind kind = FailureKind.of(reason);
    try {
      queue.change(entry, RunCommand.FAIL, message);
      events.add(entry, queue.directory(entry), Kind.ENDED, kind.cause(), RunState.FAILED, message, null);
    } catch (RuntimeException e) {
      LOG.warn("run {} cannot be marked as failed in its data directory", entry.id(), e);
      if (kind.retried() || FailureKind.of(e).retried()) {
        queue.postpone(entry);
      } else {
        queue.recordFailure(entry, message);
      }
    }
  }

  private RunEntry known(String run) {
    try {
      return queue.find(run).orElseThrow(() -> new RefusedException(Reason.NOT_FOUND, "there is no run " + run));
    } catch (ConfigException e) {
      throw new RefusedException(Reason.NOT_FOUND, e.getMessage());
    }
  }

  private RunEntry changeable(String run, Requester requester) {
    RunEntry entry = known(run);
    String owner = entry.request().owner();
    if (!requester.mayChange(owner)) {
      throw new RefusedException(
          Reason.FORBIDDEN,
          "run %s was submitted %s; the token of %s may change only the runs that were submitted with it"
              .formatted(run, owner.isEmpty() ? "without a personal token" : "by " + owner, requester.name()));
    }
    return entry;
  }

  private static RunCommand command(OperationKind kind) {
    return kind.command().orElseThrow(() -> new ConfigException("checkpoint: the run is not training, so there is nothing new to save"));
  }

  /** The requested run or operation does not exist, or belongs to another person. */
  private static final class RefusedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    final Reason reason;

    RefusedException(Reason reason, @Nullable String message) {
      super(message);
      this.reason = reason;
    }
  }
}
