package io.entrain.training;

import io.entrain.config.ExperimentConfig;
import io.entrain.engine.simulation.LearnedState;
import io.entrain.files.DerivedFiles;
import io.entrain.training.checkpoint.CheckpointId;
import io.entrain.training.checkpoint.CheckpointPart;
import io.entrain.training.checkpoint.CheckpointStore;
import io.entrain.training.checkpoint.ExperimentDigest;
import io.entrain.training.checkpoint.LearnedFormat;
import io.entrain.training.checkpoint.RestorePoint;
import io.entrain.training.experiment.ExperimentIdentity;
import io.entrain.training.output.OutputCheck;
import io.entrain.training.output.ResultFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.DoubleConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes the learning curve, the times and the checkpoints of a training run, and holds its plan. All ways to train use this class, so a
 * run that one of them started can be continued by another. Not thread-safe.
 */
public final class TrainingJournal implements AutoCloseable {
  private static final Duration TIMES_INTERVAL = Duration.ofSeconds(10);

  /** Interval between checks that the directory still holds the same experiment. A loop may be much shorter. */
  private static final Duration IDENTITY_CHECK_INTERVAL = Duration.ofSeconds(1);

  private final TrainingListener listener;
  private final Path directory;
  private final ExperimentIdentity experiment;
  private final CheckpointStore store;
  private final LearningCurveFile curve;
  private final ShardTimesFile times = new ShardTimesFile();
  private final DerivedFiles derived;
  private final TrainingPlan plan;
  private final long start = System.nanoTime();
  private Duration nextIdentityCheck = Duration.ZERO;
  private Duration nextTimes = Duration.ZERO;

  private TrainingJournal(
      TrainingListener listener,
      Path directory,
      ExperimentIdentity experiment,
      CheckpointStore store,
      LearningCurveFile curve,
      TrainingPlan plan) {
    this.listener = listener;
    this.directory = directory;
    this.experiment = experiment;
    this.store = store;
    this.curve = curve;
    this.plan = plan;
    derived = new DerivedFiles(listener::warn);
  }

  /**
   * Starts a run, from a checkpoint if the options name one.
   *
   * @param until whether to start from the newest checkpoint, if there is one, and to take the loops of the options as the last loop
   * @param experiment digest of the synapses, stimulus and targets
   * @param state weights and P of the whole network; replaced by those of the checkpoint
   * @param listener receives warnings, and a call for each checkpoint
   */
  public static TrainingJournal open(
      Path directory,
      ExperimentConfig config,
      TrainOptions options,
      boolean until,
      TaskChoice tasks,
      ExperimentDigest experiment,
      LearnedState state,
      TrainingListener listener) {
    requireOwnFiles(directory);
    CheckpointStore store = new CheckpointStore(directory, config.digest());
    store.setExperiment(experiment);
    RestorePoint newest = until && store.highestLoop().isPresent() ? new RestorePoint.Latest() : null;
    int restored = restore(until ? options.from(newest) : options, directory, store, state, listener);
    StartingPoint start = StartingPoint.after(restored, store, directory, options, tasks.tasks(), listener::warn);
    TrainingPlan plan = new TrainingPlan(options, tasks, start, until ? options.loops() : Math.addExact(restored, options.loops()));
    return continueAfter(restored, directory, config, store, plan, listener);
  }

  /**
   * Continues a run after a loop whose state the caller has restored.
   *
   * @param plan plan of the remaining loops
   */
  public static TrainingJournal continueAfter(
      int restoredLoop, Path directory, ExperimentConfig config, CheckpointStore store, TrainingPlan plan, TrainingListener listener) {
    ExperimentIdentity experiment = ExperimentIdentity.readOrCreate(directory);
    LearningCurveFile curve = LearningCurveFile.open(directory, restoredLoop, config.digest(), new DerivedFiles(listener::warn));
    plan.warning().ifPresent(listener::warn);
    return new TrainingJournal(listener, directory, experiment, store, curve, plan);
  }

  /** Refuses a directory in which training would replace or delete a file of the user. */
  public static void requireOwnFiles(Path directory) {
    OutputCheck.PLAIN.require(directory, ResultFiles.TRAINING);
    CheckpointStore.requireOwnData(directory);
  }

