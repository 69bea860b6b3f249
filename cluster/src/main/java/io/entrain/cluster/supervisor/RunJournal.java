package io.entrain.cluster.supervisor;

import io.entrain.cluster.protocol.EpochKind;
import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.run.Cause;
import io.entrain.cluster.run.ClaimLostException;
import io.entrain.cluster.run.FailureKind;
import io.entrain.cluster.run.RunCommand;
import io.entrain.cluster.run.RunState;
import io.entrain.config.ExperimentConfig;
import io.entrain.files.DataFileException;
import io.entrain.request.InitSources;
import io.entrain.result.provenance.Provenance;
import io.entrain.result.provenance.ProvenanceFile;
import io.entrain.training.LoopSummary;
import io.entrain.training.PlannedLoop;
import io.entrain.training.StartingPoint;
import io.entrain.training.TaskChoice;
import io.entrain.training.TrainOptions;
import io.entrain.training.TrainingJournal;
import io.entrain.training.TrainingListener;
import io.entrain.training.TrainingPlan;
import io.entrain.training.checkpoint.CheckpointId;
import io.entrain.training.checkpoint.CheckpointPart;
import io.entrain.training.checkpoint.CheckpointStore;
import io.entrain.training.checkpoint.LearnedFormat;
import io.entrain.training.checkpoint.TaskCorrelations;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.initialisation.InitReport;
import io.entrain.training.initialisation.SharedInitialisation;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files of a run: its record, learning curve and checkpoints. Decides from them which loop is next and when a checkpoint is saved. Does
 * blocking I/O. Not thread-safe.
 */
