package io.entrain;

import io.entrain.request.NeuronList;
import io.entrain.request.OptionGroup;
import io.entrain.request.TestRequest;
import io.entrain.training.checkpoint.RestorePoint;
import java.nio.file.Path;

/**
 * Options of a test. Begin with {@link #trials}; the other methods change these options and return them. By default, the
 * {@linkplain Entrain default checkpoint} is tested, and the first {@code example_neurons} neurons and some that figures show are recorded.
 */
public final class TestOptions {
  private final TestRequest request = new TestRequest();

  private TestOptions(int trials) {
    request.trials = trials;
  }

  /** Simulates this number of trials of each task. */
  public static TestOptions trials(int number) {
    return new TestOptions(number);
  }

  /** The neurons whose currents and spikes are recorded, counted from 0. */
  public TestOptions neurons(int... indices) {
    request.neurons = NeuronList.text(indices);
    return this;
  }

  /** Tests a certain checkpoint: {@code latest}, {@code best}, or the number of its loop. */
  public TestOptions restore(String checkpoint) {
    request.restore = RestorePoint.of(checkpoint).text();
    return this;
  }

  /** Also saves the spikes of all neurons, which {@link Entrain#compare} needs. */
  public TestOptions saveSpikes() {
    request.spikes = "all";
    return this;
  }

  TestRequest request(Path directory) {
    TestRequest located = OptionGroup.copy(request);
    located.directory = directory;
    return located;
  }
}
