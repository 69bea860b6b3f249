package io.entrain.fit.design;

import io.entrain.training.TrainOptions;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * How long a fit trains, and when it validates.
 *
 * @param tasks the number of tasks that are trained
 * @param loopsPerTask the number of loops that are planned for each of them
 */
record TrainingSchedule(int tasks, int loopsPerTask) {
  /** Numbers of loops for each task. */
  private static final int LONG_SCHEDULE = 50;
  private static final int VALIDATION_INTERVAL = 10;
  /** Early stopping, in numbers of validations: training ends if the last ones explain no more of the targets than this in addition. */
  private static final int MIN_VALIDATIONS = 2;
  private static final int PATIENCE = 2;
  private static final double MIN_IMPROVEMENT = 0.005;
  /** More than other trainings take, because the least improvement is small. */
  private static final int VALIDATION_TRIALS = 10;

  /**
   * In the long schedule, the validated loops have each task in its turn. A shorter one must train all tasks equally often, so that their
   * antithetic pairs of trials are complete.
   */
  private int validationInterval() {
    return VALIDATION_INTERVAL * tasks - (loopsPerTask == LONG_SCHEDULE && tasks > 1 ? 1 : 0);
  }

  int lastLoop() {
    return loopsPerTask * validationInterval() / VALIDATION_INTERVAL;
  }

  /** {@code maxLoops}: the limit of the user; null: none. {@code toLastLoop}: whether early stopping is off. */
  TrainOptions options(@Nullable Integer maxLoops, boolean toLastLoop) {
    int interval = validationInterval();
    int lastLoop = Objects.requireNonNullElse(maxLoops, lastLoop());
    return new TrainOptions(
        lastLoop, 1, true, null, Duration.ofMinutes(TrainOptions.CHECKPOINT_MINUTES), 0,
        new TrainOptions.ValidationInterval(Math.min(interval, lastLoop), VALIDATION_TRIALS),
        new TrainOptions.Patience(PATIENCE * interval, toLastLoop ? lastLoop : MIN_VALIDATIONS * interval, MIN_IMPROVEMENT));
  }
}
