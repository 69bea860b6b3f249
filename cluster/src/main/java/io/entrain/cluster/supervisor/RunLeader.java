package io.entrain.cluster.supervisor;

import io.entrain.cluster.placement.Member;
import io.entrain.cluster.placement.NodeProtocol;
import io.entrain.cluster.placement.ShardPlacement;
import io.entrain.cluster.protocol.EpochKind;
import io.entrain.cluster.protocol.EpochOrder;
import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.NodeShare;
import io.entrain.cluster.run.Cause;
import io.entrain.cluster.run.FailureKind;
import io.entrain.cluster.run.RetryBudget;
import io.entrain.cluster.run.RetryPolicy;
import io.entrain.cluster.run.RunCommand;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.run.operation.OperationKind;
import io.entrain.cluster.supervisor.JournalActor.Origin;
import io.entrain.cluster.supervisor.RunPhase.InEpoch;
import io.entrain.cluster.supervisor.RunPhase.NoEpoch;
import io.entrain.cluster.supervisor.TrainingSupervisor.Effect;
import io.entrain.config.ExperimentConfig;
import io.entrain.training.LearningWarnings;
import io.entrain.training.LoopSummary;
import io.entrain.training.PlannedLoop;
import io.entrain.training.checkpoint.CheckpointId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides how a run proceeds. It gets all messages of {@link TrainingSupervisor}, and returns for each the effects that the supervisor must
 * carry out, in this order. It is deterministic and free of I/O, so the same messages at the same times have the same effects. Not
 * thread-safe.
 */
final class RunLeader {
  private final RunSetup setup;
  private final ExperimentConfig config;
  private final List<Effect> effects = new ArrayList<>();
  private final LearningWarnings warnings = new LearningWarnings();
  private final PendingRequests requests = new PendingRequests(this::report);
  private final EarlyCheckpoint earlyCheckpoint = new EarlyCheckpoint();
  private RunPhase phase = NoEpoch.IDLE;
  /** The state on disk, as last reported by the journal. */
  private RunState state = RunState.QUEUED;
  private RetryBudget budget;
  /** Whether {@code budget} includes the failures that an earlier supervisor has recorded. */
  private boolean budgetRestored;
  /** Why the network must be distributed to other nodes after the current loop. */
  private Optional<NodeProtocol.Changed> redistribution = Optional.empty();
  /** What was said about nodes. */
  private final Set<String> notices = new HashSet<>();
  private boolean handingOver;
  private int lastLoop;
  /** Loop of the last checkpoint. */
  private int savedLoop;

  RunLeader(RunSetup setup) {
    this.setup = setup;
    config = setup.loaded().experiment();
    budget = new RetryBudget(setup.retries(), config.seed(), 0, 0);
  }

  RunPhase phase() {
    return phase;
  }

  /** Begins the first epoch. */
  List<Effect> begin() {
    setup.loaded().notes().forEach(note -> report(new TrainingEvent.Warned(note, Cause.USER)));
    beginEpoch();
    return takeEffects();
  }

  /** Processes a message. {@code now}: time of a monotonic clock. */
  List<Effect> on(TrainingSupervisor.Command command, Duration now) {
    if (phase != NoEpoch.ENDED) {
      switch (command) {
        case TrainingSupervisor.Request request -> onRequest(request);
        case TrainingSupervisor.HandOver _ -> {
          handingOver = true;
          if (!isTraining()) {
            leave();
          }
        }
        case TrainingSupervisor.Abandon(String why) -> {
          requests.answerEnd(RunState.LOST);
          onFailure(new Failure(FailureKind.CLAIM_LOST, why, null), now);
        }
        case TrainingSupervisor.FromJournal(JournalActor.Event event) -> onJournal(event, now);
        case TrainingSupervisor.FromEpoch(EpochActor.Event event) -> {
          if (phase instanceof InEpoch current && current.epoch().epoch() == event.epoch()) {
            onEpoch(event, current.epoch(), now);
          }
        }
        case TrainingSupervisor.FromNodes(NodeProtocol.Answer answer) -> onNodes(answer, now);
        case TrainingSupervisor.Recover _ -> {
          if (phase == NoEpoch.WAITING) {
            beginEpoch();
          }
        }
      }
    }
    return takeEffects();
  }

