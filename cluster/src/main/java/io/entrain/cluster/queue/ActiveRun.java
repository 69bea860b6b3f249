package io.entrain.cluster.queue;

import akka.actor.typed.ActorRef;
import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.JobProgress;
import io.entrain.cluster.protocol.NodeShare;
import io.entrain.cluster.protocol.RunEvent.Kind;
import io.entrain.cluster.run.Cause;
import io.entrain.cluster.run.FailureKind;
import io.entrain.cluster.run.RunRecord;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.run.operation.OperationKind;
import io.entrain.cluster.run.operation.OperationLog;
import io.entrain.cluster.run.store.RunEntry;
import io.entrain.cluster.supervisor.TrainingEvent;
import io.entrain.cluster.supervisor.TrainingSupervisor;
import io.entrain.engine.simulation.Backend;
import io.entrain.training.LoopView;
import io.entrain.training.initialisation.InitReport;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A run that has a supervisor: turns its events into events and results of operations for users. Used only by {@link RunScheduler}.
 */
final class ActiveRun {
  private static final Logger LOG = LoggerFactory.getLogger(ActiveRun.class);

  private final RunEntry entry;
  private final Path directory;
  private final RunQueue queue;
  private final EventFeed events;
  private final OperationLog operations;
  /** Ids of operations that the supervisor has not answered yet. */
  private final Set<String> pending = new HashSet<>();
  private final ActorRef<TrainingSupervisor.Command> supervisor;
  private RunState state = RunState.QUEUED;
  private List<NodeShare> shares = List.of();
  private boolean ended;

  ActiveRun(
      RunEntry entry,
      Path directory,
      ActorRef<TrainingSupervisor.Command> supervisor,
      RunQueue queue,
      EventFeed events,
      OperationLog operations) {
    this.entry = entry;
    this.directory = directory;
    this.supervisor = supervisor;
    this.queue = queue;
    this.events = events;
    this.operations = operations;
  }

  RunEntry entry() {
    return entry;
  }

  /** The neurons that each node holds. */
  List<NodeShare> shares() {
    return shares;
  }

  /** Whether the supervisor has reported the end of the run. */
  boolean ended() {
    return ended;
  }

  RunState state() {
    return state;
  }

  void request(OperationKind kind, String operation) {
    pending.add(operation);
    supervisor.tell(new TrainingSupervisor.Request(kind, operation));
  }

  /** Like {@link #request}, unless the supervisor already has this operation. */
  void requestOnce(OperationKind kind, String operation) {
    if (!pending.contains(operation)) {
      request(kind, operation);
    }
  }

  /** Marks operations as failed that were not answered before the run ended. */
  void failPending() {
    pending.forEach(operation -> operations.failed(operation, "the run is " + state, Instant.now()));
    pending.clear();
  }

  /** Ends the run because its data directory does not exist or holds another experiment. */
  void abandon(String why) {
    supervisor.tell(new TrainingSupervisor.Abandon(why));
  }

  void handOver() {
    supervisor.tell(TrainingSupervisor.HandOver.HAND_OVER);
  }

