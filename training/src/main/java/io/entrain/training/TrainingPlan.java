package io.entrain.training;

import io.entrain.config.ConfigException;
import io.entrain.training.TrainOptions.Patience;
import io.entrain.training.TrainOptions.ValidationInterval;
import io.entrain.training.checkpoint.TaskCorrelations;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Plan of a training run: which loop is next, its task, whether its correlation is measured, whether a validation or a checkpoint is due
 * after it, whether it is the best loop so far, and when the run ends. It uses neither clock nor network, so that all ways to train can
 * follow the same plan.
 */
public final class TrainingPlan {
  /** A run cannot be paused or cancelled during a validation. */
  private static final int MAX_VALIDATION_TRIALS = 10_000;

  private final int lastLoop;
  private final TaskChoice tasks;
  private final int correlationInterval;
  private final boolean saveBest;
  private final Duration checkpointEvery;
  private final int checkpointLoops;
  private final @Nullable ValidationInterval validation;
  private final @Nullable Patience patience;

  private int loop;
  private TaskCorrelations correlations;
  private Duration lastCheckpoint = Duration.ZERO;
  private double best;
  /**
   * The last score that was higher than all before, by the least gain that counts; its loop, and the last loop with a score; 0: none. Other
   * than {@code best}, it needs no checkpoint.
   */
  private double highest = Double.NaN;
  private int highestLoop;
  private int scoredLoop;
  private boolean exhausted;
  private final Optional<String> warning;

  /**
   * @param lastLoop loop after which the run ends
   */
  public TrainingPlan(TrainOptions options, TaskChoice tasks, StartingPoint start, int lastLoop) {
    this.tasks = tasks;
    this.correlationInterval = options.correlationInterval();
    this.saveBest = options.saveBest();
    this.checkpointEvery = options.checkpointEvery();
    this.checkpointLoops = options.checkpointLoops();
    this.loop = start.loop();
    this.correlations = start.loop() == 0 ? start.correlations() : withoutGuided(start.loop(), start.correlations());
    this.best = start.best();
    this.lastLoop = lastLoop;
    validation = options.validation();
    if (validation != null) {
      ConfigException.requireAtMost(MAX_VALIDATION_TRIALS, "validation trials", validation.trials());
    }
    patience = options.patience();
    if (patience != null) {
      start.curve().accept(this::recordScore);
    }
    boolean recovering = loop > lastLoop - options.loops();
    exhausted = recovering && withoutGain(); // a run that a user continues may try again
    warning = recovering ? Optional.empty() : tasks.guidanceWarning(lastLoop);
  }

  /** What is wrong with the plan, when a run begins; empty if nothing is. */
  Optional<String> warning() {
    return warning;
  }

  /** Whether to run another loop. */
  public boolean hasNext(boolean stopRequested) {
    return loop < lastLoop && !stopRequested && !exhausted;
  }

  /** Why the run ends before its last loop; empty if it does not. */
  public Optional<String> earlyStop() {
    return exhausted && loop < lastLoop
        ? Optional.of("training ends after loop %d: %s since loop %d".formatted(loop, gainText(), highestLoop))
        : Optional.empty();
  }

  private String gainText() {
    return patience == null || patience.minGain() == 0 ? "no gain" : "hardly any gain";
  }

  /** Starts the next loop and returns its number. */
  public int next() {
    return ++loop;
  }

  /** Undoes {@link #next}, if the loop is not run now. */
  public void undoNext() {
    loop--;
  }

  /** Number of the current loop, or of the last one between loops. */
  public int loop() {
    return loop;
  }

  /** Task of the loop, from 0. */
  public int task() {
    return tasks.of(loop);
  }

  /** Whether the correlation is measured in this loop. If there are several tasks, each of them is measured in its turn. */
  public boolean measuresCorrelation() {
    return loop / tasks.tasks() % correlationInterval == 0;
  }

  /** What to do in the current loop. */
  public PlannedLoop planned() {
    if (validation != null && loop % validation.loops() == 0) {
      return new PlannedLoop(loop, task(), measuresCorrelation(), validation.trials(), false, tasks.guidance(loop), loop == lastLoop);
    }
    boolean first = !ResponseCheck.isDue(loop - 1, tasks.tasks());
    boolean check = ResponseCheck.isDue(loop, tasks.tasks()) && (first || loop == lastLoop);
    return new PlannedLoop(
        loop, task(), measuresCorrelation(), check ? ResponseCheck.TRIALS : 0, check, tasks.guidance(loop), loop == lastLoop);
  }

  /** Correlations of the tasks after the last completed loop; NaN for a task whose last loop was guided. */
  public TaskCorrelations correlations() {
    return correlations;
  }

  /** In guided loops, the targets themselves raise the correlation, so that it cannot be compared with that of later loops. */
  private TaskCorrelations withoutGuided(int last, TaskCorrelations measured) {
    return tasks.guidance(last) > 0 ? measured.with(tasks.of(last), Double.NaN) : measured;
  }

  void loopCompleted(LoopSummary summary) {
    correlations = withoutGuided(summary.loop(), summary.correlations());
    recordScore(summary);
    exhausted = scoredLoop == summary.loop() && withoutGain();
  }

  private void recordScore(LoopSummary summary) {
    double score = score(summary);
    if (!Double.isNaN(score)) {
      scoredLoop = summary.loop();
      if (!(score <= highest + (patience == null ? 0 : patience.minGain()))) {
        highest = score;
        highestLoop = summary.loop();
      }
    }
  }

  /** Depends only on the learning curve, so the run ends after the same loop wherever it was interrupted. */
  private boolean withoutGain() {
    return patience != null && scoredLoop >= patience.minLoops() && scoredLoop - highestLoop >= patience.loops();
  }

  /**
   * How good the network is after a loop: the higher, the better. If the run is validated, only validation counts.
   *
   * @return NaN if the loop was guided or not measured
   */
  public double score(LoopSummary summary) {
    if (tasks.guidance(summary.loop()) > 0) {
      return Double.NaN;
    }
    return validation == null ? summary.score() : summary.validatedScore(validation.trials());
  }

  /**
   * Whether a checkpoint is due after the current loop.
   *
   * @param elapsed time since the run began
   * @param score {@link #score} of the loop
   */
  public boolean checkpointDue(Duration elapsed, double score, boolean stopRequested) {
    boolean last = !hasNext(stopRequested);
    boolean byLoops = checkpointLoops > 0 && loop % checkpointLoops == 0;
    boolean byTime = elapsed.minus(lastCheckpoint).compareTo(checkpointEvery) >= 0;
    return last || byLoops || byTime || isBest(score);
  }

  /** Score of the best checkpoint so far; NaN if there is none. */
  public double best() {
    return best;
  }

  /** Whether the best checkpoint is to be kept and this score is higher than that of all earlier checkpoints. */
  public boolean isBest(double score) {
    return saveBest && !Double.isNaN(score) && !(score <= best);
  }

  /** Records that a checkpoint is being written. The time until the next one starts now. */
  public void checkpointStarted(Duration elapsed) {
    lastCheckpoint = elapsed;
  }

  /** Records that a checkpoint with this score is complete. */
  public void checkpointCompleted(double score) {
    if (isBest(score)) {
      best = score;
    }
  }
}