  private List<Effect> takeEffects() {
    List<Effect> taken = List.copyOf(effects);
    effects.clear();
    return taken;
  }

  private void report(TrainingEvent event) {
    effects.add(new Effect.Report(event));
  }

  private void warn(Failure failure) {
    report(new TrainingEvent.Warned(failure.message(), failure.kind().cause()));
  }

  private void toJournal(JournalActor.Command command) {
    effects.add(new Effect.ToJournal(command));
  }

  private void toEpoch(EpochActor.Command command) {
    effects.add(new Effect.ToEpoch(command));
  }

  private void toNodes(NodeProtocol.Request request) {
    effects.add(new Effect.ToNodes(request));
  }

  private boolean isTraining() {
    return phase instanceof RunPhase.Training;
  }

  private void onRequest(TrainingSupervisor.Request request) {
    requests.add(request.kind(), request.operation());
    Optional<RunCommand> command = request.kind().command();
    if (command.isPresent()) {
      toJournal(new JournalActor.Change(command.get(), new Origin.User(request.operation())));
    } else if (!isTraining()) {
      requests.answer(OperationKind.CHECKPOINT, false, "the run is not training, so there is nothing new to save");
    }
  }

  private void onJournal(JournalActor.Event event, Duration now) {
    switch (event) {
      case JournalActor.EpochPrepared next -> onEpochPrepared(next);
      case JournalActor.Next next -> onNext(next, now);
      case JournalActor.SaveRequested(CheckpointId id, boolean loopFollows) -> {
        if (phase instanceof InEpoch) {
          toEpoch(new EpochActor.Save(id, loopFollows));
        }
      }
      case JournalActor.Saved(int loop) -> {
        savedLoop = loop;
        earlyCheckpoint.saved();
        budget.progressed();
        report(new TrainingEvent.CheckpointSaved(loop));
        requests.answer(OperationKind.CHECKPOINT, true, "checkpoint of loop " + loop);
      }
      case JournalActor.Held _ when phase instanceof InEpoch -> onHeld();
      case JournalActor.Held _ -> {}
      case JournalActor.Reported(TrainingEvent reported) -> report(reported);
      case JournalActor.Changed changed -> onChanged(changed);
      case JournalActor.ChangeRefused(String operation, String message) -> requests.refuse(operation, message);
      case JournalActor.Failed failed -> onJournalFailure(failed, now);
    }
  }

  private void beginEpoch() {
    phase = NoEpoch.PREPARING;
    toJournal(JournalActor.BeginEpoch.BEGIN_EPOCH);
  }

  /** If two epochs were requested in quick succession, the second one replaces the first one. */
  private void onEpochPrepared(JournalActor.EpochPrepared next) {
    if (phase instanceof RunPhase.Failing || phase == NoEpoch.FINISHING) {
      return;
    }
    closeEpoch("another epoch begins");
    if (!budgetRestored) {
      budgetRestored = true;
      budget = RetryBudget.after(next.record(), setup.retries(), config.seed());
    }
    savedLoop = next.restore() == null ? 0 : next.restore().loop();
    lastLoop = savedLoop;
    redistribution = Optional.empty();
    switch (state) {
      case PAUSED -> pause();
      case STOPPING -> finish();
      default -> {
        phase = new RunPhase.Reserving(next);
        toNodes(new NodeProtocol.Reserve(null));
      }
    }
  }

