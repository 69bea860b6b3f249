package io.entrain.training.readout;

import io.entrain.attributes.Indices;
import io.entrain.config.TimeConfig;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.simulation.SimulatedSpikes;
import io.entrain.recordings.SignalLayout;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.SignalTrials;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A few simulated trials with their inputs, spikes and outputs, for figures. Their size is limited for a network of any size. Times are in
 * ms after {@code stim_off}.
 *
 * @param inputNames the channels of the inputs that are shown
 * @param neurons those whose spikes are shown, from 0
 * @param trials the number of all trials
 * @param score that of all trials; null if the wanted outputs are not known, or if a decoder has no trials besides the examples
 */
public record OutputExamples(
    String name, boolean ofTask, ChoiceRule rule, ReadoutPlan.Inputs inputs, List<String> channels, double[] timesMs, double endMs,
    List<String> inputNames, int[] neurons, int trials, @Nullable ReadoutScore score, List<HeldOutScore> heldOut, List<String> notes,
    List<Example> examples) {
  private static final int MAX_NEURONS = 64;
  private static final int MAX_INPUTS = 8;
  private static final int MAX_INPUT_STEPS = 500;
  private static final int MAX_SPIKES_OF_NEURON = 400;

  /**
   * One trial.
   *
   * @param number that among the trials of its task, from 0
   * @param inputs for each channel, its means in equal parts of the trial
   * @param spikesMs for each neuron that is shown; of a neuron with very many spikes, an even sample
   * @param outputs {@code [time][channel]}, as {@code wanted}
   * @param choices the label of each decision, or an empty text; likewise {@code right}
   */
  public record Example(
      int task, int number, float[][] inputs, float[][] spikesMs, float[][] outputs, float[][] wanted, List<String> choices,
      List<String> right) {}

  static OutputExamples of(OutputRecorder recorder, Experiment experiment) {
    ReadoutTrials all = recorder.trials();
    Readout readout = all.readout();
    int[] read = Indices.where(readout.weights().neurons(), readout.weights()::reads);
    int[] neurons = Vectors.select(read, Vectors.evenlySpaced(read.length, MAX_NEURONS));
    List<Example> examples = new ArrayList<>();
    for (ReadoutTrials.Trial trial : all.trials()) {
      recorder.spikes(trial).ifPresent(
          spikes -> examples.add(
              new Example(
                  trial.task(), trial.number(), inputs(experiment, trial), spikesMs(experiment, spikes, neurons), all.outputs(trial),
                  all.wanted(trial), readout.labels(trial.choices()), readout.labels(trial.right()))));
    }
    List<String> names = experiment.signalTrials().stream().limit(1).flatMap(own -> own.inputs().code().layout().signals().stream())
        .flatMap(signal -> signal.channels().stream().map(channel -> readout.isOfTask() ? channel : signal.name() + " " + channel))
        .limit(MAX_INPUTS).toList();
    boolean isScored = readout.isOfTask() || all.trials().size() > examples.size(); // a fit has scored its decoder in many more trials
    return new OutputExamples(
        readout.name(), readout.isOfTask(), readout.choice(), all.plan().inputs(), readout.channels(), readout.timesMs(),
        experiment.config().time().trainDurationMs(), names, neurons, all.trials().size(), all.score().filter(_ -> isScored).orElse(null),
        readout.heldOut(),
        readout.notes(), examples);
  }

  private static float[][] inputs(Experiment experiment, ReadoutTrials.Trial trial) {
    if (trial.inputs() < 0) {
      return new float[0][];
    }
    SignalTrials stored = experiment.tasks().get(trial.task()).signals().orElseThrow();
    SignalLayout layout = stored.inputs().code().layout();
    float[] signals = stored.signals().get(trial.inputs());
    int width = layout.width();
    int steps = layout.steps() - 2 * SignalLayout.MARGIN;
    float[][] means = new float[Math.min(width, MAX_INPUTS)][Math.min(steps, MAX_INPUT_STEPS)];
    for (int channel = 0; channel < means.length; channel++) {
      for (int part = 0; part < means[channel].length; part++) {
        int first = part * steps / means[channel].length;
        int end = (part + 1) * steps / means[channel].length;
        for (int step = first; step < end; step++) {
          means[channel][part] += signals[(SignalLayout.MARGIN + step) * width + channel] / (end - first);
        }
      }
    }
    return means;
  }

  private static float[][] spikesMs(Experiment experiment, SimulatedSpikes spikes, int[] neurons) {
    TimeConfig time = experiment.config().time();
    int[][] steps = spikes.stepsOf(neurons, experiment.model().neurons());
    float[][] timesMs = new float[neurons.length][];
    for (int neuron = 0; neuron < neurons.length; neuron++) {
      int[] inWindow = Arrays.stream(steps[neuron]).filter(step -> step > time.stimOffStep()).toArray();
      int[] shown = Vectors.select(inWindow, Vectors.evenlySpaced(inWindow.length, MAX_SPIKES_OF_NEURON));
      timesMs[neuron] = new float[shown.length];
      for (int spike = 0; spike < shown.length; spike++) {
        timesMs[neuron][spike] = (float) ((shown[spike] - time.stimOffStep()) * time.dtMs());
      }
    }
    return timesMs;
  }
}
