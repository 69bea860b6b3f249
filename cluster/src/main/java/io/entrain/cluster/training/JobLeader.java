package io.entrain.cluster.training;

import io.entrain.cluster.placement.Member;
import io.entrain.cluster.placement.NodeProtocol;
import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.JobProtocol;
import io.entrain.cluster.run.Cause;
import io.entrain.cluster.run.ClaimLostException;
import io.entrain.cluster.run.FailureKind;
import io.entrain.cluster.run.RetryBudget;
import io.entrain.cluster.run.RetryPolicy;
import io.entrain.cluster.run.RunCommand;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.run.operation.OperationKind;
import io.entrain.cluster.training.JobSupervisor.Action;
import io.entrain.cluster.training.JobSupervisor.Effect;
import io.entrain.cluster.training.JobSupervisor.Timer;
import io.entrain.training.LoopSummary;
import io.entrain.training.LoopView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides how a job proceeds. It gets all messages of {@link JobSupervisor}, keeps the record of the run up to date, and returns the
 * effects that the supervisor must carry out, in this order. Not thread-safe.
 */
final class JobLeader {
  /** Time between two attempts to enter a directory that another process is working in. */
  private static final Duration OCCUPIED_WAIT = Duration.ofSeconds(2);

  /** Time limit for a node to end its earlier work and start the job. */
  private static final Duration START_LIMIT = Duration.ofMinutes(10);

  private enum Phase {
    /** For the time of the next attempt. */
    WAITING,
    PAUSED,
    RESERVING,
    WORKING,
    ENDED
  }

  private final SupervisedRun run;
  private final RetryPolicy retries;
  private final List<Effect> effects = new ArrayList<>();
  private final PendingRequests requests = new PendingRequests(this::report);
  private Phase phase = Phase.WAITING;
  private RetryBudget budget;
  private boolean claimed;
  private boolean handingOver;
  private final JobProcesses processes = new JobProcesses(effects::add);
  /** The call of the leading process that has not ended; null: none. */
  private JobProtocol.@Nullable Call call;
  /** Numbers the calls that shards serve. */
  private int calls;
  /** Whether the supervisor of the shards for the call is running. */
  private boolean serving;
  /** Whether these shards have done their work. */
  private boolean served;
  /** Whether the call ends as soon as the run has its nodes. */
  private boolean reserving;
  /** Why the attempt must stop; empty if it need not. */
  private String stopReason = "";

  JobLeader(SupervisedRun run, RetryPolicy retries) {
    this.run = run;
    this.retries = retries;
    budget = new RetryBudget(retries, 0, 0, 0);
  }

  boolean hasEnded() {
    return phase == Phase.ENDED;
  }

  /** Processes a message; the first one must be {@link Timer#RETRY}. {@code now}: time of a monotonic clock. */
  List<Effect> on(JobSupervisor.Command command, Duration now) {
    try {
      switch (command) {
        case JobSupervisor.FromScheduler(TrainingSupervisor.Command order) -> onScheduler(order);
        case JobSupervisor.FromNodes(NodeProtocol.Answer answer) -> onNodes(answer, now);
        case JobSupervisor.FromHost(JobProtocol.Report report) -> onHost(report, now);
        case JobSupervisor.FromShards(int number, TrainingEvent event) when serving && number == calls -> onShards(event, now);
        case JobSupervisor.ShardsStopped(int number) when serving && number == calls -> onShardsStopped(now);
        case JobSupervisor.Lost(int lost) when processes.contains(lost) ->
            onFailure(Failure.loss("node " + processes.node(lost) + " was lost"), now);
        case Timer timer when timer == Timer.RETRY && phase == Phase.WAITING -> proceed();
        case Timer timer when timer == Timer.START -> processes.notStarted().ifPresent(
            node -> onFailure(Failure.loss("node %s did not start the job within %d min".formatted(node, START_LIMIT.toMinutes())), now));
        default -> {} // belongs to an earlier attempt
      }
    } catch (RuntimeException e) {
      onFailure(Failure.of(e), now);
    }
    List<Effect> taken = List.copyOf(effects);
    effects.clear();
    return taken;
  }

