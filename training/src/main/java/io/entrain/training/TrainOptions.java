package io.entrain.training;

import io.entrain.config.ConfigException;
import io.entrain.training.checkpoint.RestorePoint;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Options of a training run, wherever it runs.
 *
 * @param loops number of loops to run, in addition to those of the checkpoint it starts from
 * @param correlationInterval the correlation is measured in every loop of this number; if there are several tasks, of each task
 * @param saveBest whether to keep the checkpoint with the highest correlation (mean over tasks) as well
 * @param restorePoint checkpoint to start from; null: start from the beginning
 * @param checkpointEvery wall time between two checkpoints; one is always saved at the end
 * @param checkpointLoops number of loops between two checkpoints; 0: by time only
 * @param validation trials without learning between the loops; null: none
 * @param patience when training ends because it no longer improves; null: never
 */
public record TrainOptions(
    int loops,
    int correlationInterval,
    boolean saveBest,
    @Nullable RestorePoint restorePoint,
    Duration checkpointEvery,
    int checkpointLoops,
    @Nullable ValidationInterval validation,
    @Nullable Patience patience) {
  /**
   * Trials without learning, which do not change what is learned.
   *
   * @param loops number of loops between two validations
   */
  public record ValidationInterval(int loops, int trials) {
    public ValidationInterval {
      ConfigException.requireAtLeast(1, "validation interval", loops);
      ConfigException.requireAtLeast(1, "validation trials", trials);
    }

    /** As the constructor; null if {@code loops} is 0. */
    public static @Nullable ValidationInterval of(int loops, int trials) {
      return loops == 0 ? null : new ValidationInterval(loops, trials);
    }
  }

  /**
   * Ends training if it no longer improves. The measure is that by which the best checkpoint is chosen ({@link TrainingPlan#score}).
   *
   * @param loops training ends if the measure was highest this many loops ago, or earlier
   * @param minLoops training does not end before this loop
   * @param minGain the measure counts as higher only if it has grown by more than this
   */
  public record Patience(int loops, int minLoops, double minGain) {
    public Patience {
      ConfigException.requireAtLeast(1, "patience", loops);
      ConfigException.requireAtLeast(0, "minimum of loops", minLoops);
      if (!(minGain >= 0)) {
        throw new ConfigException("minimum gain = " + minGain + ": must not be negative");
      }
    }

    /** Any gain counts. */
    public Patience(int loops, int minLoops) {
      this(loops, minLoops, 0);
    }

    /** As the constructor; null if {@code loops} is 0. */
    public static @Nullable Patience of(int loops, int minLoops, double minGain) {
      return loops == 0 ? null : new Patience(loops, minLoops, minGain);
    }
  }

  /** Default number of trials of each task in a validation. */
  public static final int VALIDATION_TRIALS = 4;

  /** Default time between two checkpoints. */
  public static final int CHECKPOINT_MINUTES = 5;

  /** Options without validation and patience. */
  public TrainOptions(
      int loops,
      int correlationInterval,
      boolean saveBest,
      @Nullable RestorePoint restorePoint,
      Duration checkpointEvery,
      int checkpointLoops) {
    this(loops, correlationInterval, saveBest, restorePoint, checkpointEvery, checkpointLoops, null, null);
  }

  /**
   * @throws ConfigException if an option is out of range; the message names it
   */
  public TrainOptions {
    ConfigException.requireAtLeast(1, "loops", loops);
    ConfigException.requireAtLeast(1, "correlation interval", correlationInterval);
    if (restorePoint instanceof RestorePoint.Loop(int loop)) {
      ConfigException.requireAtLeast(1, "restore point", loop);
    }
    if (checkpointEvery.isNegative()) {
      throw new ConfigException("checkpoint interval = " + checkpointEvery + ": must not be negative");
    }
    ConfigException.requireAtLeast(0, "checkpoint loops", checkpointLoops);
  }

  /** Options with defaults: the run starts from the beginning, measures each loop, and saves a checkpoint every few minutes. */
  public static TrainOptions ofLoops(int loops) {
    return new TrainOptions(loops, 1, false, null, Duration.ofMinutes(CHECKPOINT_MINUTES), 0);
  }

  /** The same options without validations, and so without early stopping. */
  public TrainOptions withoutValidation() {
    return new TrainOptions(loops, correlationInterval, saveBest, restorePoint, checkpointEvery, checkpointLoops);
  }

  /** The same options for a run that starts from this checkpoint; null: from the beginning. */
  public TrainOptions from(@Nullable RestorePoint point) {
    return new TrainOptions(loops, correlationInterval, saveBest, point, checkpointEvery, checkpointLoops, validation, patience);
  }
}
