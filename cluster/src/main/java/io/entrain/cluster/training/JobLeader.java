package io.entrain.cluster.training;

import io.entrain.cluster.memory.Footprint;
import io.entrain.cluster.placement.Demand;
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
import io.entrain.cluster.training.JobPhase.Computing;
import io.entrain.cluster.training.JobPhase.HandingOver;
import io.entrain.cluster.training.JobPhase.InAttempt;
import io.entrain.cluster.training.JobPhase.NoProcess;
import io.entrain.cluster.training.JobPhase.Returning;
import io.entrain.cluster.training.JobPhase.RunningTasks;
import io.entrain.cluster.training.JobPhase.Serving;
import io.entrain.cluster.training.JobPhase.Stopping;
import io.entrain.cluster.training.JobSupervisor.Action;
import io.entrain.cluster.training.JobSupervisor.Effect;
import io.entrain.cluster.training.JobSupervisor.Timer;
import io.entrain.training.LoopSummary;
import io.entrain.training.LoopView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides how a job proceeds. It gets all messages of {@link JobSupervisor}, keeps the record of the run up to date, and returns the
 * effects that the supervisor must carry out, in this order. Not thread-safe.
 */
final class JobLeader {
  /** Time between two attempts to enter a directory that another process is working in. */
  static final Duration OCCUPIED_WAIT = Duration.ofSeconds(2);

  private final SupervisedRun run;
  private final JobRetries retries;
  private final List<Effect> effects = new ArrayList<>();
  private final PendingRequests requests = new PendingRequests(this::report);
  private final JobProcesses processes = new JobProcesses(effects::add);
  private final EarlyCheckpoint earlyCheckpoint = new EarlyCheckpoint();
  private JobPhase phase = NoProcess.WAITING;
  private boolean claimed;
  /** Whether the nodes of the run are those of a lease for tasks. */
  private boolean leasedForTasks;
  /** Numbers the calls that shards serve. */
  private int calls;

  JobLeader(SupervisedRun run, RetryPolicy retries) {
    this.run = run;
    this.retries = new JobRetries(run, retries);
  }

  boolean hasEnded() {
    return phase == NoProcess.ENDED;
  }

  /** Processes a message; the first one must be {@link Timer#RETRY}. {@code now}: time of a monotonic clock. */
  List<Effect> on(JobSupervisor.Command command, Duration now) {
    try {
      switch (command) {
        case JobSupervisor.FromScheduler(TrainingSupervisor.Command order) -> onScheduler(order);
        case JobSupervisor.FromNodes(NodeProtocol.Answer answer) -> onNodes(answer, now);
        case JobSupervisor.FromHost(JobProtocol.Report report) -> onHost(report, now);
        case JobSupervisor.FromShards(int number, TrainingEvent event) -> shards(number).ifPresent(shards -> onShards(shards, event, now));
        case JobSupervisor.ShardsStopped(int number) -> shards(number).ifPresent(shards -> onShardsStopped(shards, now));
        case JobSupervisor.Lost(int process) -> onLost(process, "was lost", now);
        case JobSupervisor.SendFailed(Failure failure) -> onFailure(failure, now);
        case Timer timer when timer == Timer.RETRY && phase == NoProcess.WAITING -> proceed();
        case Timer timer when timer == Timer.START -> processes.notStarted()
            .forEach(process -> onLost(process, "did not start the job within " + JobProcesses.START_LIMIT.toMinutes() + " min", now));
        default -> {} // a retry of tasks is dispatched below
      }
      if (phase instanceof RunningTasks(TaskLeader tasks) && tasks.dispatch(now)) {
        phase = new Computing();
        if (tasks.isLargerNodeRequired()) {
          stop("the remaining tasks need a larger node");
        }
      }
    } catch (RuntimeException e) {
      onFailure(Failure.of(e), now);
    }
    List<Effect> taken = List.copyOf(effects);
    effects.clear();
    return taken;
  }

