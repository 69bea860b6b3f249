package io.entrain.training.experiment;

import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.TimeConfig;
import io.entrain.config.loading.LoadedConfig;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.input.SparseRates;
import io.entrain.input.TaskInputs;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;
import io.entrain.recordings.ConvertedRecording.Timing;
import io.entrain.recordings.SignalKind;
import io.entrain.recordings.SignalLayout;
import io.entrain.recordings.TrialArray;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** The inputs of a task as the signal of a network with one condition. Each sign that a channel has is the rate of one input neuron. */
public final class TaskTrials {
  /** The name of the signal, and of the option that gives it. */
  public static final String INPUTS = "inputs";

  /** The tables of a trial have a row for each step, and a test keeps several of them. */
  public static final int MAX_STEPS = 20_000;

  private TaskTrials() {}

  /** The code for these inputs. {@code stepMs}: a multiple of the step of signals. */
  public static SignalCode code(TrialArray inputs, List<String> names, double stepMs) {
    double[] lowest = new double[inputs.channels()];
    double[] highest = new double[inputs.channels()];
    for (float[] trial : inputs.trials()) {
      for (int at = 0; at < trial.length; at++) {
        int channel = at % inputs.channels();
        lowest[channel] = Math.min(lowest[channel], trial[at]);
        highest[channel] = Math.max(highest[channel], trial[at]);
      }
    }
    List<SignalFeatures> features = new ArrayList<>();
    for (int channel = 0; channel < inputs.channels(); channel++) {
      double size = Math.max(-lowest[channel], highest[channel]);
      double scale = size == 0 ? 0 : TaskInputs.PEAK_HZ / SignalInputs.PEAK_HZ / size;
      if (highest[channel] > 0 || size == 0) {
        features.add(SignalFeatures.rectified(0, channel, lowest[channel], highest[channel], scale));
      }
      if (lowest[channel] < 0) {
        features.add(SignalFeatures.rectified(0, channel, lowest[channel], highest[channel], -scale));
      }
    }
    SignalLayout layout = new SignalLayout(
        List.of(new SignalLayout.Signal(INPUTS, false, names)), new Timing(0, stepMs / 1000, inputs.steps()),
        Map.of(INPUTS, new SignalLayout.Reading(SignalKind.HELD, 0)));
    return new SignalCode(layout, features);
  }

  /** The array of signals for the inputs of one trial. Its margins have the first and the last inputs. */
  public static float[] signals(SignalLayout layout, float[] inputs) {
    int width = layout.width();
    int perRow = (int) Math.round(layout.timing().binWidthS() / SignalLayout.STEP_S);
    float[] signals = new float[layout.steps() * width];
    for (int step = 0; step < signals.length / width; step++) {
      int row = Math.clamp(Math.floorDiv(step - SignalLayout.MARGIN, perRow), 0, layout.timing().rows() - 1);
      System.arraycopy(inputs, row * width, signals, step * width, width);
    }
    return signals;
  }

  /** The condition whose trials take these inputs in turn. Its neurons have no targets. */
  public static TaskTables tables(ExperimentConfig config, SignalCode code, TrialArray inputs) {
    TimeConfig time = config.time();
    SignalInputs neurons = new SignalInputs(code, 0, time);
    List<float[]> signals = inputs.trials().stream().map(trial -> signals(code.layout(), trial)).toList();
    double[][] meansHz = new double[time.feedForwardRows()][code.size()];
    for (float[] trial : signals) {
      double[][] ratesHz = neurons.ratesHz(trial, 0);
      for (int row = 0; row < ratesHz.length; row++) {
        Vectors.addScaled(meansHz[row], ratesHz[row], 1.0 / signals.size());
      }
    }
    TaskInputs tonic = new TaskInputs(config);
    SparseRates usual = SparseRates.ofColumns(
        config.population().feedForward(), meansHz.length, config.numerics().state(), (rows, neuron) -> tonic.draw(neuron, rows));
    NeuronRange all = new NeuronRange(0, config.population().neurons());
    double[] unknown = new double[all.size()];
    Arrays.fill(unknown, Double.NaN);
    RealArray row = RealArray.copyOf(config.numerics().state(), unknown, unknown.length);
    NeuronTable targets = new NeuronTable(all, Collections.nCopies(time.targetRows(), row).toArray(RealArray[]::new));
    return new TaskTables(new TaskStimulus.Stored(NeuronTable.empty(all)), targets, neurons.replace(usual, meansHz))
        .with(new SignalTrials(neurons, 0, 1, signals, List.of(), Map.of()));
  }

  /**
   * The same network with other inputs, of any length. Its parameters keep their digest.
   *
   * @throws ConfigException if it has learned no task, or cannot take these inputs
   */
  public static Experiment withInputs(Experiment network, TrialArray inputs) {
    if (!TaskInputs.areInputsOf(network.config())) {
      throw new ConfigException("`inputs`: the network has learned no task; that of a recording takes other `signals`");
    }
    SignalCode learned = network.signalTrials().getFirst().inputs().code();
    SignalLayout layout = learned.layout();
    if (inputs.channels() != layout.width()) {
      throw new ConfigException("`inputs`: has %s, but the network has learned %d channels".formatted(inputs.shape(), layout.width()));
    }
    requireUsable(inputs);
    inputs.trials().forEach(trial -> learned.requireKnownValues("`inputs` ", 0, trial));
    Timing timing = new Timing(0, layout.timing().binWidthS(), inputs.steps());
    SignalCode code = new SignalCode(new SignalLayout(layout.signals(), timing, layout.readings()), learned.features());
    TimeConfig time = network.config().time();
    ExperimentConfig config = network.config().with(time.withDuration(inputs.steps() * time.learnEveryMs()));
    NetworkModel model = network.model();
    return Experiment.of(
        config, model.constants(), model.staticSynapses(), model.plasticSynapses(), null, List.of(tables(config, code, inputs)));
  }

  /** Refuses inputs that no network can take. */
  public static void requireUsable(TrialArray inputs) {
    if (inputs.steps() < 2 || inputs.steps() > MAX_STEPS) {
      throw new ConfigException("`inputs`: has %s: must have 2 to %d steps".formatted(inputs.shape(), MAX_STEPS));
    }
    inputs.requireFinite(INPUTS);
  }

  /** The directory with other inputs, as {@link #withInputs}. Its files stay as they are. */
  public static ExperimentDirectory in(ExperimentDirectory directory, TrialArray inputs) {
    Experiment changed = withInputs(Experiment.read(directory), inputs);
    LoadedConfig loaded = directory.loaded();
    return new ExperimentDirectory(
        directory.path(), new LoadedConfig(changed.config(), loaded.parameters(), loaded.notes(), loaded.given()), directory.plugins(),
        directory.visibilityTimeout(), () -> changed);
  }

  /** Writes the files of a network whose only condition is a result of {@link #tables}, except its initial pass and its parameters. */
  public static void write(ExperimentFiles files, Experiment network) {
    TaskTables task = network.tasks().getFirst();
    files.writePlastic(network.model().plasticSynapses(), SharedInputs.of(network.config(), network.model().plasticSynapses()));
    StimulusFile.write(files, List.of(task.stimulus()));
    files.writeTargets(List.of(task.targets()));
    files.writeFeedForwardRates(List.of(task.feedForwardRates()));
    SignalTrials.write(files, network.signalTrials());
  }
}
