package io.entrain.cluster.supervisor;

import io.entrain.cluster.placement.Member;
import io.entrain.cluster.placement.NodeProtocol;
import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.JobProgress;
import io.entrain.cluster.protocol.JobProtocol;
import io.entrain.cluster.run.Cause;
import io.entrain.cluster.run.ClaimLostException;
import io.entrain.cluster.run.FailureKind;
import io.entrain.cluster.run.RetryBudget;
import io.entrain.cluster.run.RetryPolicy;
import io.entrain.cluster.run.RunCommand;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.run.operation.OperationKind;
import io.entrain.cluster.supervisor.JobSupervisor.Action;
import io.entrain.cluster.supervisor.JobSupervisor.Effect;
import io.entrain.job.task.TaskKind;
import io.entrain.training.LoopSummary;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides how a job proceeds. It gets all messages of {@link JobSupervisor}, keeps the record of the run up to date, and returns the
 * effects that the supervisor must carry out, in this order. It begins one attempt after the other, until the first process of one has
 * completed the job. {@link JobWorkers} decides which processes an attempt has. Not thread-safe.
 */
final class JobLeader {
  private final SupervisedRun run;
  private final JobRetries retries;
  private final List<Effect> effects = new ArrayList<>();
  private final PendingRequests requests = new PendingRequests(this::report);
  private final JobWorkers workers = new JobWorkers(effects::add);
  private final EarlyCheckpoint earlyCheckpoint = new EarlyCheckpoint();

  private Phase phase = Phase.NO_ATTEMPT;
  private boolean claimed;
  private Duration now = Duration.ZERO;
  /** The time before which no attempt begins; null: none. */
  private @Nullable Duration retryTime;
  /** The call of the first process that shards serve; null: none. */
  private @Nullable Shards shards;
  private int shardCalls;

  private enum Phase {
    /** The run is paused, or waits for its next attempt. */
    NO_ATTEMPT,
    RUNNING,
    /** The attempt ends when its processes and shards have stopped. */
    STOPPING,
    /** The supervisor stops when the shards have saved what they have learned. */
    HANDING_OVER,
    ENDED
  }

  /** {@code done}: whether they have done their work. */
  private record Shards(int number, JobProtocol.ShardCall call, boolean done) {}

  JobLeader(SupervisedRun run, RetryPolicy retries) {
    this.run = run;
    this.retries = new JobRetries(run, retries);
  }

  boolean hasEnded() {
    return phase == Phase.ENDED;
  }

  /** Processes a message; the first one must be a tick. {@code time}: that of a monotonic clock. */
  List<Effect> on(JobSupervisor.Command command, Duration time) {
    now = time;
    try {
      switch (command) {
        case JobSupervisor.FromScheduler(TrainingSupervisor.Command order) -> onScheduler(order);
        case JobSupervisor.FromNodes(NodeProtocol.Answer answer) -> onNodes(answer);
        case JobSupervisor.FromHost(JobProtocol.Report report) -> onHost(report);
        case JobSupervisor.FromShards(int call, TrainingEvent event) -> shards(call).ifPresent(serving -> onShards(serving, event));
        case JobSupervisor.ShardsStopped(int call) -> shards(call).ifPresent(this::onShardsStopped);
        case JobSupervisor.Lost(int process) ->
            workers.find(process).ifPresent(worker -> onEnded(worker, Failure.loss("node " + worker.node.name() + " was lost")));
        case JobSupervisor.SendFailed(Failure failure) -> onFailure(failure);
        default -> onTick();
      }
      reconcile();
    } catch (RuntimeException e) {
      onFailure(Failure.of(e));
    }
    List<Effect> taken = List.copyOf(effects);
    effects.clear();
    return taken;
  }

  /** Does what the state of the run asks for. */
  private void reconcile() {
    if (phase == Phase.HANDING_OVER && shards == null) {
      leave();
    } else if (phase == Phase.STOPPING && shards == null && workers.all().isEmpty()) {
      release();
    }
    if (phase == Phase.NO_ATTEMPT && (retryTime == null || now.compareTo(retryTime) >= 0)) {
      proceed();
    }
    if (phase == Phase.RUNNING && shards == null) {
      workers.reconcile(now);
    }
  }

  private void proceed() {
    if (!claimed) {
      claim();
    }
    if (run.state() == RunState.STOPPING) {
      run.change(RunCommand.COMPLETE, "");
    }
    if (run.state() == RunState.CANCELLED) {
      effects.add(Action.REMOVE_TASK_FILES);
    }
    if (run.state().ended()) {
      end(run.state(), new TrainingEvent.Ended(run.state()));
    } else if (run.state() == RunState.PAUSED) {
      requests.answer(OperationKind.PAUSE, true, "paused");
    } else {
      phase = Phase.RUNNING;
    }
  }