final class RunJournal implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RunJournal.class);
  /** The weights carry a difference on, so that it is also found if it begins before these loops. */
  private static final int MAX_COMPARED_LOOPS = 10_000;

  private final RunSetup setup;
  private final ExperimentConfig config;
  private final CheckpointStore store;
  private final Consumer<JournalActor.Event> events;
  private final TrainingListener listener;
  private final SupervisedRun run;
  private final SharedInitialisation initialisation;
  private final RestoreCandidates candidates;
  /** The state that was last reported. */
  private RunState reportedState = RunState.QUEUED;
  /** Number of the current epoch; 0: none. */
  private long epoch;
  private EpochKind kind = EpochKind.TRAINING;
  /** Learning curve, plan and checkpoints of this epoch; null until the shards are ready to train. */
  private @Nullable TrainingJournal training;
  /** Whether {@link JournalActor.Next} was sent and not answered yet. */
  private boolean loopRunning;
  /** The last loop, if it is not saved and the shards still have its state. */
  private @Nullable LoopSummary unsavedLoop;
  private @Nullable Saving saving;
  /** Digest of the weights after the highest loops that the run has completed, also under earlier supervisors. */
  private final NavigableMap<Integer, Long> digests = new TreeMap<>();
  private boolean earlierDigestsRead;

  RunJournal(RunSetup setup, Consumer<JournalActor.Event> events) {
    this.setup = setup;
    this.events = events;
    config = setup.loaded().experiment();
    store = setup.checkpoints();
    listener = new TrainingListener() {
      @Override
      public void checkpointSaved(int loop) {
        events.accept(new JournalActor.Saved(loop));
      }

      @Override
      public void warn(String message) {
        report(new TrainingEvent.Warned(message, Cause.DISK));
      }
    };
    run = setup.opener().open(listener::warn);
    initialisation =
        new SharedInitialisation(
            ExperimentDirectory.shared(setup.directory(), setup.loaded(), setup.plugins()));
    candidates = new RestoreCandidates(setup, run, listener::warn);
  }

  /** A checkpoint that the nodes are writing. */
  private record Saving(LoopSummary loop, CheckpointId id) {}

  /** Carries out a command. If it throws, the files are still consistent. */
  void on(JournalActor.Command command) {
    switch (command) {
      case JournalActor.OfEpoch late when late.epoch() != epoch -> LOG.debug("ignored, belongs to another epoch: {}", late);
      case JournalActor.BeginEpoch _ -> beginEpoch();
      case JournalActor.RejectCheckpoint(String message) -> rejectCheckpoint(message);
      case JournalActor.ShardsReady ready -> onShardsReady(ready);
      case JournalActor.RecordLoop loop -> recordLoop(loop);
      case JournalActor.Copied(long _, NextStep step) -> {
        if (!loopRunning && saving != null) {
          saveOrContinue(step);
        }
      }
      case JournalActor.Publish(long _, List<CheckpointPart> parts, NextStep step) -> publish(parts, step);
      case JournalActor.Proceed(NextStep step) -> proceed(step);
      case JournalActor.SkipLoop(long _, NextStep step) -> skipLoop(step);
      case JournalActor.Change change -> change(change);
    }
  }

  /**
   * Reports the state if it has changed. Also needed after a failure, because beginning an epoch may have read another state from disk
   * before it failed.
   */
  void reportState() {
    if (run.state() != reportedState) {
      reportChange(JournalActor.Origin.Progress.PROGRESS);
    }
  }

  private void report(TrainingEvent event) {
    events.accept(new JournalActor.Reported(event));
  }

  private void reportChange(JournalActor.Origin origin) {
    reportedState = run.state();
    events.accept(new JournalActor.Changed(reportedState, origin));
  }

  private void rejectCheckpoint(String message) {
    candidates.rejectFirst(message);
    beginEpoch();
  }

  private void beginEpoch() {
    loopRunning = false;
    epoch = 0;
    closeCurve();
    unsavedLoop = null;
    saving = null;
    long next = run.beginEpoch();
    kind = nextKind();
    if (kind == EpochKind.INITIAL_PASS) {
      candidates.clear();
    } else {
      initialisation.requireTrainable();
      candidates.find();
    }
    epoch = next;
    run.takeLossBefore().ifPresent(loss -> reportChange(new JournalActor.Origin.Fault(loss)));
    reportState();
    if (!run.state().ended()) {
      events.accept(new JournalActor.EpochPrepared(epoch, kind, candidates.first().orElse(null), run.record()));
    }
  }

  private EpochKind nextKind() {
    if (run.record().options().initTasks() == 0 || run.state().ended()) {
      return EpochKind.TRAINING;
    }
    initialisation.removeParts();
    if (initialisation.isComplete()) {
      return EpochKind.TRAINING;
    }
    initialisation.requireNoCheckpoints();
    return EpochKind.INITIAL_PASS;
  }

  /** Does nothing if the run was paused or stopped in the meantime. The supervisor then learns of the new state and closes the epoch. */
  private void onShardsReady(JournalActor.ShardsReady ready) {
    if (!run.state().canTrain()) {
      return;
    }
    if (kind == EpochKind.INITIAL_PASS) {
      if (run.state() != RunState.RUNNING) {
        run.change(RunCommand.START, "");
      }
      reportState();
      loopRunning = true;
      events.accept(new JournalActor.Next(new PlannedLoop(0, 0, false, 0), TaskCorrelations.none(1)));
    } else if (candidates.matches(ready.digest())) {
      beginTraining(ready);
      reportState();
      proceed(NextStep.CONTINUE);
    } else {
      rejectCheckpoint(
          "its weights have the digest %016x, which is not the digest stored with the checkpoint".formatted(ready.digest()));
    }
  }

  private void beginTraining(JournalActor.ShardsReady ready) {
    run.requireOwn();
    TrainingJournal.requireOwnFiles(setup.directory());
    store.setExperiment(ready.experiment());
    candidates.first().ifPresent(store::requireSameExperiment);
    if (!earlierDigestsRead) {
      digests.putAll(setup.earlierDigests().get());
      earlierDigestsRead = true;
    }
    int loop = candidates.first().map(CheckpointId::loop).orElse(0);
    TaskChoice tasks = TaskChoice.of(config, ready.tasks(), setup.plugins());
    TrainingJournal.setLaterCheckpointsAside(run.record().restorePoint().orElse(null), loop, setup.directory(), store, listener);
    TrainOptions options = run.record().options().training();
    TrainingPlan plan = run.begin(StartingPoint.after(loop, store, setup.directory(), options, ready.tasks(), listener::warn), tasks);
    training = TrainingJournal.continueAfter(loop, setup.directory(), config, store, plan, listener);
  }

  private void recordLoop(JournalActor.RecordLoop command) {
    LoopSummary summary = command.summary();
    loopRunning = false;
    if (training != null) {
      Long before = digests.putIfAbsent(summary.loop(), summary.digest());
      while (digests.size() > MAX_COMPARED_LOOPS) {
        digests.pollFirstEntry();
      }
      if (before != null && before != summary.digest()) {
        epoch = 0;
        events.accept(new JournalActor.Failed(difference(summary, before), command));
        return;
      }
      training.append(summary, command.shards());
      run.completed(summary.loop());
      if (before != null) {
        report(new TrainingEvent.LoopRepeated(summary.loop()));
      }
    }
    unsavedLoop = summary;
    saveOrContinue(command.step());
  }

  /** The state of the nodes cannot be trusted. It must not be saved, nor anything else of this epoch. */
  private static Failure difference(LoopSummary repeated, long before) {
    return new Failure(
        FailureKind.DEFECT,
        ("loop %d was repeated and gave other weights: their digest was %016x and is now %016x. The program or a machine has a defect."
            + " Nothing was saved since the last checkpoint; 'resume' continues from it")
            .formatted(repeated.loop(), before, repeated.digest()),
        null);
  }

  private void skipLoop(NextStep step) {
    loopRunning = false;
    if (training != null) {
      training.plan().undoNext();
    }
    saveOrContinue(step);
  }

  /**
   * If a checkpoint is due, it is saved before the next loop. While a checkpoint is being saved, the next loop may start only if no other
   * checkpoint is due and training goes on.
   */
  private void saveOrContinue(NextStep step) {
    LoopSummary last = unsavedLoop;
    if (last != null && (training == null || step != NextStep.CONTINUE || training.checkpointDue(last, false))) {
      if (saving == null) {
        events.accept(new JournalActor.SaveRequested(beginCheckpoint(last), trainsOn(step)));
      }
    } else if (saving == null || trainsOn(step)) {
      proceed(step);
    }
  }

  private boolean trainsOn(NextStep step) {
    return (step == NextStep.CONTINUE || step == NextStep.SAVE) && training != null && training.plan().hasNext(false);
  }

  /** Starts a checkpoint of the last loop and returns its id. Also deletes unfinished checkpoints. */
  private CheckpointId beginCheckpoint(LoopSummary loop) {
    run.requireOwn();
    CheckpointId id = run.checkpointId(loop.loop());
    saving = new Saving(loop, id);
    unsavedLoop = null;
    store.deleteUnfinished(id.epoch());
    if (training != null) {
      training.checkpointStarted();
    }
    return id;
  }

  /** All parts of the checkpoint are on disk. After the initial pass, a new epoch is needed whose shards can train. */
  private void publish(List<CheckpointPart> parts, NextStep step) {
    run.requireOwn();
    Saving complete = saving;
    if (training == null) {
      saving = null;
      int tasks = run.record().options().initTasks();
      Provenance provenance = Provenance.of(InitSources.generated(tasks), null, null);
      InitReport report = initialisation.complete(tasks, parts, ProvenanceFile.writer(provenance, setup.directory()));
      report(new TrainingEvent.Initialised(report));
      proceed(step == NextStep.END ? NextStep.END : NextStep.HOLD);
    } else if (complete != null) {
      LearnedFormat format =
          new LearnedFormat(config.population().neurons(), config.numerics().state(), config.numerics().covariancePrecision());
      training.publish(complete.id(), parts, format, complete.loop(), best -> run.saved(complete.loop().loop(), best));
      saving = null;
      if (!loopRunning) {
        saveOrContinue(step);
      }
    }
  }

  /** If a user's change cannot be made, only the operation fails and the run continues, unless another process has taken over the run. */
  private void change(JournalActor.Change change) {
    try {
      run.change(change.command(), change.origin().why());
    } catch (RuntimeException e) {
      if (change.origin() instanceof JournalActor.Origin.User(String operation)) {
        events.accept(new JournalActor.ChangeRefused(operation, String.valueOf(e.getMessage())));
        if (!(e instanceof ClaimLostException)) {
          return;
        }
      }
      throw e;
    }
    reportChange(change.origin());
  }

  /** Takes the next step when no loop is running and everything is saved, or is being saved. */
  private void proceed(NextStep step) {
    TrainingPlan plan = training == null ? null : training.plan();
    boolean hasNext = plan == null || plan.hasNext(false);
    if (step == NextStep.HOLD && hasNext) {
      events.accept(JournalActor.Held.HELD);
    } else if (step == NextStep.END || !hasNext) {
      complete(plan == null ? "" : plan.earlyStop().orElse(""));
    } else if (plan != null) {
      loopRunning = true;
      plan.next();
      events.accept(new JournalActor.Next(plan.planned(), plan.correlations()));
    }
  }

  /**
   * Completes the run. It may be paused at this point, if the pause was requested during the last loop.
   *
   * @param earlyStop why it ends before its last loop; may be empty
   */
  private void complete(String earlyStop) {
    if (run.state() == RunState.PAUSED) {
      run.change(RunCommand.RESUME, "");
    }
    if (!earlyStop.isEmpty()) {
      report(new TrainingEvent.StoppedEarly(earlyStop));
    }
    closeCurve(); // A client may fetch the files as soon as the run is reported as completed.
    run.change(RunCommand.COMPLETE, earlyStop);
    reportState();
  }

  @Override
  public void close() {
    closeCurve();
    run.close();
  }

  /**
   * Errors are only reported: rows missing at the end of the learning curve are written again when their loops are repeated from the last
   * checkpoint.
   */
  private void closeCurve() {
    TrainingJournal open = training;
    training = null;
    if (open != null) {
      try {
        open.close();
      } catch (DataFileException e) {
        listener.warn(String.valueOf(e.getMessage()));
      }
    }
  }
}
