package io.entrain.job.export;

import io.entrain.cell.CellModel;
import io.entrain.cell.EquationModel;
import io.entrain.cell.GlifModel;
import io.entrain.cell.LifModel;
import io.entrain.cell.NeuronConstants;
import io.entrain.cell.ScalarCellModel;
import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.TimeConfig;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.simulation.DrawnInputs;
import io.entrain.engine.simulation.StimulusRows;
import io.entrain.engine.synapse.SpikeList;
import io.entrain.input.TimeCourse;
import io.entrain.input.TrialCurrents;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import io.entrain.training.TrialBatch;
import io.entrain.training.experiment.Experiment;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A trained network, with the inputs of one test trial.
 *
 * @param cell constants of the cells; leaky integrate-and-fire neurons are a special case
 * @param staticSynapses by presynaptic neuron; null: there are none
 * @param plasticSynapses by postsynaptic neuron, with trained weights
 */
public record ExportedNetwork(
    ExperimentConfig config,
    NeuronConstants constants,
    GlifModel cell,
    @Nullable SynapseTable staticSynapses,
    SynapseTable plasticSynapses,
    DrawnInputs inputs) {
  /**
   * Combines an experiment with trained weights.
   *
   * @param trained plastic synapses of the whole network
   * @param task task of the trial, from 0
   * @param trial number of the trial among those that {@code entrain test} runs of this task, from 0
   * @throws ConfigException if there is no such task, or if the cell model is not built in
   */
  public static ExportedNetwork of(Experiment experiment, SynapseTable trained, int task, int trial) {
    int tasks = experiment.tasks().size();
    int undisturbed = experiment.undisturbed().tasks().size();
    if (task < 0 || task >= undisturbed) {
      throw new ConfigException(
          "condition %d: must be 1 to %d%s".formatted(
              task + 1, undisturbed, task >= 0 && task < tasks ? "; trials with stimulated neurons cannot be exported" : ""));
    }
    ConfigException.requireAtLeast(1, "trial", trial + 1);
    NeuronConstants constants = experiment.model().constants();
    DrawnInputs inputs = TrialBatch.testInputs(experiment, task, trial);
    return new ExportedNetwork(
        experiment.config(), constants, generalised(constants.cell()), experiment.model().staticSynapses(), trained, inputs);
  }

  private static GlifModel generalised(CellModel cell) {
    return switch (cell) {
      case GlifModel glif -> glif;
      case LifModel lif -> {
        int neurons = lif.threshold().length;
        GlifModel.Membrane membrane = new GlifModel.Membrane(lif.membraneRate(), all(neurons, 1), new double[neurons]);
        GlifModel.Reset reset = new GlifModel.Reset(all(neurons, lif.vre()), new double[neurons], all(neurons, lif.vre()));
        yield new GlifModel(lif.threshold(), membrane, reset, Optional.empty(), Optional.empty(), List.of());
      }
      case EquationModel _ -> throw new ConfigException(ExportFormat.NO_EQUATIONS);
      case ScalarCellModel _ -> throw new ConfigException("cell_model: a network whose cells are a plugin cannot be exported");
    };
  }

  private static double[] all(int neurons, double value) {
    double[] values = new double[neurons];
    Arrays.fill(values, value);
    return values;
  }

  TimeConfig time() {
    return config.time();
  }

  int neurons() {
    return constants.neurons();
  }

  int feedForward() {
    return config.population().feedForward();
  }

  /** Neurons of the network, without feed-forward neurons. */
  NeuronRange range() {
    return new NeuronRange(0, neurons());
  }

  /** The constant input of each neuron in this trial, with the constant part of its trial current. */
  double[] constantInput() {
    return inputs.constantInput(range()).orElse(constants.synapses().externalInput());
  }

  /** What is needed to draw the trial currents of other trials: arrays with a number for each neuron. Empty if there are none. */
  Map<String, double[]> trialCurrents() {
    Map<String, double[]> arrays = new TreeMap<>();
    inputs.trialCurrents().ifPresent(currents -> {
      TimeCourse course = currents.timeCourse();
      arrays.put("external_mean", constants.synapses().externalInput());
      arrays.put("external_group", Arrays.stream(currents.groups()).asDoubleStream().toArray());
      addPart(arrays, "external", currents, Math.sqrt(course.constantShare()));
      if (!course.isConstant()) {
        addPart(arrays, "fluctuating", currents, Math.sqrt(1 - course.constantShare()));
        arrays.put("fluctuating_tau", all(neurons(), course.tauMs()));
      }
    });
    return arrays;
  }

  private static void addPart(Map<String, double[]> arrays, String name, TrialCurrents currents, double scale) {
    arrays.put(name + "_private", Arrays.stream(currents.privateDeviations()).map(deviation -> scale * deviation).toArray());
    IntStream.range(0, currents.factors())
        .forEach(k -> arrays.put(name + "_loading_" + k, Arrays.stream(currents.loadings()).mapToDouble(row -> scale * row[k]).toArray()));
  }

  /** Membrane potentials before the first step. */
  double[] initialPotentials() {
    double[] potentials = new double[neurons()];
    inputs.initialPotentials(range(), potentials);
    return potentials;
  }

  /**
   * The external input that changes within the trial.
   *
   * @param onStep the first row belongs to the step after this one
   * @param row returns the input of all neurons; rows must be asked for in ascending order
   */
  record Stimulus(int onStep, double onMs, int rows, IntFunction<double[]> row) {}

  /** The stimulus, which ends one step before stim_off. Fluctuating trial currents are added to it, and make it last the whole trial. */
  Stimulus stimulus() {
    StimulusRows source = inputs.stimulus(range());
    int onStep = time().stimOnStep();
    int rows = Math.max(0, time().stimulusRows() - 1);
    IntFunction<double[]> alone =
        row -> row >= 0 && row < rows ? NetworkArchive.values(source.row(row), source.column(), neurons()) : new double[neurons()];
    return inputs.fluctuatingInput(range()).map(currents -> new Stimulus(0, 0, time().steps(), row -> {
      double[] sum = alone.apply(row - onStep);
      Vectors.addScaled(sum, currents.at(row + 1), 1);
      return sum;
    })).orElseGet(() -> new Stimulus(onStep, time().stimOnMs(), rows, alone));
  }

  FeedForwardTrain feedForwardSpikes() {
    IntStream.Builder steps = IntStream.builder();
    IntStream.Builder neurons = IntStream.builder();
    SpikeList fired = new SpikeList(feedForward());
    for (int step = time().silentSteps() + 1; feedForward() > 0 && step <= time().steps(); step++) {
      fired.clear();
      inputs.feedForwardSpikes(step, fired);
      for (int i = 0; i < fired.size(); i++) {
        steps.add(step);
        neurons.add(fired.neuron(i) - neurons());
      }
    }
    return new FeedForwardTrain(steps.build().toArray(), neurons.build().toArray());
  }

  /**
   * Spikes of the feed-forward neurons in one trial, in order of time.
   *
   * @param steps step of each spike, from 1
   * @param neurons its neuron, counted from 0 among the feed-forward neurons
   */
  record FeedForwardTrain(int[] steps, int[] neurons) {}
}