  private void claim() {
    run.beginEpoch();
    claimed = true;
    retries.restore();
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
        stop("the supervisor hands over");
        phase = Phase.HANDING_OVER;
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
      requests.answerResumed();
      return;
    }
    retryTime = null;
    if (run.state().ended()) {
      release();
    } else if (command == RunCommand.STOP && phase == Phase.RUNNING && workers.first().isEmpty()) {
      workers.all().stream().limit(1).forEach(worker -> worker.tell(new JobProtocol.StopTasks()));
    }
    stop("the run is " + run.state());
  }

  private void onNodes(NodeProtocol.Answer answer) {
    switch (answer) {
      case NodeProtocol.Noticed(String message, Cause cause) -> report(new TrainingEvent.Warned(message, cause));
      case NodeProtocol.Offer offer -> workers.onOffer(offer).ifPresent(why -> giveUp(why.reason(), why.cause()));
      case NodeProtocol.Reserved(List<Member> members) when shards != null
          && members.stream().noneMatch(member -> member.name().equals(firstNode())) ->
          giveUp(firstNode() + " is needed elsewhere", Cause.PREEMPTED);
      case NodeProtocol.Answer _ when shards != null -> effects.add(new Effect.ToShards(answer));
      case NodeProtocol.Waiting(String reason) when phase == Phase.RUNNING -> report(new TrainingEvent.Waiting(reason, Cause.PROGRESS));
      case NodeProtocol.Unusable(Failure failure) when phase == Phase.RUNNING -> onFailure(failure);
      default -> {} // belongs to an earlier request
    }
  }

  private String firstNode() {
    return workers.first().orElseThrow().node.name();
  }

  private void giveUp(String reason, Cause cause) {
    if (phase == Phase.RUNNING) {
      report(new TrainingEvent.Warned("the job gives up its node, and continues later: " + reason, cause));
      stop(reason);
    }
  }

  /** Stops the processes and the shards of a running attempt. */
  private void stop(String reason) {
    if (phase == Phase.RUNNING) {
      phase = Phase.STOPPING;
      workers.all().forEach(worker -> worker.stop(reason));
      if (shards != null) {
        effects.add(Action.SAVE_AND_STOP_SHARDS);
      }
    }
  }

  private void onHost(JobProtocol.Report report) {
    JobWorker worker = workers.find(report.attempt()).orElse(null);
    if (worker == null) {
      if (report instanceof JobProtocol.Started late) {
        effects.add(new Effect.Tell(late.host(), new JobProtocol.Stop("another attempt has begun")));
      }
      return;
    }
    switch (report) {
      case JobProtocol.Started started -> {
        worker.started(started.host());
        if (shards == null) { // otherwise its step has ended without it
          report(new TrainingEvent.JobStarted("the job", worker.node.name()));
        }
        if (canChange(RunCommand.START)) {
          change(RunCommand.START, "", Cause.PROGRESS);
        }
      }
      case JobProtocol.Printed printed -> report(new TrainingEvent.Printed(printed.line()));
      case JobProtocol.StepCompleted _ -> report(new TrainingEvent.StepCompleted());
      case JobProtocol.StageBegan began -> {
        report(new TrainingEvent.JobAdvanced(JobProgress.NONE.withStage(began.stage())));
        retries.reached(began.stage());
      }
      case JobProtocol.CheckpointSaved saved -> {
        if (retries.saved(saved.directory(), saved.loop())) {
          workers.tasks().ifPresent(tasks -> tasks.onProgress(worker));
        }
      }
      case JobProtocol.Call call -> onCall(worker, call);
      case JobProtocol.TaskStarted started -> workers.tasks().orElseThrow().onStarted(worker, started);
      case JobProtocol.TaskEnded ended -> onTaskEnded(worker, workers.tasks().orElseThrow(), ended);
      case JobProtocol.Ended ended when ended.complete() -> onComplete(worker);
      case JobProtocol.Ended ended -> onEnded(worker, ended.failure());
    }
  }

  private void onCall(JobWorker worker, JobProtocol.Call call) {
    switch (call) {
      case JobProtocol.Call _ when phase != Phase.RUNNING -> {} // has crossed the request to stop
      case JobProtocol.Ready ready -> {
        worker.slots = ready.slots();
        if (isFirst(worker)) {
          workers.beginTasks(new TaskQueue(ready, retries.policy(), this::report));
        }
      }
      case JobProtocol.ShardCall shardCall -> {
        shards = new Shards(++shardCalls, shardCall, false);
        workers.beginShards(shardCall);
        effects.add(new Effect.Serve(shardCalls, shardCall, worker.node.name()));
      }
    }
  }

  private boolean isFirst(JobWorker worker) {
    return workers.first().filter(worker::equals).isPresent();
  }

  /** The parts of a batch are no progress, because another attempt repeats them. */
  private void onTaskEnded(JobWorker worker, TaskQueue tasks, JobProtocol.TaskEnded ended) {
    if (ended.complete() && tasks.kind() != TaskKind.PARTS) {
      retries.progressed();
    } else if (!ended.complete() && tasks.kind().isStep() && !isFirst(worker)) {
      workers.blame(worker, "it could not complete " + ended.name());
    }
    tasks.onEnded(worker, ended, now).ifPresent(this::fail);
  }

  /** The run may be paused when its job is complete, if the pause came too late to stop it. */
  private void onComplete(JobWorker worker) {
    workers.remove(worker);
    for (RunCommand command : List.of(RunCommand.RESUME, RunCommand.START, RunCommand.COMPLETE)) {
      if (canChange(command)) {
        run.change(command, "");
      }
    }
    release();
  }

  private void onTick() {
    workers.all().stream().filter(this::isOverdue).findFirst().ifPresent(this::onOverdue);
    workers.hanging(now).ifPresent(this::onHanging);
  }

  private void onHanging(JobWorker worker) {
    worker.stop("a task hangs");
    String message = "the process of the job on %s was stopped, because a task hung".formatted(worker.node.name());
    onEnded(worker, new Failure(FailureKind.PROCESS_LOST, message, null));
  }

  private boolean isOverdue(JobWorker worker) {
    return !worker.hasStarted() && now.minus(worker.ordered).compareTo(JobWorkers.MAX_START_TIME) >= 0;
  }

  private void onOverdue(JobWorker worker) {
    String message = "node %s did not start the job within %d min".formatted(worker.node.name(), JobWorkers.MAX_START_TIME.toMinutes());
    onEnded(worker, new Failure(FailureKind.PROCESS_LOST, message, null));
  }

  /** A process has ended before the job, or is lost. {@code failure}: null if it was stopped. */
  private void onEnded(JobWorker worker, @Nullable Failure failure) {
    if (!isFirst(worker) && (failure == null || !concernsWholeJob(worker, failure))) {
      onFurtherEnded(worker, failure);
      return;
    }
    workers.remove(worker);
    if (failure == null) {
      stop("a node has stopped the job");
      return;
    }
    if (failure.kind() == FailureKind.PROCESS_LOST) {
      workers.blame(worker, failure.message());
    }
    onFailure(failure);
  }

  /**
   * A network that fails would do so on any node, while the tasks of a step are left to the first process. A directory is occupied if a
   * command has locked it while the job had no process.
   */
  private boolean concernsWholeJob(JobWorker worker, Failure failure) {
    return failure.kind() == FailureKind.OCCUPIED || (!failure.kind().retried() && workers.first().isEmpty() && worker.slots > 0);
  }

  /** The run keeps running, but counts a recovery if it has lost work. */
  private void onFurtherEnded(JobWorker worker, @Nullable Failure failure) {
    boolean working = phase == Phase.RUNNING && workers.isWorking(worker);
    String process = "the process of the job on " + worker.node.name();
    if (failure == null && working && !worker.isStopping()) {
      report(new TrainingEvent.Warned(process + " was terminated; another one takes its tasks", Cause.PREEMPTED));
    } else if (failure != null && failure.kind() != FailureKind.LOSS) {
      String message = failure.kind() == FailureKind.PROCESS_LOST ? failure.message() : process + " has failed: " + failure.message();
      report(new TrainingEvent.Warned("the job goes on without one process: " + message, failure.kind().cause()));
      workers.blame(worker, message);
    }
    if (failure != null && working && run.state() == RunState.RUNNING) {
      run.change(RunCommand.RECOVER, failure.message());
      run.change(RunCommand.START, "");
    }
    // A process that is lost without a task uses the retries of the job, or else it could be started without end.
    if (failure != null && working && worker.tasks.isEmpty() && retries.failed(now) instanceof RetryBudget.Decision.GiveUp) {
      fail(failure);
    } else {
      workers.onEnded(worker, failure, now).ifPresent(this::fail);
    }
  }

  private Optional<Shards> shards(int call) {
    return Optional.ofNullable(shards).filter(serving -> serving.number == call);
  }

  /** If the shards fail, the whole attempt is repeated, and continues from their last checkpoint. */
  private void onShards(Shards serving, TrainingEvent event) {
    switch (event) {
      case TrainingEvent.LoopCompleted(LoopSummary summary) -> {
        answer(new JobProtocol.LoopTrained(summary));
        earlyCheckpoint.loopCompleted();
        if (earlyCheckpoint.isDue()) {
          effects.add(Action.SAVE_SHARDS);
        }
        if (serving.call instanceof JobProtocol.Train train && train.shown()) {
          run.completed(summary.loop());
          report(event);
        }
      }
      case TrainingEvent.CheckpointSaved(int loop) -> {
        earlyCheckpoint.saved();
        retries.saved(serving.call.directory(), loop);
      }
      case TrainingEvent.Warned(String message, Cause cause) when cause == Cause.INPUT || cause == Cause.USER ->
          answer(new JobProtocol.TrainingWarned(message));
      case TrainingEvent.StoppedEarly(String why) -> answer(new JobProtocol.StoppedEarly(why));
      case TrainingEvent.TrialRecorded(List<Integer> parts) -> answer(new JobProtocol.TrialRecorded(parts));
      case TrainingEvent.Warned _, TrainingEvent.EpochStarted _, TrainingEvent.Waiting _ -> report(event);
      case TrainingEvent.Recovering recovering -> onFailure(recovering.failure());
      case TrainingEvent.Failed(Failure failure) -> onFailure(failure);
      case TrainingEvent.Ended _ -> {
        shards = new Shards(serving.number, serving.call, true);
        retries.reached(serving.call.directory());
      }
      default -> {} // the states of the shards are not those of the run
    }
  }

  private void onShardsStopped(Shards serving) {
    shards = null;
    if (phase == Phase.RUNNING && serving.done) {
      answer(new JobProtocol.Done());
    } else if (phase == Phase.RUNNING) {
      onFailure(Failure.loss("the supervisor of the shards stopped unexpectedly"));
    }
  }

  private void answer(JobProtocol.Command answer) {
    workers.first().filter(worker -> !worker.isStopping()).ifPresent(worker -> worker.tell(answer));
  }

  private void onFailure(Failure failure) {
    if (phase == Phase.HANDING_OVER) {
      leave();
      return;
    }
    release();
    if (failure.kind() == FailureKind.OCCUPIED) {
      report(new TrainingEvent.Waiting(failure.message(), failure.kind().cause()));
      retryTime = now.plus(RetryPolicy.OCCUPIED_WAIT);
    } else if (!failure.kind().retried()) {
      fail(failure);
    } else if (retries.failed(now) instanceof RetryBudget.Decision.Retry(Duration after)) {
      earlyCheckpoint.failed();
      report(new TrainingEvent.Recovering(failure, after));
      if (run.state().active()) {
        record(RunCommand.RECOVER, failure);
      }
      retryTime = now.plus(after);
    } else {
      String reason = (retries.policy().maxFailures() + 1) + " failures in a row without completing a loop, a stage or a task: ";
      fail(failure.withMessage(reason + failure.message()));
    }
  }

  private void fail(Failure failure) {
    if (claimed && failure.kind() != FailureKind.CLAIM_LOST) {
      record(RunCommand.FAIL, failure);
    }
    end(RunState.FAILED, new TrainingEvent.Failed(failure));
  }

  private void end(RunState state, TrainingEvent last) {
    leave();
    requests.answerEnd(state);
    report(last);
  }

  private void leave() {
    release();
    phase = Phase.ENDED;
  }

  /** Ends the attempt at once, if there is one, and gives up its nodes. */
  private void release() {
    if (phase != Phase.NO_ATTEMPT && phase != Phase.ENDED) {
      workers.clear(run.state() == RunState.CANCELLED);
      shards = null;
      phase = Phase.NO_ATTEMPT;
      effects.add(Action.RELEASE);
    }
  }

  private boolean canChange(RunCommand command) {
    return run.state().after(command).filter(next -> next != run.state()).isPresent();
  }

  private void change(RunCommand command, String why, Cause cause) {
    run.change(command, why);
    report(new TrainingEvent.StateChanged(run.state(), why, cause));
  }

  /** Records the consequence of a failure. It follows whether or not this can be written. */
  private void record(RunCommand command, Failure failure) {
    try {
      change(command, failure.message(), failure.kind().cause());
    } catch (RuntimeException e) {
      report(new TrainingEvent.Warned("the state of the run could not be saved: " + e.getMessage(), Cause.DISK));
    }
  }

  private void report(TrainingEvent event) {
    effects.add(new Effect.Report(event));
  }
}
