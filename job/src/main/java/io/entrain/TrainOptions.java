package io.entrain;

import io.entrain.training.checkpoint.RestorePoint;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Options of a training run. Begin with {@link #loops}; the other methods change these options and return them. By default, training starts
 * with the initial weights, measures the correlation in every loop, and saves a checkpoint every few minutes and at the end.
 *
 * <p>For users of the Java API. It only fills in {@link io.entrain.training.TrainOptions}, which commands and clusters use too.
 */
public final class TrainOptions {
  private final int loops;
  private int correlationInterval = 1;
  private boolean saveBest;
  private @Nullable RestorePoint restorePoint;
  private Duration checkpointEvery = Duration.ofMinutes(io.entrain.training.TrainOptions.CHECKPOINT_MINUTES);
  private int checkpointLoops;
  private io.entrain.training.TrainOptions.@Nullable ValidationInterval validation;
  private io.entrain.training.TrainOptions.@Nullable Patience patience;

  private TrainOptions(int loops) {
    this.loops = loops;
  }

  /** Trains for this number of loops, in addition to those of a restored checkpoint. */
  public static TrainOptions loops(int number) {
    return new TrainOptions(number);
  }

  /** Continues from a checkpoint: {@code latest}, {@code best}, or the number of its loop. */
  public TrainOptions restore(String checkpoint) {
    restorePoint = RestorePoint.of(checkpoint);
    return this;
  }

  /** Measures the correlation only in every loop of this number; if there are several tasks, of each task. */
  public TrainOptions correlationInterval(int number) {
    correlationInterval = number;
    return this;
  }

  /** Also keeps the checkpoint with the highest correlation. */
  public TrainOptions saveBest() {
    saveBest = true;
    return this;
  }

  /** Time between two checkpoints. */
  public TrainOptions checkpointEvery(Duration time) {
    checkpointEvery = time;
    return this;
  }

  /** Saves a checkpoint also after every loop of this number. */
  public TrainOptions checkpointLoops(int number) {
    checkpointLoops = number;
    return this;
  }

  /** After every loop of number {@code interval}, simulates trials of each task without learning, and measures their correlation. */
  public TrainOptions validate(int interval, int trials) {
    validation = new io.entrain.training.TrainOptions.ValidationInterval(interval, trials);
    return this;
  }

  /** Ends training if the best result is this number of loops old, but not before the loop {@code first}. */
  public TrainOptions patience(int number, int first) {
    patience = new io.entrain.training.TrainOptions.Patience(number, first);
    return this;
  }

  io.entrain.training.TrainOptions resolve() {
    return new io.entrain.training.TrainOptions(
        loops, correlationInterval, saveBest, restorePoint, checkpointEvery, checkpointLoops, validation, patience);
  }
}
