package io.entrain.training.verify;

import io.entrain.cell.CellModel;
import io.entrain.cell.LifModel;
import io.entrain.config.CellConfig;
import io.entrain.config.EquationCellConfig;
import io.entrain.config.GlifConfig;
import io.entrain.config.LifConfig;
import io.entrain.config.NeuronValues;
import io.entrain.config.PluginCellConfig;
import io.entrain.config.PopulationConfig;
import io.entrain.config.TimeConfig;
import io.entrain.training.experiment.GlifCellFactory;
import java.util.Arrays;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Inputs of the network of a case, as read from the file: arrays in C order with N values per row. A <em>trial</em> is a training loop, a
 * test trial of one task, or the initial pass.
 *
 * @param staticSynapses one list per presynaptic neuron
 * @param plasticSynapses one list per postsynaptic neuron
 * @param stimulus X_stim, [task][row][N]; empty if there is none
 * @param targets utarg, [task][row][N]; empty in cases without learning
 */
record CaseInputs(
    Cells cells,
    SynapseLists staticSynapses,
    SynapseLists plasticSynapses,
    FeedForward feedForward,
    double[] stimulus,
    double[] targets,
    Trials trials) {

  /**
   * Constants with one value per neuron.
   *
   * @param externalInput X_bal
   * @param tauPlasMs decay time of the plastic current, ms
   * @param sig strength of the noise, unscaled
   */
  record Cells(CellModel model, double[] externalInput, double[] tauPlasMs, double[] sig) {}

  /**
   * What differs between trials.
   *
   * @param initialVoltages [trial][N]
   * @param noise standard normal numbers, [trial][step][N]; empty: no noise
   * @param tasks 0-based task of each trial
   */
  record Trials(double[] initialVoltages, double[] noise, int[] tasks) {}

  /**
   * Feed-forward neurons. Neuron c fires in a step after stim_off if its uniform number is below its probability.
   *
   * @param neurons LX; 0: the arrays are empty
   * @param weights initial weights wpX, [N][LX]
   * @param probabilities rateX, [step after stim_off][LX]
   * @param uniform uniformX, [trial][step after stim_off][LX]
   */
  record FeedForward(int neurons, double[] weights, double[] probabilities, double[] uniform) {
    static final FeedForward NONE = new FeedForward(0, new double[0], new double[0], new double[0]);

    boolean fires(int trial, int row, int neuron) {
      int index = row * neurons + neuron;
      return uniform[trial * probabilities.length + index] < probabilities[index];
    }
  }

  /** Reads {@code /input} of a simulated case. */
  static CaseInputs read(CaseFile file, CaseParameters parameters) {
    CaseFile.Kind kind = file.kind();
    int n = parameters.config().population().neurons();
    TimeConfig time = parameters.config().time();
    boolean stimulated = kind != CaseFile.Kind.INIT && time.stimulusRows() > 0;
    double[] sig = file.has("input/sig") ? file.finite("input/sig", n) : new double[n];
    Trials trials = trials(file, kind, parameters, Arrays.stream(sig).anyMatch(value -> value > 0));
    return new CaseInputs(
        new Cells(
            model(file, parameters.config().dynamics().cell(), n),
            file.finite("input/X_bal", n),
            tauPlas(file, parameters),
            sig),
        synapses(file, "input/w0", "post", n),
        synapses(file, "input/wp", "pre", n),
        feedForward(file, kind, parameters),
        stimulated ? file.finite("input/X_stim", parameters.tasks(), time.stimulusRows(), n) : new double[0],
        kind == CaseFile.Kind.TRAIN ? file.doubles("input/utarg", parameters.tasks(), time.targetRows(), n) : new double[0],
        trials);
  }

  int neurons() {
    return cells.tauPlasMs().length;
  }

  private static CellModel model(CaseFile file, CellConfig cell, int n) {
    double[] thresholds = file.finite("input/thresh", n);
    return switch (cell) {
      case LifConfig lif -> new LifModel(lif.vre(), thresholds, file.finite("input/invtau_mem", n));
      case GlifConfig glif -> {
        GlifConfig.Membrane membrane =
            new GlifConfig.Membrane(
                listed(Arrays.stream(file.finite("input/invC_mem", n)).map(inverse -> 1 / inverse)),
                listed(Arrays.stream(file.finite("input/invR_mem", n)).map(inverse -> 1 / inverse)),
                listed(Arrays.stream(file.finite("input/E_l", n))));
        yield new GlifCellFactory(new PopulationConfig(n, n), 0)
            .of(
                new GlifConfig(
                    glif.lif(),
                    listed(Arrays.stream(thresholds)),
                    membrane,
                    glif.resetRules(),
                    glif.voltageAdaptation(),
                    glif.afterSpikeCurrents()));
      }
      case EquationCellConfig _ -> throw new CaseParameters.UnsupportedException("a cell model that is written as equations");
      case PluginCellConfig plugin -> throw new CaseParameters.UnsupportedException("cell model " + plugin.plugin().plugin());
    };
  }

  private static NeuronValues listed(DoubleStream values) {
    return new NeuronValues.Listed(values.boxed().toList());
  }

  private static Trials trials(CaseFile file, CaseFile.Kind kind, CaseParameters parameters, boolean noisy) {
    int n = parameters.config().population().neurons();
    int[] axes = trialAxes(file, kind, parameters);
    int[] tasksOfLoops = kind == CaseFile.Kind.TRAIN ? tasksOfLoops(file, parameters) : new int[0];
    double[] initialVoltages = file.finite("input/v0", append(axes, n));
    return new Trials(
        initialVoltages,
        noisy ? file.finite("input/noise", append(axes, parameters.config().time().steps(), n)) : new double[0],
        kind == CaseFile.Kind.TRAIN
            ? tasksOfLoops
            : IntStream.range(0, initialVoltages.length / n).map(trial -> trial % parameters.tasks()).toArray());
  }

  private static FeedForward feedForward(CaseFile file, CaseFile.Kind kind, CaseParameters parameters) {
    int count = parameters.config().population().feedForward();
    int rows = parameters.config().time().feedForwardRows();
    if (count == 0 || kind == CaseFile.Kind.INIT) {
      return FeedForward.NONE;
    }
    return new FeedForward(
        count,
        file.finite("input/wpX", parameters.config().population().neurons(), count),
        file.finite("input/rateX", rows, count),
        file.finite("input/uniformX", append(trialAxes(file, kind, parameters), rows, count)));
  }

  private static int[] trialAxes(CaseFile file, CaseFile.Kind kind, CaseParameters parameters) {
    return switch (kind) {
      case TRAIN -> new int[] {given(file, "nloops", parameters.loops())};
      case TEST -> new int[] {given(file, "ntrials", parameters.trials()), parameters.tasks()};
      case INIT, RICCIARDI -> new int[0];
    };
  }

  private static int given(CaseFile file, String key, int count) {
    if (count == 0) {
      throw file.broken("params_json", "must have " + key);
    }
    return count;
  }

  private static int[] tasksOfLoops(CaseFile file, CaseParameters parameters) {
    int[] tasks = file.integers("input/task", parameters.loops());
    for (int loop = 0; loop < tasks.length; loop++) {
      if (tasks[loop] < 0 || tasks[loop] >= parameters.tasks()) {
        throw file.broken("input/task[" + loop + "] = " + tasks[loop], "must be in 0.." + (parameters.tasks() - 1));
      }
    }
    return tasks;
  }

  private static SynapseLists synapses(CaseFile file, String prefix, String partners, int neurons) {
    String offsetsPath = prefix + "_offsets";
    if (!file.has(offsetsPath)) {
      return SynapseLists.none(neurons);
    }
    int[] offsets = file.integers(offsetsPath, neurons + 1);
    int count = offsets[neurons];
    if (count == 0 && !file.has(prefix + "_" + partners)) {
      return SynapseLists.none(neurons);
    }
    int[] partner = file.integers(prefix + "_" + partners, count);
    double[] weights = file.finite(prefix + "_weights", count);
    return new SynapseLists(offsets, partner, weights).checked(prefix, neurons);
  }

  private static double[] tauPlas(CaseFile file, CaseParameters parameters) {
    int n = parameters.config().population().neurons();
    double[] tau = new double[n];
    if (file.has("input/tau_plas")) {
      tau = file.finite("input/tau_plas", n);
    } else if (parameters.config().dynamics().synapses().tauPlasMs() instanceof NeuronValues.Uniform(double value)) {
      Arrays.fill(tau, value);
    }
    for (int i = 0; i < n; i++) {
      if (!(tau[i] > 0)) {
        throw file.broken("input/tau_plas[" + i + "] = " + tau[i], "must be above 0");
      }
    }
    return tau;
  }

  private static int[] append(int[] axes, int... more) {
    int[] all = Arrays.copyOf(axes, axes.length + more.length);
    System.arraycopy(more, 0, all, axes.length, more.length);
    return all;
  }
}
