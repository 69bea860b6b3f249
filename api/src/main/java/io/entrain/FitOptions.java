package io.entrain;

import io.entrain.config.ConfigException;
import io.entrain.fit.FitSpec;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.job.FailedFitException;
import io.entrain.job.fit.CrossValidationJob;
import io.entrain.job.fit.FitJob;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Options of a fit. Begin with {@link #defaults}; the other methods change these options and return them. If the directory has a trained
 * network, what is not set has the value of its fit, and a value that contradicts that fit is refused.
 */
public final class FitOptions {
  private @Nullable Integer fold;
  private @Nullable Inputs inputs;
  private List<String> events = List.of();
  private List<String> predict = List.of();
  private @Nullable String excitatory;
  private boolean noCouplings;
  private @Nullable Boolean variability;
  private @Nullable Integer hidden;
  private @Nullable Integer loops;
  private @Nullable Long seed;
  private final List<String> settings = new ArrayList<>();
  private int threads;
  private Progress progress = Progress.NONE;

  private FitOptions() {}

  /** The first fold is held out if the recording has folds, and everything else follows from the recording. */
  public static FitOptions defaults() {
    return new FitOptions();
  }

  /** The fold that is not learned but scored, counted from 1; 0: all trials are learned. */
  public FitOptions fold(int number) {
    fold = number;
    return this;
  }

  /** What tells the network the time and the condition: {@code tiled} (the default), {@code pulses}, {@code cues} or {@code none}. */
  public FitOptions inputs(String kind) {
    inputs = Inputs.parse(kind);
    return this;
  }

  /** The number of hidden neurons of a network with the inputs {@code pulses}; by default, it follows from the recording. */
  public FitOptions hidden(int number) {
    hidden = number;
    return this;
  }

  /** Columns of the trials with the events that the inputs follow; by default, all that the neurons respond to. */
  public FitOptions events(String... columns) {
    events = List.of(columns);
    return this;
  }

  /** Stimulations of the recording that the network does not learn, but predicts. */
  public FitOptions predict(String... stimulations) {
    predict = List.of(stimulations);
    return this;
  }

  /** The neurons that excite others, such as {@code type == "exc"}; by default, the recording decides. */
  public FitOptions excitatory(String condition) {
    excitatory = condition;
    return this;
  }

  /** Learns mean responses only, not how neurons influence each other in single trials. */
  public FitOptions noCouplings() {
    noCouplings = true;
    return this;
  }

  /** Whether currents that vary between trials give the network the Fano factors and noise correlations of the recording. */
  public FitOptions variability(boolean wanted) {
    variability = wanted;
    return this;
  }

  /** Trains at most up to this loop; by default, 10 to 50 loops for each task. */
  public FitOptions loops(int number) {
    loops = number;
    return this;
  }

  /** The seed of all random numbers; by default, that of the parameters, or a random one. */
  public FitOptions seed(long number) {
    seed = number;
    return this;
  }

  /** Sets a parameter, as a last line of {@code entrain.conf} would do it, such as {@code sig = 0.3}. */
  public FitOptions set(String line) {
    settings.add(line);
    return this;
  }

  /** Number of threads, which does not change the result. By default, there are as many as are useful. */
  public FitOptions threads(int number) {
    ConfigException.requireAtLeast(1, "threads", number);
    threads = number;
    return this;
  }

  /** Receives progress and warnings, and can cancel the job. */
  public FitOptions progress(Progress listener) {
    progress = listener;
    return this;
  }

  private FitSpec spec() {
    return new FitSpec(fold, inputs, events, predict, excitatory, noCouplings, loops, seed, settings, false, variability, hidden);
  }

  FitJob.Result run(Path directory, Path recording) {
    FitJob.Request request = new FitJob.Request(directory, recording, spec());
    ProgressAdapter listener = new ProgressAdapter(progress);
    return listener.train(() -> FitJob.run(request, listener.context(threads)));
  }

  CrossValidation crossValidate(Path directory, Path recording, @Nullable Integer seeds) {
    CrossValidationJob.Request request = new CrossValidationJob.Request(directory, recording, spec(), seeds);
    ProgressAdapter listener = new ProgressAdapter(progress);
    CrossValidationJob.Result result = listener.train(() -> CrossValidationJob.run(request, listener.context(threads)));
    if (result.complete()) {
      FailedFitException.throwIfFailed(directory, result.warnings());
    }
    return new CrossValidation(directory, result, threads, progress);
  }
}
