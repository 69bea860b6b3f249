package io.entrain;

import io.entrain.request.NeuronList;
import io.entrain.request.OptionGroup;
import io.entrain.request.TestRequest;
import io.entrain.training.checkpoint.RestorePoint;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Options of a test. Begin with {@link #trials} or {@link #eachInput}; the other methods change these options and return them. By
 * default, the {@linkplain Entrain default checkpoint} is tested, and the first {@code example_neurons} neurons and some that figures show
 * are recorded.
 */
public final class TestOptions {
  private final TestRequest request = new TestRequest();

  private TestOptions(@Nullable Integer trials) {
    request.trials = trials;
  }

  /** Simulates this number of trials of each task. */
  public static TestOptions trials(int number) {
    return new TestOptions(number);
  }

  /** Simulates a trial for each input of a network that has learned a task, and one trial of each condition of any other. */
  public static TestOptions eachInput() {
    return new TestOptions(null);
  }

  /** The neurons whose currents and spikes are recorded, counted from 0. */
  public TestOptions neurons(int... indices) {
    request.neurons = NeuronList.text(indices);
    return this;
  }

  /**
   * For a network that has learned a task: the trials take these inputs in turn, in place of the held-out ones.
   *
   * @param file an array by trial, time and channel
   * @param wanted such an array with the wanted outputs, and NaN where nothing is asked; null: they are not known
   */
  public TestOptions inputs(Path file, @Nullable Path wanted) {
    request.task.inputs = file;
    request.task.wanted = wanted;
    return this;
  }

  /** The trials of a task choose by their mean outputs between these times, such as {@code 1.2s}, and not while these are asked. */
  public TestOptions choiceWindow(String begin, String end) {
    request.task.choiceWindow = begin + ":" + end;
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