  private static int restore(
      TrainOptions options, Path directory, CheckpointStore store, LearnedState state, TrainingListener listener) {
    RestorePoint point = options.restorePoint();
    int loop = point == null ? 0 : store.loadForTraining(point, state, listener::warn).loop();
    setLaterCheckpointsAside(point, loop, directory, store, listener);
    return loop;
  }

  /**
   * Before training starts after a loop, moves the checkpoints of later loops to a folder, with their learning curve. Newer checkpoints
   * that were passed over in the search for the latest one are damaged, and stay until they are replaced.
   *
   * @param point what has led to this loop; null: training starts from the beginning
   */
  public static void setLaterCheckpointsAside(
      @Nullable RestorePoint point, int loop, Path directory, CheckpointStore store, TrainingListener listener) {
    int highest = store.highestLoop().orElse(0);
    boolean passedOver = point instanceof RestorePoint.Latest
        && (store.list().stream().noneMatch(each -> each.loop() > loop) || store.list().getFirst().loop() != loop);
    if (highest > loop && !passedOver) {
      Path folder = store.setAsideAfter(loop);
      LearningCurveFile.copy(directory, folder);
      String moved = loop == 0
          ? "training starts anew. The checkpoints of the earlier run"
          : "training continues from loop " + loop + ". The later checkpoints";
      listener.warn(
          "%s (highest loop: %d) are now in %s; ".formatted(moved, highest, folder)
              + "to continue that run, move them back and restore from " + (loop == 0 ? "'latest'" : "loop " + highest));
    }
  }

  public TrainingPlan plan() {
    return plan;
  }

  /**
   * Appends a loop to the learning curve.
   *
   * @param shards what each shard did in this loop
   * @throws io.entrain.files.DataFileException if it cannot be written, or if the directory was removed or now holds another experiment
   */
  public void append(LoopSummary summary, List<ShardTime> shards) {
    if (elapsed().compareTo(nextIdentityCheck) >= 0) {
      experiment.requireIn(directory);
      nextIdentityCheck = elapsed().plus(IDENTITY_CHECK_INTERVAL);
    }
    curve.append(summary);
    plan.loopCompleted(summary);
    times.add(shards);
    if (elapsed().compareTo(nextTimes) >= 0) {
      derived.write(() -> times.save(directory));
      nextTimes = elapsed().plus(TIMES_INTERVAL);
    }
  }

  public boolean checkpointDue(LoopSummary summary, boolean stopRequested) {
    return plan.checkpointDue(elapsed(), plan.score(summary), stopRequested);
  }

  /** Saves a checkpoint and the learning curve. {@code state} is not modified. */
  public void save(LoopSummary summary, LearnedState state) {
    experiment.requireIn(directory);
    checkpointStarted();
    store.save(summary.loop(), state, summary.correlations(), summary.digest());
    markIfBest(new CheckpointId(summary.loop(), 0), summary);
    reportSaved(summary);
  }

  /**
   * Records that the caller has started to write the parts of a checkpoint, which {@link #publish} will complete. More loops may be
   * appended in the meantime.
   */
  public void checkpointStarted() {
    plan.checkpointStarted(elapsed());
  }

  /**
   * Makes the checkpoint of the loop of {@code summary} valid and saves the learning curve. All parts must be on disk.
   *
   * @param recordCheckpoint called with the best score so far, to record that the run can continue from this checkpoint; earlier
   *     checkpoints are deleted afterwards
   */
  public void publish(
      CheckpointId id, List<CheckpointPart> parts, LearnedFormat format, LoopSummary summary, DoubleConsumer recordCheckpoint) {
    store.publish(id, parts, format, summary.correlations(), summary.digest(), () -> {
      markIfBest(id, summary);
      recordCheckpoint.accept(plan.best());
    });
    reportSaved(summary);
  }

  private void markIfBest(CheckpointId id, LoopSummary summary) {
    double score = plan.score(summary);
    if (plan.isBest(score)) {
      store.markBest(id);
    }
    plan.checkpointCompleted(score);
  }

  private void reportSaved(LoopSummary summary) {
    listener.checkpointSaved(summary.loop());
    curve.save();
  }

  private Duration elapsed() {
    return Duration.ofNanos(System.nanoTime() - start);
  }

  /** Saves and closes the learning curve. Writes nothing if the directory now holds another experiment. */
  @Override
  public void close() {
    if (experiment.isIn(directory)) {
      curve.close();
      derived.write(() -> times.save(directory));
    } else {
      curve.closeWithoutSaving();
    }
  }
}