  private void report(TrainingEvent event) {
    effects.add(new Effect.Report(event));
  }

  private void change(RunCommand command, String why, Cause cause) {
    run.change(command, why);
    report(new TrainingEvent.StateChanged(run.state(), why, cause));
  }

  /** Does what the state of the run asks for, while no attempt is running. */
  private void proceed() {
    if (!claimed) {
      claim();
    }
    release();
    if (run.state() == RunState.STOPPING) {
      run.change(RunCommand.COMPLETE, "");
    }
    if (run.state().ended()) {
      end(run.state(), new TrainingEvent.Ended(run.state()));
    } else if (run.state() == RunState.PAUSED) {
      phase = Phase.PAUSED;
      requests.answer(OperationKind.PAUSE, true, "paused");
    } else {
      phase = Phase.RESERVING;
      effects.add(new Effect.Reserve(1, ""));
    }
  }

  private void claim() {
    run.beginEpoch();
    claimed = true;
    budget = new RetryBudget(retries, 0, run.retryHistory().highestLoop(), run.retryHistory().withoutProgress());
    report(
        run.takeLossBefore()
            .map(loss -> new TrainingEvent.StateChanged(run.state(), loss.message(), loss.kind().cause()))
            .orElse(new TrainingEvent.StateChanged(run.state(), "", Cause.PROGRESS)));
  }

  private void onScheduler(TrainingSupervisor.Command command) {
    switch (command) {
      case TrainingSupervisor.Request(OperationKind kind, String operation) -> {
        requests.add(kind, operation);
        kind.command().ifPresentOrElse(
            change -> onUser(change, operation),
            () -> requests.refuse(operation, "a fit saves its checkpoints by itself, and other jobs have none"));
      }
      case TrainingSupervisor.HandOver _ -> {
        handingOver = true;
        if (phase == Phase.WORKING) {
          stop("the supervisor hands over");
        }
        if (!serving) { // otherwise, the shards save first
          leave();
        }
      }
      case TrainingSupervisor.Abandon(String why) ->
          end(RunState.LOST, new TrainingEvent.Failed(new Failure(FailureKind.CLAIM_LOST, why, null)));
      default -> throw new IllegalArgumentException(command + ": is not a command of the scheduler");
    }
  }

  /** If the change cannot be made, only the operation fails, unless another process has taken over the run. */
  private void onUser(RunCommand command, String operation) {
    try {
      change(command, "", Cause.USER);
    } catch (ClaimLostException e) {
      throw e;
    } catch (RuntimeException e) {
      requests.refuse(operation, String.valueOf(e.getMessage()));
      return;
    }
    if (command == RunCommand.RESUME) {
      requests.answer(OperationKind.PAUSE, false, "the run was resumed before it had paused");
      requests.answer(OperationKind.RESUME, true, "");
      if (phase == Phase.PAUSED) {
        proceed();
      }
    } else if (phase == Phase.WORKING && !run.state().ended()) {
      stop("the run is " + run.state());
    } else {
      proceed();
    }
  }

  private void onNodes(NodeProtocol.Answer answer, Duration now) {
    boolean asked = phase == Phase.RESERVING || reserving;
    switch (answer) {
      case NodeProtocol.Noticed(String message, Cause cause) -> report(new TrainingEvent.Warned(message, cause));
      case NodeProtocol.Reserved(List<Member> members) when phase == Phase.RESERVING -> {
        phase = Phase.WORKING;
        stopReason = "";
        processes.startLeader(members.getFirst());
        effects.add(new Effect.Wait(Timer.START, START_LIMIT));
      }
      case NodeProtocol.Reserved(List<Member> members) when (serving || reserving) && stopReason.isEmpty() && !processes.isLedOn(members) ->
          giveUp(processes.leadingNode() + " is needed elsewhere", Cause.PREEMPTED);
      case NodeProtocol.Answer _ when serving -> effects.add(new Effect.ToShards(answer));
      case NodeProtocol.Reserved(List<Member> members) when reserving -> endCall(members);
      case NodeProtocol.Waiting(String reason) when asked -> report(new TrainingEvent.Waiting(reason, Cause.PROGRESS));
      case NodeProtocol.Unusable(Failure failure) when asked -> onFailure(failure, now);
      case NodeProtocol.Changed(String reason, Cause cause) when phase == Phase.WORKING && !reserving && stopReason.isEmpty() ->
          giveUp(reason, cause);
      default -> {} // belongs to an earlier request
    }
  }

