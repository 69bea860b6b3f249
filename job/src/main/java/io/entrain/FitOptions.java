package io.entrain;

import io.entrain.config.ConfigException;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.job.FailedFitException;
import io.entrain.job.fit.CrossValidationJob;
import io.entrain.job.fit.FitJob;
import io.entrain.request.CrossValidateRequest;
import io.entrain.request.FitRequest;
import io.entrain.request.FitSpec;
import io.entrain.request.OptionGroup;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Options of a fit. Begin with {@link #defaults}; the other methods change these options and return them. If the directory has a trained
 * network, what is not set has the value of its fit, and a value that contradicts that fit is refused.
 */
public final class FitOptions {
  private final FitSpec spec = new FitSpec();
  private int threads;
  private Progress progress = Progress.NONE;

  private FitOptions() {}

  /** The first fold is held out if the recording has folds, and everything else follows from the recording. */
  public static FitOptions defaults() {
    return new FitOptions();
  }

  /** The fold that is not learned but scored, counted from 1; 0: all trials are learned. */
  public FitOptions fold(int number) {
    spec.fold = number;
    return this;
  }

  /** What tells the network the time and the condition: {@code tiled} (the default), {@code pulses} or {@code none}. */
  public FitOptions inputs(String kind) {
    spec.inputs = Inputs.parse(kind);
    return this;
  }

  /** The number of hidden neurons of a network with the inputs {@code pulses}; by default, it follows from the recording. */
  public FitOptions hidden(int number) {
    spec.hidden = number;
    return this;
  }

  /** Columns of the trials with the events that the inputs follow; by default, all that the neurons respond to. */
  public FitOptions events(String... columns) {
    spec.events = List.of(columns);
    return this;
  }

  /** Stimulations of the recording that the network does not learn, but predicts. */
  public FitOptions predict(String... stimulations) {
    spec.predict = List.of(stimulations);
    return this;
  }

  /** The neurons that excite others, such as {@code type == "exc"}; by default, the recording decides. */
  public FitOptions excitatory(String condition) {
    spec.excitatory = condition;
    return this;
  }

  /** Learns mean responses only, not how neurons influence each other in single trials. */
  public FitOptions noCouplings() {
    spec.noCouplings = true;
    return this;
  }

  /** Whether currents that vary between trials give the network the Fano factors and noise correlations of the recording. */
  public FitOptions variability(boolean wanted) {
    spec.variability = wanted;
    return this;
  }

  /**
   * A column of the trials or a signal that is decoded, and read out of simulated trials; {@code none} removes the readout. A trained
   * network is not trained again for it.
   *
   * @param windows when spikes are counted, such as {@code 0s:0.5s}; for a signal, they count from the time at which it is decoded
   */
  public FitOptions readout(String name, String... windows) {
    spec.readout = name;
    spec.readoutWindows = List.of(windows);
    return this;
  }

  /** Whether the column of the readout has {@code classes} or {@code numbers}; by default, its values decide. */
  public FitOptions readoutKind(String kind) {
    spec.readoutKind = kind;
    return this;
  }

  /** Trains at most up to this loop; by default, 4 to 50 loops for each task. */
  public FitOptions loops(int number) {
    spec.loops = number;
    return this;
  }

  /** The seed of all random numbers; by default, that of the parameters, or a random one. */
  public FitOptions seed(long number) {
    spec.seed = number;
    return this;
  }

  /** Sets a parameter, as a last line of {@code entrain.conf} would do it, such as {@code sig = 0.3}. */
  public FitOptions set(String line) {
    spec.set = Stream.concat(spec.set.stream(), Stream.of(line)).toList();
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

  FitJob.Result run(Path directory, @Nullable Path recording) {
    FitRequest request = FitRequest.of(directory, recording, OptionGroup.copy(spec));
    ProgressAdapter listener = new ProgressAdapter(progress);
    return listener.train(() -> FitJob.run(request, listener.context(threads)));
  }

  CrossValidation crossValidate(Path directory, @Nullable Path recording, @Nullable Integer seeds) {
    CrossValidateRequest request = CrossValidateRequest.of(directory, recording, OptionGroup.copy(spec), seeds);
    ProgressAdapter listener = new ProgressAdapter(progress);
    CrossValidationJob.Result result = listener.train(() -> CrossValidationJob.run(request, listener.context(threads)));
    if (result.complete()) {
      FailedFitException.throwIfFailed(directory, result.warnings());
    }
    return new CrossValidation(directory, result, threads, progress);
  }
}
