package io.entrain;

import io.entrain.checkpoint.RestorePoint;
import org.jspecify.annotations.Nullable;

/**
 * Options of a test. Begin with {@link #trials}; the other methods change these options and return them. By default, the newest checkpoint
 * is tested, or the untrained network if there is none, and the first {@code example_neurons} neurons and some that figures show are
 * recorded.
 *
 * <p>For users of the Java API. It only fills in {@link io.entrain.training.TestOptions}, which commands and clusters use too.
 */
public final class TestOptions {
  private final int trials;
  private int @Nullable [] neurons;
  private @Nullable RestorePoint restorePoint;

  private TestOptions(int trials) {
    this.trials = trials;
  }

  /** Simulates this number of trials of each task. */
  public static TestOptions trials(int number) {
    return new TestOptions(number);
  }

  /** The neurons whose currents and spikes are recorded, counted from 0. */
  public TestOptions neurons(int... indices) {
    neurons = indices.clone();
    return this;
  }

  /** Tests another checkpoint than the newest: {@code best}, or the number of its loop. */
  public TestOptions restore(String checkpoint) {
    restorePoint = TrainOptions.checkpoint(checkpoint);
    return this;
  }

  io.entrain.training.TestOptions resolve(int threads) {
    return new io.entrain.training.TestOptions(trials, neurons, restorePoint, threads);
  }
}
