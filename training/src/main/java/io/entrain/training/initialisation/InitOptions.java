package io.entrain.training.initialisation;

import io.entrain.config.ConfigException;
import io.entrain.config.loading.GivenSettings;
import io.entrain.recordings.CurrentTable;
import io.entrain.recordings.FeedForwardSource;
import io.entrain.recordings.TargetSource;
import io.entrain.training.experiment.NeuronChoice;
import io.entrain.training.experiment.StimulusFile;
import org.jspecify.annotations.Nullable;

/**
 * Options of an initialisation.
 *
 * @param tasks number of tasks; 0: that of the files, or 1 if there are none
 * @param targets files with the targets; null if a plugin generates them
 * @param feedForwardRates files with the rates of the feed-forward neurons; null if a plugin generates them
 * @param threads number of threads for the initial pass
 * @param largestStimulus size in bytes above which the stimulus is not stored, see {@link StimulusFile#generate}
 * @param neurons which neurons are trained, if the targets were recorded
 * @param wiring what the user says of the wiring besides the parameters
 * @param settings parameters that the user gives besides {@code entrain.conf}
 * @param refinement how the targets are changed at the end
 * @param stimulus the stimulus; null if a plugin generates it
 * @param hardware runs the initial pass
 */
public record InitOptions(
    int tasks,
    @Nullable TargetSource targets,
    @Nullable FeedForwardSource feedForwardRates,
    int threads,
    long largestStimulus,
    NeuronChoice neurons,
    WiringOptions wiring,
    GivenSettings settings,
    TargetRefinement refinement,
    @Nullable CurrentTable stimulus,
    PassHardware hardware) {
  /** The result of each loop lists all tasks, so more of them could not be trained even by the smallest network. */
  public static final int MAX_TASKS = 100_000;

  public InitOptions {
    ConfigException.requireAtMost(MAX_TASKS, "--tasks", tasks);
  }

  /** Options for an initialisation that does not refine the targets. */
  public InitOptions(
      int tasks,
      @Nullable TargetSource targets,
      @Nullable FeedForwardSource feedForwardRates,
      int threads,
      long largestStimulus,
      NeuronChoice neurons,
      WiringOptions wiring,
      GivenSettings settings) {
    this(
        tasks, targets, feedForwardRates, threads, largestStimulus, neurons, wiring, settings, TargetRefinement.NONE, null,
        PassHardware.PROCESSORS);
  }

  /** Options for an initialisation in which a plugin generates the rates of the feed-forward neurons. */
  public InitOptions(int tasks, @Nullable TargetSource targets, int threads) {
    this(tasks, targets, null, threads, StimulusFile.MAX_STORED_BYTES, NeuronChoice.ALL, WiringOptions.NONE, GivenSettings.NONE);
  }

  /** The same options with parameters that the user gives besides {@code entrain.conf}. */
  public InitOptions with(GivenSettings given) {
    return new InitOptions(
        tasks, targets, feedForwardRates, threads, largestStimulus, neurons, wiring, given, refinement, stimulus, hardware);
  }

  /** The same options with another wiring. */
  public InitOptions with(WiringOptions other) {
    return new InitOptions(
        tasks, targets, feedForwardRates, threads, largestStimulus, neurons, other, settings, refinement, stimulus, hardware);
  }

  /** The same options with another number of threads. */
  public InitOptions with(int number) {
    return new InitOptions(
        tasks, targets, feedForwardRates, number, largestStimulus, neurons, wiring, settings, refinement, stimulus, hardware);
  }

  /** The same options with other hardware. */
  public InitOptions with(PassHardware other) {
    return new InitOptions(
        tasks, targets, feedForwardRates, threads, largestStimulus, neurons, wiring, settings, refinement, stimulus, other);
  }

  /** The same options with a stimulus of the user. Unless files have the targets, it also tells the number of tasks. */
  public InitOptions with(CurrentTable given) {
    int number = tasks == 0 && targets == null && given.conditions() > 1 ? given.conditions() : tasks;
    return new InitOptions(
        number, targets, feedForwardRates, threads, largestStimulus, neurons, wiring, settings, refinement, given, hardware);
  }
}
