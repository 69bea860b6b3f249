package io.entrain;

import io.entrain.config.ConfigException;
import io.entrain.training.readout.ReadoutScore;
import io.entrain.training.readout.ReadoutTrials;
import java.util.Arrays;
import java.util.List;

/**
 * What is read from the spikes of single trials: the outputs of a task, or those of the decoder of a fit. Trials count from 0, task after
 * task.
 */
public final class Outputs {
  private final ReadoutTrials all;

  Outputs(ReadoutTrials all) {
    this.all = all;
  }

  /** Number of trials of all tasks together. */
  public int trials() {
    return all.trials().size();
  }

  /** The names of the channels. */
  public List<String> channels() {
    return all.readout().channels();
  }

  /** The times of the outputs, ms after the end of the stimulus. */
  public double[] timesMs() {
    return all.readout().timesMs().clone();
  }

  /** The outputs of a trial, {@code [time][channel]}. */
  public float[][] values(int trial) {
    return all.outputs(trial(trial));
  }

  /** The wanted outputs of a trial, {@code [time][channel]}; NaN where nothing is asked, or if they are not known. */
  public float[][] wanted(int trial) {
    return Arrays.stream(all.wanted(trial(trial))).map(float[]::clone).toArray(float[][]::new);
  }

  /**
   * The choices of a trial: one for a task, one for each window of a decoder, and none if the outputs are continuous. A choice is
   * {@code -} or {@code +} for a single output, otherwise a channel, and empty if nothing says when the trial chooses.
   */
  public List<String> choices(int trial) {
    return all.readout().labels(trial(trial).choices());
  }

  /** The task of a trial. */
  public int task(int trial) {
    return trial(trial).task();
  }

  /** The index of the inputs of a trial among the given ones, or else among those that its task has stored; -1 if it has none of these. */
  public int inputs(int trial) {
    return trial(trial).inputs();
  }

  /** The share of right choices in each decision; none if the wanted outputs are not known. */
  public double[] accuracies() {
    return all.score().stream().flatMap(score -> score.accuracies().stream()).mapToDouble(ReadoutScore.Accuracy::share).toArray();
  }

  /** The share of the variance of the wanted outputs that the outputs explain; NaN if the wanted ones are not known. */
  public double r2() {
    return all.score().map(ReadoutScore::r2).orElse(Double.NaN);
  }

  private ReadoutTrials.Trial trial(int trial) {
    if (trial < 0 || trial >= trials()) {
      throw new ConfigException("trial " + trial + ": must be 0 to " + (trials() - 1));
    }
    return all.trials().get(trial);
  }

  /** Such as {@code outputs of 400 trials x 180 times x 1 channels}. */
  @Override
  public String toString() {
    return "outputs of %d trials x %d times x %d channels".formatted(trials(), timesMs().length, channels().size());
  }
}