  private void giveUp(String reason, Cause cause) {
    report(new TrainingEvent.Warned("the job gives up its node, and continues later: " + reason, cause));
    stop(reason);
  }

  /** Stops the processes and the shards. The run proceeds when all of them have ended. */
  private void stop(String reason) {
    stopReason = reason;
    reserving = false;
    processes.stop(reason);
    if (serving) {
      effects.add(Action.SAVE_AND_STOP_SHARDS);
    }
  }

  private void onHost(JobProtocol.Report report, Duration now) {
    if (!processes.contains(report.attempt())) {
      if (report instanceof JobProtocol.Started late) {
        effects.add(new Effect.Tell(late.host(), new JobProtocol.Stop("another attempt has begun")));
      }
      return;
    }
    switch (report) {
      case JobProtocol.Started started -> onStarted(started);
      case JobProtocol.Printed printed -> report(new TrainingEvent.Printed(printed.line()));
      case JobProtocol.Call next when stopReason.isEmpty() -> onCall(next);
      case JobProtocol.Call _ -> {}
      case JobProtocol.Ended ended -> onEnded(ended, now);
    }
  }

  private void onStarted(JobProtocol.Started started) {
    processes.started(started, stopReason);
    report(new TrainingEvent.JobStarted(processes.node(started.attempt())));
    if (run.state().after(RunCommand.START).filter(next -> next != run.state()).isPresent()) {
      change(RunCommand.START, "", Cause.PROGRESS);
    }
  }

  private void onCall(JobProtocol.Call next) {
    call = next;
    switch (next) {
      case JobProtocol.ShardCall work -> {
        serving = true;
        served = false;
        effects.add(new Effect.Serve(++calls, work, processes.leadingNode()));
      }
      case JobProtocol.Divide divide -> reserveForCall(divide.networks());
      case JobProtocol.Gather _ -> gather();
    }
  }

  /** The leading process computes only while the run has its node, and the nodes that it no longer needs become free. */
  private void reserveForCall(int count) {
    reserving = true;
    effects.add(new Effect.Reserve(count, processes.leadingNode()));
  }

  private void gather() {
    if (call instanceof JobProtocol.Gather && processes.count() == 1) {
      reserveForCall(1);
    }
  }

  private void endCall(List<Member> members) {
    if (call instanceof JobProtocol.Divide divide) {
      processes.startHelpers(members, divide.networks());
      effects.add(new Effect.Wait(Timer.START, START_LIMIT));
    }
    reserving = false;
    call = null;
    processes.tellLeader(new JobProtocol.Done(processes.count()));
  }

  /** Shards do not recover by themselves: the whole attempt is repeated, and continues from their last checkpoint. */
  private void onShards(TrainingEvent event, Duration now) {
    switch (event) {
      case TrainingEvent.LoopCompleted(LoopSummary summary) -> {
        processes.tellLeader(new JobProtocol.LoopTrained(summary));
        if (call instanceof JobProtocol.Train train && train.shown()) {
          run.completed(summary.loop());
          report(new TrainingEvent.JobTrained(LoopView.of(summary)));
        }
      }
      case TrainingEvent.Warned(String message, Cause cause) when cause == Cause.INPUT || cause == Cause.USER ->
          processes.tellLeader(new JobProtocol.TrainingWarned(message));
      case TrainingEvent.StoppedEarly(String why) -> processes.tellLeader(new JobProtocol.StoppedEarly(why));
      case TrainingEvent.TrialRecorded(List<Integer> shards) -> processes.tellLeader(new JobProtocol.TrialRecorded(shards));
      case TrainingEvent.Warned _, TrainingEvent.EpochStarted _, TrainingEvent.Waiting _ -> report(event);
      case TrainingEvent.Recovering recovering -> onFailure(recovering.failure(), now);
      case TrainingEvent.Failed(Failure failure) -> onFailure(failure, now);
      case TrainingEvent.Ended _ -> served = true;
      default -> {} // the states and checkpoints of the shards are not those of the run
    }
  }