  private void onNodes(NodeProtocol.Answer answer, Duration now) {
    if (answer instanceof NodeProtocol.Noticed(String message, Cause cause)) {
      notice(message, cause);
    } else if (phase instanceof RunPhase.Reserving(JournalActor.EpochPrepared epoch)) {
      switch (answer) {
        case NodeProtocol.Reserved(List<Member> members) -> openEpoch(epoch, members);
        case NodeProtocol.Waiting(String reason) -> report(new TrainingEvent.Waiting(reason, Cause.PROGRESS));
        case NodeProtocol.Unusable(Failure cause) -> onFailure(cause, now);
        case NodeProtocol.Changed _, NodeProtocol.LeftOut _, NodeProtocol.Noticed _ -> {} // the answer to the request follows
        case NodeProtocol.Offer _ -> {} // is sent only to jobs
      }
    } else if (phase instanceof RunPhase.TestingNodes(Failure failure)) {
      switch (answer) {
        case NodeProtocol.LeftOut(String message) -> retry(failure.withMessage(message), now);
        case NodeProtocol.Unusable(Failure cause) -> recordFailure(cause);
        case NodeProtocol.Waiting(String reason) -> report(new TrainingEvent.Waiting(reason, Cause.DISK));
        default -> {}
      }
    } else if (phase instanceof InEpoch && answer instanceof NodeProtocol.Changed change) {
      redistribution = Optional.of(change);
    }
  }

  /** Says something about a node, unless it was said before. */
  private void notice(String message, Cause cause) {
    if (notices.add(message)) {
      report(new TrainingEvent.Warned(message, cause));
    }
  }

  private void openEpoch(JournalActor.EpochPrepared epoch, List<Member> members) {
    ShardPlacement.Placement placement = ShardPlacement.place(setup.footprint(), members.stream().map(Member::facts).toList());
    List<NodeShare> shares = placement.shares();
    EpochOrder order =
        new EpochOrder(
            setup.run(), epoch.epoch(), setup.directory().toString(), config.digest(), 0, shares, epoch.kind(), epoch.restore(), null);
    phase = new RunPhase.Opening(epoch);
    effects.add(new Effect.OpenEpoch(order, placement.holders(members)));
    report(new TrainingEvent.EpochStarted(epoch.epoch(), shares));
    placement.notes().forEach(note -> notice(note, Cause.PROGRESS));
  }

  private void onEpoch(EpochActor.Event event, JournalActor.EpochPrepared epoch, Duration now) {
    long number = epoch.epoch();
    switch (event) {
      case EpochActor.ShardsReady ready ->
          toJournal(new JournalActor.ShardsReady(number, ready.tasks(), ready.digest(), ready.experiment()));
      case EpochActor.CheckpointRefused(long _, String message) -> {
        releaseNodes();
        phase = NoEpoch.PREPARING;
        toJournal(new JournalActor.RejectCheckpoint(message));
      }
      case EpochActor.LoopCompleted completed -> {
        if (phase instanceof RunPhase.Training training) {
          onLoopCompleted(completed, training, now);
        }
      }
      case EpochActor.StateCopied _ -> toJournal(new JournalActor.Copied(number, nextStep()));
      case EpochActor.PartsSaved(long _, var parts) -> toJournal(new JournalActor.Publish(number, parts, nextStep()));
      case EpochActor.EpochFailed(long _, Failure cause) -> {
        releaseNodes();
        onFailure(cause, now);
      }
    }
  }

  private void onNext(JournalActor.Next next, Duration now) {
    if (!(phase instanceof InEpoch current)) {
      return;
    }
    NextStep step = nextStep();
    if (step == NextStep.END || step == NextStep.HOLD) {
      toJournal(new JournalActor.SkipLoop(current.epoch().epoch(), step));
    } else {
      phase = new RunPhase.Training(current.epoch(), now, next.correlations());
      toEpoch(new EpochActor.RunLoop(next.loop()));
    }
  }