  private Optional<Serving> shards(int call) {
    return phase.serving().filter(shards -> shards.number() == call);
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
      phase = NoProcess.PAUSED;
      requests.answer(OperationKind.PAUSE, true, "paused");
    } else {
      phase = NoProcess.RESERVING;
      effects.add(new Effect.Reserve(Demand.Work.ONE_PROCESS.needing(processes.minHeapBytes())));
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
        if (phase instanceof InAttempt) {
          stop("the supervisor hands over");
        }
        phase.serving().ifPresentOrElse(shards -> phase = new HandingOver(shards), this::leave);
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
      if (phase == NoProcess.PAUSED) {
        proceed();
      }
    } else if (phase instanceof InAttempt && !run.state().ended()) {
      if (command == RunCommand.STOP && phase instanceof RunningTasks(TaskLeader tasks) && !tasks.isStep() && !processes.isEmpty()) {
        processes.tell(processes.firstNode(), new JobProtocol.StopTasks());
      }
      stop("the run is " + run.state());
      proceedIfStopped();
    } else {
      proceed();
    }
  }

  private void onNodes(NodeProtocol.Answer answer, Duration now) {
    boolean asked = phase == NoProcess.RESERVING || phase instanceof Returning || phase instanceof RunningTasks;
    switch (answer) {
      case NodeProtocol.Noticed(String message, Cause cause) -> report(new TrainingEvent.Warned(message, cause));
      case NodeProtocol.Reclaimed(String node, String reason) when phase.needsFirstProcess() && node.equals(processes.firstNode()) ->
          giveUp(reason, Cause.PREEMPTED);
      case NodeProtocol.TaskAnswer ofTasks when phase instanceof RunningTasks(TaskLeader tasks) -> tasks.onNodes(ofTasks);
      case NodeProtocol.Granted(Member late) when phase instanceof Computing ->
          effects.add(new Effect.Resize(1, List.of(late.facts().name())));
      case NodeProtocol.Reserved reserved -> onReserved(reserved);
      case NodeProtocol.Answer _ when phase.serving().isPresent() -> effects.add(new Effect.ToShards(answer));
      case NodeProtocol.Waiting(String reason) when asked -> report(new TrainingEvent.Waiting(reason, Cause.PROGRESS));
      case NodeProtocol.Unusable(Failure failure) when asked -> onFailure(failure, now);
      case NodeProtocol.Changed(String reason, Cause cause) when phase instanceof Computing -> giveUp(reason, cause);
      default -> {} // belongs to an earlier request
    }
  }

  private void onReserved(NodeProtocol.Reserved reserved) {
    boolean forCall = phase instanceof Serving || phase instanceof Returning;
    if (phase == NoProcess.RESERVING) {
      phase = new Computing();
      processes.start(reserved.members().getFirst(), false);
    } else if (forCall && reserved.members().stream().noneMatch(member -> member.facts().name().equals(processes.firstNode()))) {
      giveUp(processes.firstNode() + " is needed elsewhere", Cause.PREEMPTED);
    } else if (phase.serving().isPresent()) {
      effects.add(new Effect.ToShards(reserved));
    } else if (phase instanceof Returning) {
      phase = new Computing();
      processes.answer(new JobProtocol.Done());
    }
  }

  private void giveUp(String reason, Cause cause) {
    report(new TrainingEvent.Warned("the job gives up its node, and continues later: " + reason, cause));
    stop(reason);
  }

  /** Stops the processes and the shards, unless they are stopping. The run proceeds when all of them have ended. */
  private void stop(String reason) {
    if (!(phase instanceof Stopping || phase instanceof HandingOver)) {
      phase = new Stopping(phase.serving().orElse(null));
      processes.tellAll(new JobProtocol.Stop(reason));
      phase.serving().ifPresent(_ -> effects.add(Action.SAVE_AND_STOP_SHARDS));
    }
  }

  private void onHost(JobProtocol.Report report, Duration now) {
    if (!processes.contains(report.attempt())) {
      if (report instanceof JobProtocol.Started late) {
        effects.add(new Effect.Tell(late.host(), new JobProtocol.Stop("another attempt has begun")));
      }
      return;
    }
    if (processes.isIdle(report.attempt())) {
      processes.onIdle(report);
      proceedIfStopped();
      return;
    }
    if (report instanceof JobProtocol.Ended ended && processes.requireLargerNode(ended.attempt(), "the job", ended.failure())) {
      processes.remove(ended.attempt());
      stop("the job needs a larger node");
      proceedIfStopped();
      return;
    }
    switch (report) {
      case JobProtocol.Started started -> onStarted(started);
      case JobProtocol.Printed printed -> report(new TrainingEvent.Printed(printed.line()));
      case JobProtocol.StepCompleted _ -> report(new TrainingEvent.StepCompleted());
      case JobProtocol.StageBegan began -> {
        report(new TrainingEvent.JobAdvanced(JobProgress.NONE.withStage(began.stage())));
        retries.reached(began.stage());
      }
      case JobProtocol.CheckpointSaved(int process, String directory, int loop) -> {
        if (retries.saved(directory, loop) && phase instanceof RunningTasks(TaskLeader tasks)) {
          tasks.onProgress(process);
        }
      }
      case JobProtocol.Ended ended when phase instanceof RunningTasks(TaskLeader tasks) && tasks.needs(ended.attempt()) ->
          onEnded(ended, now);
      case JobProtocol.Report _ when phase instanceof RunningTasks(TaskLeader tasks) -> onWorker(tasks, report, now);
      case JobProtocol.Ready ready when phase instanceof Computing -> {
        phase = new RunningTasks(new TaskLeader(ready, leasedForTasks, processes, retries.policy(), effects::add));
        leasedForTasks = true;
      }
      case JobProtocol.ShardCall call when phase instanceof Computing -> {
        phase = new Serving(++calls, call, false);
        leasedForTasks = false;
        processes.makeRoomFor(call);
        effects.add(new Effect.Serve(calls, call, processes.firstNode()));
      }
      case JobProtocol.Ended ended -> onEnded(ended, now);
      default -> {} // has crossed the request to stop
    }
  }

  private void onStarted(JobProtocol.Started started) {
    processes.started(started);
    report(new TrainingEvent.JobStarted("the job", processes.node(started.attempt())));
    if (run.state().after(RunCommand.START).filter(next -> next != run.state()).isPresent()) {
      change(RunCommand.START, "", Cause.PROGRESS);
    }
  }

  private void onWorker(TaskLeader tasks, JobProtocol.Report report, Duration now) {
    switch (report) {
      case JobProtocol.Ready ready -> tasks.onReady(ready);
      case JobProtocol.TaskStarted started -> tasks.onTaskStarted(started);
      case JobProtocol.TaskEnded ended -> {
        if (ended.complete() && tasks.keepsResults()) {
          retries.progressed();
        }
        tasks.onTaskEnded(ended, now).ifPresent(this::fail);
      }
      case JobProtocol.Ended(int _, boolean _, Failure failure) when failure != null && failure.kind() == FailureKind.OCCUPIED ->
          onFailure(failure, now); // a command has locked the directory while the job had no process
      case JobProtocol.Ended(int process, boolean _, Failure failure) -> {
        // A process that fails without a task uses the retries of the job, or else it would be started without end.
        if (failure != null && (!failure.kind().retried() || (!tasks.isBusy(process) && isGivenUp(now)))) {
          fail(failure);
        } else {
          onWorkerEnded(tasks, process, failure, now);
        }
      }
      default -> throw new IllegalStateException(report + ": is not expected while tasks are running");
    }
  }

  private boolean isGivenUp(Duration now) {
    return retries.failed(now) instanceof RetryBudget.Decision.GiveUp;
  }

  /** A failure counts as a recovery, but the run keeps running. */
  private void onWorkerEnded(TaskLeader tasks, int process, @Nullable Failure failure, Duration now) {
    if (failure != null && run.state() == RunState.RUNNING) {
      run.change(RunCommand.RECOVER, failure.message());
      run.change(RunCommand.START, "");
    }
    tasks.onProcessEnded(process, failure, now).ifPresent(this::fail);
  }

  private void onLost(int process, String how, Duration now) {
    if (processes.isIdle(process)) {
      processes.remove(process);
      proceedIfStopped();
    } else if (processes.contains(process)) {
      Failure loss = Failure.loss("node " + processes.node(process) + " " + how);
      if (phase instanceof RunningTasks(TaskLeader tasks) && !tasks.needs(process)) {
        onWorkerEnded(tasks, process, loss, now);
      } else {
        onFailure(loss, now);
      }
    }
  }

  /** If the shards fail, the whole attempt is repeated, and continues from their last checkpoint. */
  private void onShards(Serving shards, TrainingEvent event, Duration now) {
    switch (event) {
      case TrainingEvent.LoopCompleted(LoopSummary summary) -> {
        processes.answer(new JobProtocol.LoopTrained(summary));
        earlyCheckpoint.loopCompleted();
        if (earlyCheckpoint.isDue()) {
          effects.add(Action.SAVE_SHARDS);
        }
        if (shards.call() instanceof JobProtocol.Train train && train.shown()) {
          run.completed(summary.loop());
          report(new TrainingEvent.JobTrained(LoopView.of(summary)));
        }
      }
      case TrainingEvent.CheckpointSaved(int loop) -> {
        earlyCheckpoint.saved();
        retries.saved(shards.call().directory(), loop);
      }
      case TrainingEvent.Warned(String message, Cause cause) when cause == Cause.INPUT || cause == Cause.USER ->
          processes.answer(new JobProtocol.TrainingWarned(message));
      case TrainingEvent.StoppedEarly(String why) -> processes.answer(new JobProtocol.StoppedEarly(why));
      case TrainingEvent.TrialRecorded(List<Integer> parts) -> processes.answer(new JobProtocol.TrialRecorded(parts));
      case TrainingEvent.Warned _, TrainingEvent.EpochStarted _, TrainingEvent.Waiting _ -> report(event);
      case TrainingEvent.Recovering recovering -> onFailure(recovering.failure(), now);
      case TrainingEvent.Failed(Failure failure) -> onFailure(failure, now);
      case TrainingEvent.Ended _ when phase instanceof Serving -> {
        phase = new Serving(shards.number(), shards.call(), true);
        retries.reached(shards.call().directory());
      }
      default -> {} // the states of the shards are not those of the run
    }
  }

  /** The process computes only while the run has its node, and the nodes that it no longer needs become free. */
  private void onShardsStopped(Serving shards, Duration now) {
    if (phase instanceof HandingOver) {
      leave();
    } else if (phase instanceof Stopping) {
      phase = new Stopping(null);
      proceedIfStopped();
    } else if (shards.done()) {
      phase = new Returning();
      effects.add(new Effect.Reserve(new Demand.Work(Footprint.UNKNOWN, 1, processes.firstNode())));
    } else {
      onFailure(Failure.loss("the supervisor of the shards stopped unexpectedly"), now);
    }
  }

  /** The run may be paused when its job is complete, if the pause came too late to stop it. */
  private void onEnded(JobProtocol.Ended ended, Duration now) {
    processes.remove(ended.attempt());
    Failure failure = ended.failure();
    if (failure != null) {
      onFailure(failure, now);
    } else if (ended.complete()) {
      for (RunCommand command : List.of(RunCommand.RESUME, RunCommand.START, RunCommand.COMPLETE)) {
        if (run.state().after(command).filter(next -> next != run.state()).isPresent()) {
          run.change(command, "");
        }
      }
      proceed();
    } else {
      stop("a node has stopped the job");
      proceedIfStopped();
    }
  }

  private void proceedIfStopped() {
    if (processes.isEmpty() && phase.serving().isEmpty()) {
      proceed();
    }
  }

  private void onFailure(Failure failure, Duration now) {
    boolean handingOver = phase instanceof HandingOver;
    release();
    if (handingOver) {
      leave();
    } else if (failure.kind() == FailureKind.OCCUPIED) {
      report(new TrainingEvent.Waiting(failure.message(), failure.kind().cause()));
      retryAfter(OCCUPIED_WAIT);
    } else if (!failure.kind().retried()) {
      fail(failure);
    } else {
      switch (retries.failed(now)) {
        case RetryBudget.Decision.Retry(Duration after) -> {
          earlyCheckpoint.failed();
          report(new TrainingEvent.Recovering(failure, after));
          if (run.state().active()) {
            record(RunCommand.RECOVER, failure);
          }
          retryAfter(after);
        }
        case RetryBudget.Decision.GiveUp _ -> {
          String reason = (retries.policy().maxFailures() + 1) + " failures in a row without completing a loop, a stage or a task: ";
          fail(failure.withMessage(reason + failure.message()));
        }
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
    phase = NoProcess.ENDED;
  }

  private void retryAfter(Duration time) {
    phase = NoProcess.WAITING;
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
    phase = NoProcess.ENDED;
    requests.answerEnd(state);
    report(last);
  }

  /** Gives up the nodes, and stops the attempt on them. The caller sets the next phase. */
  private void release() {
    if (phase == NoProcess.RESERVING || phase instanceof InAttempt) {
      processes.tellAll(new JobProtocol.Stop("the node is released"));
      processes.clear();
      leasedForTasks = false;
      phase = NoProcess.WAITING;
      effects.add(Action.RELEASE);
    }
  }
}
