package io.entrain;

import io.entrain.config.ConfigException;
import io.entrain.job.learning.TrainTaskJob;
import io.entrain.recordings.TrialArray;
import io.entrain.request.NeuronList;
import io.entrain.request.OptionGroup;
import io.entrain.request.TrainTaskRequest;
import java.nio.file.Path;
import java.util.List;

/** Options of the training of a task. Begin with {@link #defaults}; the other methods change these options and return them. */
public final class TaskOptions {
  private final TrainTaskRequest request = new TrainTaskRequest();
  private int threads;
  private Progress progress = Progress.NONE;

  private TaskOptions() {}

  /** Steps of 10 ms, 512 neurons whose weights may have either sign, and a new seed. A tenth of the trials, at most 200, is held out. */
  public static TaskOptions defaults() {
    return new TaskOptions();
  }

  /** The length of a step of the arrays: a multiple of 5 ms. */
  public TaskOptions stepMs(double ms) {
    request.stepS = ms / 1000;
    return this;
  }

  /** The weights obey Dale's law: the first three quarters of the neurons excite, and the others inhibit. */
  public TaskOptions dale() {
    request.dale = true;
    return this;
  }

  /** The seed of all random numbers. */
  public TaskOptions seed(long value) {
    request.seed = value;
    return this;
  }

  /** The number of neurons. */
  public TaskOptions neurons(int number) {
    request.neurons = number;
    return this;
  }

  /** The number of gradient steps. */
  public TaskOptions batches(int number) {
    request.batches = number;
    return this;
  }

  /** The number of random trials that are not learned, and give the score; 0: all are learned. */
  public TaskOptions heldOut(int number) {
    request.heldOut = number;
    return this;
  }

  /** In place of {@link #heldOut}, the trials that are not learned, from 0. */
  public TaskOptions heldOutTrials(int... trials) {
    request.heldOutTrials = NeuronList.text(trials);
    return this;
  }

  /** What a trial chooses: {@code sign}, {@code largest} or {@code none}; by default, what the wanted outputs suggest. */
  public TaskOptions choice(String rule) {
    request.choice = rule;
    return this;
  }

  /** The names of the input channels. */
  public TaskOptions inputNames(String... names) {
    request.inputNames = List.of(names);
    return this;
  }

  /** The names of the output channels. */
  public TaskOptions outputNames(String... names) {
    request.outputNames = List.of(names);
    return this;
  }

  /** The number of threads. It does not change the result. */
  public TaskOptions threads(int number) {
    ConfigException.requireAtLeast(1, "threads", number);
    threads = number;
    return this;
  }

  /** Receives progress and warnings, and can cancel the job. */
  public TaskOptions progress(Progress listener) {
    progress = listener;
    return this;
  }

  TaskResult run(Path directory, float[][][] inputs, float[][][] outputs) {
    TrainTaskRequest own = OptionGroup.copy(request);
    own.directory = directory;
    ProgressAdapter listener = new ProgressAdapter(progress);
    TrainTaskJob.Result result = listener
        .train(() -> TrainTaskJob.run(own, TrialArray.of("inputs", inputs), TrialArray.of("outputs", outputs), listener.context(threads)));
    return new TaskResult(Entrain.open(directory), result.summary().network(), result.summary().control(), result.warnings());
  }
}