  private void onLoopCompleted(EpochActor.LoopCompleted completed, RunPhase.Training training, Duration now) {
    PlannedLoop run = completed.loop();
    double seconds = now.minus(training.loopStarted()).toNanos() * 1e-9;
    LoopSummary summary = LoopSummary.of(run, seconds, training.before(), completed.shards(), config.time());
    lastLoop = run.loop();
    if (training.epoch().kind() == EpochKind.TRAINING) {
      earlyCheckpoint.loopCompleted();
      report(new TrainingEvent.LoopCompleted(summary));
      toNodes(new NodeProtocol.Waited(seconds, completed.waited()));
    }
    warnings.after(run, summary, completed.shards(), config).forEach(warning -> report(new TrainingEvent.Warned(warning, Cause.INPUT)));
    toJournal(new JournalActor.RecordLoop(training.epoch().epoch(), summary, completed.times(), nextStep()));
  }

  private NextStep nextStep() {
    if (state == RunState.STOPPING) {
      return NextStep.END;
    }
    if (state == RunState.PAUSED || redistribution.isPresent() || handingOver) {
      return NextStep.HOLD;
    }
    return requests.pending(OperationKind.CHECKPOINT) || earlyCheckpoint.isDue() ? NextStep.SAVE : NextStep.CONTINUE;
  }

  /** Everything is saved. The epoch is closed, and the next one begins at once or after a pause. */
  private void onHeld() {
    if (handingOver) {
      leave();
      return;
    }
    closeEpoch("everything is saved");
    if (state == RunState.STOPPING) {
      finish();
      return;
    }
    if (lastLoop > 0) {
      requests.answer(OperationKind.CHECKPOINT, true, "everything is saved, up to loop " + lastLoop);
    }
    if (state == RunState.PAUSED) {
      pause();
    } else {
      redistribution
          .ifPresent(change -> report(new TrainingEvent.Warned("redistributing the network: " + change.reason(), change.cause())));
      beginEpoch();
    }
  }

  private void pause() {
    phase = NoEpoch.IDLE;
    requests.answer(OperationKind.PAUSE, true, "paused after loop " + lastLoop);
    requests.answer(OperationKind.CHECKPOINT, false, "the run is paused, so there is nothing new to save");
  }

  private void finish() {
    phase = NoEpoch.FINISHING;
    toJournal(new JournalActor.Proceed(NextStep.END));
  }

  private void onChanged(JournalActor.Changed changed) {
    RunState before = state;
    state = changed.state();
    report(new TrainingEvent.StateChanged(state, changed.origin().why(), changed.origin().cause()));
    boolean busy = isTraining() || phase instanceof RunPhase.Failing;
    if (state.ended()) {
      end();
    } else if (state == RunState.STOPPING && !busy) {
      closeEpoch("the run stops");
      finish();
    } else if (state == RunState.PAUSED && !busy) {
      closeEpoch("the run is paused");
      pause();
    } else if (state == RunState.RUNNING && before == RunState.PAUSED) {
      requests.answerResumed();
      if (!busy) {
        beginEpoch();
      }
    } else if (changed.origin() instanceof Origin.User(String operation)) {
      requests.answerAlreadyDone(operation, state);
    }
  }

  /**
   * A failure to write the state is not counted as another failure of the run. If the run is about to fail, it does so whether or not this
   * can be written.
   */
  private void onJournalFailure(JournalActor.Failed failed, Duration now) {
    RunCommand change = failed.command() instanceof JournalActor.Change(RunCommand command, Origin _) ? command : null;
    if (failed.failure().kind() == FailureKind.CLAIM_LOST) {
      fail(failed.failure());
    } else if (phase instanceof RunPhase.Failing(Failure failure)) {
      if (change == RunCommand.FAIL) {
        fail(failure);
      }
    } else if (change == RunCommand.RECOVER) {
      report(new TrainingEvent.Warned("the state 'recovering' could not be saved: " + failed.failure().message(), Cause.DISK));
    } else if (failed.failure().kind().retried() && isLate(failed.command())) {
      warn(failed.failure());
    } else {
      onFailure(failed.failure(), now);
    }
  }