  /** Processes an event of the supervisor. */
  void onEvent(TrainingEvent event) {
    switch (event) {
      case TrainingEvent.LoopCompleted(var summary) -> onLoop(LoopView.of(summary));
      case TrainingEvent.Printed(String line) -> events.add(entry, directory, Kind.OUTPUT, Cause.PROGRESS, state, line, null);
      case TrainingEvent.TrialRecorded _ -> {} // concerns only the job
      case TrainingEvent.StepCompleted _ -> queue.observed(entry).lastProgress = Instant.now();
      case TrainingEvent.JobAdvanced(JobProgress progress) -> queue.advanced(entry, progress);
      case TrainingEvent.JobStarted(String what, String node) -> onStarted(List.of(), what + " has started on " + node);
      case TrainingEvent.LoopRepeated(int loop) -> event(Kind.REPEATED, Cause.PROGRESS, "loop " + loop + " repeated: equal");
      case TrainingEvent.CheckpointSaved(int loop) -> {
        queue.recordStatus(entry);
        event(Kind.CHECKPOINT, Cause.PROGRESS, "checkpoint of loop " + loop + " is complete");
      }
      case TrainingEvent.ProcessorsUsed(String reason) -> event(Kind.WARNING, Cause.PROGRESS, Backend.PROCESSORS_USED + reason);
      case TrainingEvent.Warned(String message, Cause cause) -> event(Kind.WARNING, cause, message);
      case TrainingEvent.StoppedEarly(String why) -> event(Kind.STOPPED_EARLY, Cause.PROGRESS, why);
      case TrainingEvent.Initialised(InitReport report) -> event(Kind.INITIALISED, Cause.PROGRESS, text(report));
      case TrainingEvent.EpochStarted(long epoch, List<NodeShare> nodes) -> onStarted(nodes, "epoch " + epoch + " on " + text(nodes));
      case TrainingEvent.Waiting(String reason, Cause cause) -> {
        if (queue.waits().report(entry.id().value(), reason)) {
          event(Kind.WAITING, cause, reason);
        }
      }
      case TrainingEvent.Recovering(Failure failure, var after) -> {
        shares = List.of();
        event(
            Kind.RECOVERING,
            failure.kind().cause(),
            "%s; trying again in %d s".formatted(failure.message(), Math.ceilDiv(after.toMillis(), 1000)));
      }
      case TrainingEvent.StateChanged(RunState now, String why, Cause cause) -> onState(now, why, cause);
      case TrainingEvent.Answered(String operation, boolean done, String detail) -> {
        pending.remove(operation);
        if (done) {
          operations.done(operation, detail, Instant.now());
        } else {
          operations.failed(operation, detail, Instant.now());
        }
      }
      case TrainingEvent.Ended(RunState end) -> end(end, endCause(end), describe(end, endCause(end)));
      case TrainingEvent.Failed(Failure failure) -> onFailure(failure);
    }
  }

  private void onStarted(List<NodeShare> nodes, String text) {
    shares = nodes;
    queue.waits().report(entry.id().value(), "");
    event(Kind.STARTED, Cause.PROGRESS, text);
  }

  private void onLoop(LoopView loop) {
    queue.observed(entry).lastProgress = Instant.now();
    events.add(entry, directory, Kind.LOOP, Cause.PROGRESS, state, loopText(loop), loop);
  }

  private void onFailure(Failure failure) {
    RunRecord last = queue.recordStatus(entry);
    if (last.state() == RunState.LOST) {
      end(RunState.LOST, Cause.USER, "the run is lost: " + last.reason());
      return;
    }
    if (!last.state().ended() && failure.kind() != FailureKind.CLAIM_LOST) {
      queue.recordFailure(entry, failure.message());
    }
    end(RunState.FAILED, failure.kind().cause(), failure.message());
  }

  private void onState(RunState now, String why, Cause cause) {
    if (now != state && !now.ended()) {
      state = now;
      queue.recordStatus(entry);
      event(Kind.STATE, cause, describe(state, cause) + (why.isEmpty() ? "" : ": " + why));
    }
  }

  private String describe(RunState now, Cause cause) {
    return "the run is " + now + (cause == Cause.USER ? queue.changedBy(entry) : "");
  }

  private static Cause endCause(RunState end) {
    return end == RunState.STOPPED || end == RunState.CANCELLED ? Cause.USER : Cause.PROGRESS;
  }

  private void end(RunState end, Cause cause, String text) {
    ended = true;
    shares = List.of();
    state = end;
    event(Kind.ENDED, cause, text);
  }

  private void event(Kind kind, Cause cause, String text) {
    LOG.info("run {}: {}", entry.id(), text);
    events.add(entry, directory, kind, cause, state, text, null);
  }

  private static String loopText(LoopView loop) {
    String correlation = loop.correlation() == null ? "-" : String.format(Locale.ROOT, "%.5f", loop.correlation());
    return String.format(
        Locale.ROOT,
        "loop %d, task %d: %.3f s, %.3f Hz, correlation %s, digest %s",
        loop.loop(),
        loop.task(),
        loop.elapsedSeconds(),
        loop.rateHz(),
        correlation,
        loop.digest());
  }

  private static String text(InitReport report) {
    String rates = String.format(
        Locale.ROOT,
        "initialised: %d %s; initial rates %.2f Hz (excitatory), %.2f Hz (inhibitory)",
        report.tasks(),
        report.tasks() == 1 ? "task" : "tasks",
        report.excitatoryRateHz(),
        report.inhibitoryRateHz());
    return Stream.concat(Stream.of(rates), report.notes().stream()).collect(Collectors.joining("; "));
  }

  private static String text(List<NodeShare> nodes) {
    return nodes.stream()
        .map(share -> "%s (neurons %d-%d)".formatted(share.name(), share.range().from() + 1, share.range().to()))
        .collect(Collectors.joining(", "));
  }
}
