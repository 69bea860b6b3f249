package io.entrain.cluster.training;

import akka.actor.typed.ActorRef;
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
import io.entrain.cluster.training.JobSupervisor.Effect;
import io.entrain.cluster.training.JobSupervisor.NodeRequest;
import io.entrain.cluster.training.JobSupervisor.Timer;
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
  private int attempt;
  private String node = "";

  /** Null until the node has started the attempt. */
  private @Nullable ActorRef<JobProtocol.Stop> host;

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
        case JobSupervisor.Lost(int lost) when isCurrent(lost) -> onFailure(Failure.loss("node " + node + " was lost"), now);
        case Timer timer when timer == Timer.RETRY && phase == Phase.WAITING -> proceed();
        case Timer timer when timer == Timer.START && phase == Phase.WORKING && host == null ->
            onFailure(Failure.loss("node %s did not start the job within %d min".formatted(node, START_LIMIT.toMinutes())), now);
        case JobSupervisor.Lost _, Timer _ -> {} // belongs to an earlier attempt
      }
    } catch (RuntimeException e) {
      onFailure(Failure.of(e), now);
    }
    List<Effect> taken = List.copyOf(effects);
    effects.clear();
    return taken;
  }

  private boolean isCurrent(int number) {
    return phase == Phase.WORKING && number == attempt;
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
      effects.add(NodeRequest.RESERVE);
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
      case TrainingSupervisor.HandOver _ -> { // the node stops the job when it has lost its supervisor
        release();
        phase = Phase.ENDED;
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
    switch (answer) {
      case NodeProtocol.Noticed(String message, Cause cause) -> report(new TrainingEvent.Warned(message, cause));
      case NodeProtocol.Reserved(List<Member> members) when phase == Phase.RESERVING -> start(members.getFirst());
      case NodeProtocol.Waiting(String reason) when phase == Phase.RESERVING -> report(new TrainingEvent.Waiting(reason, Cause.PROGRESS));
      case NodeProtocol.Unusable(Failure failure) when phase == Phase.RESERVING -> onFailure(failure, now);
      case NodeProtocol.Changed(String reason, Cause cause) when phase == Phase.WORKING && stopReason.isEmpty() -> {
        report(new TrainingEvent.Warned("the job gives up its node, and continues later: " + reason, cause));
        stop(reason);
      }
      default -> {} // belongs to an earlier request
    }
  }

  private void start(Member member) {
    phase = Phase.WORKING;
    node = member.facts().name();
    host = null;
    stopReason = "";
    effects.add(new Effect.Start(++attempt, member));
    effects.add(new Effect.Wait(Timer.START, START_LIMIT));
  }

  private void stop(String reason) {
    stopReason = reason;
    if (host != null) {
      effects.add(new Effect.Stop(host, reason));
    }
  }

  private void onHost(JobProtocol.Report report, Duration now) {
    if (!isCurrent(report.attempt())) {
      if (report instanceof JobProtocol.Started late) {
        effects.add(new Effect.Stop(late.host(), "another attempt has begun"));
      }
      return;
    }
    switch (report) {
      case JobProtocol.Started started -> onStarted(started.host());
      case JobProtocol.Printed printed -> report(new TrainingEvent.Printed(printed.line()));
      case JobProtocol.Trained trained -> {
        run.completed(trained.loop().loop());
        report(new TrainingEvent.JobTrained(trained.loop()));
      }
      case JobProtocol.Ended ended -> onEnded(ended, now);
    }
  }

  private void onStarted(ActorRef<JobProtocol.Stop> started) {
    host = started;
    effects.add(new Effect.Watch(attempt, started));
    report(new TrainingEvent.JobStarted(node));
    if (!stopReason.isEmpty()) {
      stop(stopReason);
    }
    if (run.state().after(RunCommand.START).isPresent()) {
      change(RunCommand.START, "", Cause.PROGRESS);
    }
  }

  /** The run may be paused when its job is complete, if the pause came too late to stop it. */
  private void onEnded(JobProtocol.Ended ended, Duration now) {
    host = null;
    Failure failure = ended.failure();
    if (failure != null) {
      onFailure(failure, now);
      return;
    }
    if (ended.complete()) {
      for (RunCommand command : List.of(RunCommand.RESUME, RunCommand.START, RunCommand.COMPLETE)) {
        if (run.state().after(command).filter(next -> next != run.state()).isPresent()) {
          run.change(command, "");
        }
      }
    }
    proceed();
  }

  private void onFailure(Failure failure, Duration now) {
    release();
    if (failure.kind() == FailureKind.OCCUPIED) {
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

  /** Gives up the node, and stops the attempt on it. The caller sets the next phase. */
  private void release() {
    if (phase == Phase.RESERVING || phase == Phase.WORKING) {
      stop("the node is released");
      host = null;
      phase = Phase.WAITING;
      effects.add(NodeRequest.RELEASE);
    }
  }
}