  private void onShardsStopped(Duration now) {
    serving = false;
    if (handingOver) {
      leave();
    } else if (!stopReason.isEmpty()) {
      proceedIfStopped();
    } else if (served) {
      reserveForCall(1);
    } else {
      onFailure(Failure.loss("the supervisor of the shards stopped unexpectedly"), now);
    }
  }

  /** The run may be paused when its job is complete, if the pause came too late to stop it. */
  private void onEnded(JobProtocol.Ended ended, Duration now) {
    boolean led = processes.remove(ended.attempt());
    Failure failure = ended.failure();
    if (failure != null) {
      onFailure(failure, now);
    } else if (ended.complete() && led) {
      for (RunCommand command : List.of(RunCommand.RESUME, RunCommand.START, RunCommand.COMPLETE)) {
        if (run.state().after(command).filter(next -> next != run.state()).isPresent()) {
          run.change(command, "");
        }
      }
      proceed();
    } else if (ended.complete() && stopReason.isEmpty()) {
      gather();
    } else {
      if (stopReason.isEmpty()) {
        stop("a node has stopped the job");
      }
      proceedIfStopped();
    }
  }

  private void proceedIfStopped() {
    if (processes.count() == 0 && !serving) {
      proceed();
    }
  }

  private void onFailure(Failure failure, Duration now) {
    release();
    if (handingOver) {
      leave();
    } else if (failure.kind() == FailureKind.OCCUPIED) {
      report(new TrainingEvent.Waiting(failure.message(), failure.kind().cause()));
      retryAfter(OCCUPIED_WAIT);
    } else if (!failure.kind().retried()) {
      fail(failure);
    } else {
      switch (budget.next(now, run.retryHistory().highestLoop())) {
        case RetryBudget.Decision.Retry(Duration after) -> {
          report(new TrainingEvent.Recovering(failure, after));
          if (run.state().active()) {
            record(RunCommand.RECOVER, failure);
          }
          retryAfter(after);
        }
        case RetryBudget.Decision.GiveUp(String reason) -> fail(failure.withMessage(reason + ": " + failure.message()));
      }
    }
  }

  /** Records the consequence of a failure. It follows whether or not this can be written. */
  private void record(RunCommand command, Failure failure) {
    try {
      change(command, failure.message(), failure.kind().cause());
    } catch (RuntimeException e) {
      report(new TrainingEvent.Warned("the state of the run could not be saved: " + e.getMessage(), Cause.DISK));
    }
  }

  private void leave() {
    release();
    phase = Phase.ENDED;
  }

  private void retryAfter(Duration time) {
    phase = Phase.WAITING;
    effects.add(new Effect.Wait(Timer.RETRY, time));
  }

  private void fail(Failure failure) {
    if (claimed && failure.kind() != FailureKind.CLAIM_LOST) {
      record(RunCommand.FAIL, failure);
    }
    end(RunState.FAILED, new TrainingEvent.Failed(failure));
  }

  private void end(RunState state, TrainingEvent last) {
    release();
    phase = Phase.ENDED;
    requests.answerEnd(state);
    report(last);
  }

  /** Gives up the nodes, and stops the attempt on them. The caller sets the next phase. */
  private void release() {
    if (phase == Phase.RESERVING || phase == Phase.WORKING) {
      processes.stop("the node is released");
      processes.clear();
      call = null;
      serving = false;
      reserving = false;
      phase = Phase.WAITING;
      effects.add(Action.RELEASE);
    }
  }
}
