package io.entrain;

import io.entrain.config.ConfigException;
import io.entrain.training.metrics.PeristimulusHistogram;
import io.entrain.training.metrics.TestCorrelations;
import io.entrain.training.metrics.TestResults;
import io.entrain.training.readout.ReadoutTrials;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * The test trials of a task. Trials, tasks and neurons count from 0. Methods that take a neuron accept those that were recorded ({@link
 * #neurons}).
 */
public final class TestTrials {
  private final TestResults results;
  private final Optional<ReadoutTrials> outputs;
  private final int task;

  TestTrials(TestResults results, Optional<ReadoutTrials> outputs, int task) {
    this.outputs = outputs;
    this.results = results;
    this.task = task;
  }

  /** Number of tasks that were tested. */
  public int tasks() {
    return results.tasks().size();
  }

  /** The trials of another task. */
  public TestTrials task(int index) {
    if (index < 0 || index >= tasks()) {
      throw new ConfigException("condition " + index + ": must be 0 to " + (tasks() - 1));
    }
    return new TestTrials(results, outputs, index);
  }

  /** Number of trials. */
  public int trials() {
    return results.trials();
  }

  /** The outputs and choices in the trials of all tasks; empty if the network has no readout. */
  public Optional<Outputs> outputs() {
    return outputs.map(Outputs::new);
  }

  /** The recorded neurons. */
  public int[] neurons() {
    return results.neurons().clone();
  }

  /** The spike times of a neuron in a trial, ms from the beginning of the trial. */
  public double[] spikes(int trial, int neuron) {
    return Arrays.stream(trial(trial).spikeSteps()[position(neuron)]).mapToDouble(step -> step * results.timing().dtMs()).toArray();
  }

  /** The times of {@link #current}, {@link #target} and {@link #psth}, ms after the end of the stimulus. */
  public double[] timesMs() {
    return Targets.rowTimes(results.tasks().get(task).rows(), results.timing().learnEveryMs());
  }

  /** The synaptic current of a neuron in a trial, in units of the threshold, averaged in the rolling window. */
  public double[] current(int trial, int neuron) {
    return trial(trial).current(position(neuron));
  }

  /** The target of the synaptic current of a neuron, in units of the threshold; NaN if it has none. */
  public double[] target(int neuron) {
    return results.tasks().get(task).target(position(neuron));
  }

  /**
   * The peri-stimulus time histogram of a neuron: its firing rate, averaged over the trials, Hz. Each value is the mean rate between the
   * previous time of {@link #timesMs} and its own.
   */
  public double[] psth(int neuron) {
    return PeristimulusHistogram.of(results, task, position(neuron)).meanHz();
  }

  /** The rates that a neuron shall have, Hz: recorded, or predicted from its target current. */
  public double[] targetRateHz(int neuron) {
    return results.tasks().get(task).targetRateHz(position(neuron));
  }

  /** Mean firing rate of all neurons of the network, averaged over the trials, Hz. */
  public double meanRateHz() {
    return results.tasks().get(task).meanRateHz();
  }

  /**
   * For every neuron of the network, the correlation of its current, averaged over the trials, with its target; NaN for neurons without a
   * target.
   */
  public double[] correlations() {
    return results.correlations().get(task).meanOfTrials().clone();
  }

  /**
   * The share of the variance of the targets that the currents of all neurons explain, without the noise of the trials: 1 if their mean
   * over infinitely many trials would be equal to the targets; it may be negative. NaN if there is only one trial.
   */
  public double explained() {
    return results.correlations().get(task).explainedShare();
  }

  /** The loop after which the network was tested; 0: before training. */
  public int loop() {
    return results.checkpointLoop();
  }

  private TestResults.Trial trial(int trial) {
    if (trial < 0 || trial >= trials()) {
      throw new ConfigException("trial " + trial + ": must be 0 to " + (trials() - 1));
    }
    return results.tasks().get(task).trials().get(trial);
  }

  private int position(int neuron) {
    for (int position = 0; position < results.neurons().length; position++) {
      if (results.neurons()[position] == neuron) {
        return position;
      }
    }
    throw new ConfigException("neuron " + neuron + ": was not recorded; recorded were " + Arrays.toString(results.neurons()));
  }

  /** Such as {@code 100 trials, 7.21 Hz, correlation with the target 0.962}. JShell cuts longer texts. */
  @Override
  public String toString() {
    if (outputs.filter(all -> all.readout().isOfTask()).isPresent()) {
      return String.format(Locale.ROOT, "%d trials of a task, %.2f Hz", trials(), meanRateHz());
    }
    double mean = TestCorrelations.Summary.of(results.correlations().get(task).meanOfTrials()).mean();
    return String.format(Locale.ROOT, "%d trials, %.2f Hz, correlation with the target %.3f", trials(), meanRateHz(), mean);
  }
}
