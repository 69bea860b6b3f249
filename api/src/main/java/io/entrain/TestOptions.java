package io.entrain;

import io.entrain.checkpoint.RestorePoint;
import io.entrain.job.TestJob;
import io.entrain.metrics.SpikeFormat;
import io.entrain.training.TestOptions.SpikeOutput;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Options of a test. Begin with {@link #trials}; the other methods change these options and return them. By default, the
 * {@linkplain Entrain default checkpoint} is tested, and the first {@code example_neurons} neurons and some that figures show are recorded.
 */
public final class TestOptions {
  private final int trials;
  private boolean saveSpikes;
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

  /** Tests a certain checkpoint: {@code latest}, {@code best}, or the number of its loop. */
  public TestOptions restore(String checkpoint) {
    restorePoint = RestorePoint.of(checkpoint);
    return this;
  }

  /** Also saves the spikes of all neurons, which {@link Entrain#compare} needs. */
  public TestOptions saveSpikes() {
    saveSpikes = true;
    return this;
  }

  /** Simulates independent trials, which is the default. */
  public TestOptions independent() {
    return this;
  }

  TestJob.Request request(Path directory) {
    return new TestJob.Request(directory, trials, neurons, restorePoint, saveSpikes ? new SpikeOutput(null, SpikeFormat.SONATA) : null);
  }
}