  /** Whether a command belongs to an epoch that has ended. Its failure was then counted already. */
  private boolean isLate(JournalActor.Command command) {
    return command instanceof JournalActor.OfEpoch late
        && !(phase instanceof InEpoch current && current.epoch().epoch() == late.epoch());
  }

  private void onFailure(Failure cause, Duration now) {
    if (cause.kind() == FailureKind.CLAIM_LOST) {
      fail(cause);
    } else if (cause.kind() == FailureKind.OCCUPIED) {
      closeEpoch(cause.message());
      report(new TrainingEvent.Waiting(cause.message(), cause.kind().cause()));
      recoverAfter(RetryPolicy.OCCUPIED_WAIT);
    } else if (phase instanceof RunPhase.TestingNodes) {
      warn(cause);
    } else if (cause.kind() == FailureKind.STORAGE_REFUSED && handingOver) {
      leave(); // the next leading node finds out who can write
    } else if (cause.kind() == FailureKind.STORAGE_REFUSED) {
      closeEpoch(cause.message());
      phase = new RunPhase.TestingNodes(cause);
      toNodes(new NodeProtocol.TestWriting(cause));
    } else if (!cause.kind().retried()) {
      recordFailure(cause);
    } else if (phase == NoEpoch.WAITING) {
      warn(cause);
    } else {
      retry(cause, now);
    }
  }

  private void retry(Failure cause, Duration now) {
    RetryBudget.Decision decision = budget.next(now, lastLoop);
    earlyCheckpoint.failed();
    lastLoop = savedLoop;
    switch (decision) {
      case RetryBudget.Decision.Retry _ when handingOver -> leave();
      case RetryBudget.Decision.Retry(Duration after) -> {
        closeEpoch(cause.message());
        report(new TrainingEvent.Recovering(cause, after));
        if (state.active()) {
          toJournal(new JournalActor.Change(RunCommand.RECOVER, new Origin.Fault(cause)));
        }
        recoverAfter(after);
      }
      case RetryBudget.Decision.GiveUp(String reason) -> recordFailure(cause.withMessage(reason + ": " + cause.message()));
    }
  }

  private void recoverAfter(Duration time) {
    phase = NoEpoch.WAITING;
    effects.add(new Effect.RecoverAfter(time));
  }

  private void recordFailure(Failure failure) {
    closeEpoch(failure.message());
    phase = new RunPhase.Failing(failure);
    toJournal(new JournalActor.Change(RunCommand.FAIL, new Origin.Fault(failure)));
  }

  private void end() {
    if (state == RunState.FAILED && phase instanceof RunPhase.Failing(Failure failure)) {
      fail(failure);
      return;
    }
    closeEpoch("the run has ended");
    phase = NoEpoch.ENDED;
    requests.answerEnd(state);
    report(new TrainingEvent.Ended(state));
  }

  private void fail(Failure cause) {
    closeEpoch(cause.message());
    phase = NoEpoch.ENDED;
    requests.answerEnd(RunState.FAILED);
    report(new TrainingEvent.Failed(cause));
  }

  private void leave() {
    closeEpoch("the supervisor hands over");
    phase = NoEpoch.ENDED;
  }

  /** Closes the current epoch, if there is one. The caller sets the next phase. */
  private void closeEpoch(String reason) {
    if (phase instanceof InEpoch) {
      toEpoch(new EpochActor.Close(reason));
    }
    releaseNodes();
  }

  /** Releases the nodes of the current epoch, whose actor has stopped or was told to. */
  private void releaseNodes() {
    if (phase instanceof InEpoch || phase instanceof RunPhase.Reserving) {
      toNodes(new NodeProtocol.Release());
      phase = NoEpoch.IDLE;
    }
  }
}
