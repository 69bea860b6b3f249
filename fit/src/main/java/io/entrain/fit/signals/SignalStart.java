package io.entrain.fit.signals;

import static io.entrain.fit.glm.Predictors.TILE;

import io.entrain.attributes.Indices;
import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.TimeConfig;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.fit.calibration.Draft;
import io.entrain.fit.glm.Predictors;
import io.entrain.fit.glm.SignalModel;
import io.entrain.fit.glm.SignalTrial;
import io.entrain.input.SignalNeurons;
import io.entrain.input.SparseRates;
import io.entrain.network.NeuronTable;
import io.entrain.network.SynapseTable;
import io.entrain.training.experiment.ConstantsFactory;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.experiment.SignalCode;
import io.entrain.training.experiment.SignalInputs;
import io.entrain.training.experiment.SignalTrials;
import io.entrain.training.experiment.TaskTables;
import io.entrain.training.metrics.RecordedUnits;
import io.entrain.training.plugin.PluginLoader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Completes a network that gets signals: gives its tasks their single trials, and all neurons synapses from the input neurons and the
 * hidden ones. The weights are a ridge regression of the targets on the spike traces that would occur if all neurons followed them.
 */
public final class SignalStart {
  /** The targets have no noise, so more trials would add little. The GLM has learned from all of them. */
  static final int MAX_TRIALS = 600;

  /** The network keeps fewer trials if their targets would be more numbers than this. */
  private static final int MAX_TARGETS = 20_000_000;

  /** The regression has about so many samples. */
  private static final int SAMPLES = 24_000;

  /** The variance that regular spikes add to the trace of an input neuron, as a share of that of a single spike. */
  private static final double REGULAR_NOISE = 0.03;

  /** The same for a hidden neuron, which fires almost like a Poisson process. */
  private static final double IRREGULAR_NOISE = 0.5;

  /** A smaller trace counts as 0, which keeps the regression sparse, 1/ms. */
  private static final double NEGLIGIBLE = 1e-4;

  private final Draft draft;
  private final ExperimentConfig config;
  private final TimeConfig time;
  private final SignalInputs inputs;
  private final List<RateCurve> curves;
  private final SignalTargets targets;
  private final int units;
  private final int neurons;
  private final double tauMs;
  private final double rowMs;

  /** The presynaptic neurons of every neuron: all inputs, and then the hidden neurons. */
  private final int[] sources;

  /** The sampled spike traces of a trial, transposed; the targets at these times, by tile; and the targets that training gets. */
  private record Samples(Predictors traces, List<double[]> tiles, double[] noise, NeuronTable targets) {}

  private SignalStart(Draft draft, SignalModel model, SignalCode code) {
    this.draft = draft;
    config = draft.network().config();
    time = config.time();
    units = RecordedUnits.of(config).count();
    neurons = config.population().neurons();
    tauMs = draft.network().model().constants().synapses().tauPlasMs()[0];
    rowMs = time.feedForwardInterval() * time.dtMs();
    inputs = new SignalInputs(code, SignalNeurons.of(config).first(), time);
    curves = Parallel.map(List.of(draft.cells()), RateCurve::new);
    targets = new SignalTargets(draft, model, curves, Vectors.of(time.feedForwardRows(), row -> (row + 1) * rowMs / 1000));
    sources = IntStream.concat(IntStream.range(neurons, neurons + config.population().feedForward()), IntStream.range(units, neurons))
        .toArray();
  }

  /** Refuses parameters that cannot learn these signals. */
  public static void requireSuitable(ExperimentConfig config, SignalCode code) {
    if (SignalNeurons.of(config).count() != code.size()) {
      throw new ConfigException(
          "feedforward_rates.args.signals = %d: must be %d for the signals of this recording; let the fit choose the parameters"
              .formatted(SignalNeurons.of(config).count(), code.size()));
    }
    boolean recurrent = config.generators().plasticWiring().integer("Lexc") > 0
        || config.generators().plasticWiring().integer("Linh") != RecordedUnits.of(config).hiddenCount();
    double[] tausMs = ConstantsFactory.of(config, PluginLoader.ofAnySource()).synapses().tauPlasMs();
    if (recurrent || config.dynamics().synapses().k() > 0 || config.dynamics().learning().bounds().exist()
        || Arrays.stream(tausMs).distinct().count() > 1) {
      throw new ConfigException(
          "K, Lexc, Linh, weight_bound, plastic_wiring.sign, tau_plas: a network that learns signals has synapses only from its input "
              + "neurons and its hidden ones, without bounds and with one time constant");
    }
  }

  /** Completes a draft. {@code code}: what its input neurons get of the signals. */
  public static Experiment complete(Draft draft, SignalModel model, SignalCode code) {
    requireSuitable(draft.network().config(), code);
    return new SignalStart(draft, model, code).complete(model.trials());
  }

  private Experiment complete(List<SignalTrial> all) {
    Experiment network = draft.network();
    int tasks = network.tasks().size();
    int perTask = Math.max(1, Math.min(MAX_TRIALS, MAX_TARGETS / time.targetRows() / neurons) / tasks);
    int stride = Math.ceilDiv(Math.min(all.size(), perTask * tasks) * time.feedForwardRows(), SAMPLES);
    List<Samples> samples = new ArrayList<>();
    List<TaskTables> tables = new ArrayList<>();
    for (int task = 0; task < tasks; task++) {
      int own = task;
      List<SignalTrial> ofTask = all.stream().filter(trial -> trial.task() == own).toList();
      if (ofTask.isEmpty()) {
        throw new ConfigException("condition " + (task + 1) + " has no training trial, so its signals are not known");
      }
      List<SignalTrial> chosen = Arrays.stream(Vectors.evenlySpaced(ofTask.size(), perTask)).mapToObj(ofTask::get).toList();
      int before = samples.size();
      List<Samples> added = Parallel.map(chosen.size(), i -> samples(chosen.get(i), before + i, stride));
      samples.addAll(added);
      tables.add(means(task, chosen, added.stream().map(Samples::targets).toList()));
    }
    return new Experiment(config, network.model(), tables).withPlasticSynapses(regression(samples));
  }

  /** The task with the mean inputs and targets of its trials, and with these trials. */
  private TaskTables means(int task, List<SignalTrial> trials, List<NeuronTable> ofTrials) {
    double[][] ratesHz = new double[time.feedForwardRows()][inputs.code().size()];
    for (SignalTrial trial : trials) {
      double[][] own = inputs.ratesHz(trial.signals().values(), task);
      IntStream.range(0, own.length).forEach(row -> Vectors.addScaled(ratesHz[row], own[row], 1.0 / trials.size()));
    }
    NeuronTable meanTargets = table((row, neuron) -> Vectors.mean(ofTrials, each -> each.get(row, neuron)));
    TaskTables usual = draft.network().tasks().get(task);
    return usual.with(inputs.replace(usual.feedForwardRates(), ratesHz)).withTargets(meanTargets).with(
        new SignalTrials(
            inputs, task, draft.network().tasks().size(), trials.stream().map(trial -> trial.signals().values()).toList(), ofTrials,
            Map.of()));
  }

  private NeuronTable table(NeuronTable.Formula formula) {
    return NeuronTable.of(config.numerics().state(), time.targetRows(), neurons, formula);
  }

  private Samples samples(SignalTrial trial, int number, int stride) {
    double[][] wanted = targets.of(trial);
    SparseRates rates =
        inputs
            .replace(draft.network().tasks().get(trial.task()).feedForwardRates(), inputs.ratesHz(trial.signals().values(), trial.task()));
    int feedForward = rates.neurons();
    int[] sampled = Indices.where(wanted.length, row -> (row + number) % Math.min(stride, wanted.length) == 0);
    double[][] traces = new double[sampled.length][];
    double[] trace = new double[sources.length];
    double[] noise = new double[sources.length];
    double[] ratesPerMs = new double[sources.length];
    for (int row = 0, next = 0; next < sampled.length; row++) {
      Arrays.fill(ratesPerMs, 0);
      rates.rows()[row].addTo(ratesPerMs, 1e-3);
      for (int neuron = units; neuron < neurons; neuron++) {
        // The current of a hidden neuron rises from 0 during the lead-in.
        ratesPerMs[feedForward + neuron - units] = curves.get(neuron).rateHz(wanted[row][neuron]) / (row == 0 ? 2000 : 1000);
      }
      double kept = StrictMath.exp(-(rowMs + (row == 0 ? time.leadInMs() : 0)) / tauMs);
      for (int source = 0; source < trace.length; source++) {
        trace[source] = kept * trace[source] + (1 - kept) * ratesPerMs[source];
      }
      if (row == sampled[next]) {
        traces[next++] = Vectors.of(trace.length, source -> trace[source] < NEGLIGIBLE ? 0 : trace[source]);
        for (int source = 0; source < trace.length; source++) {
          double spikes = source < feedForward ? REGULAR_NOISE * Math.min(trace[source], 1 / tauMs) : IRREGULAR_NOISE * trace[source];
          noise[source] += spikes / tauMs;
        }
      }
    }
    List<double[]> tiles = IntStream.range(0, Math.ceilDiv(neurons, TILE)).mapToObj(tile -> Vectors.of(sampled.length * TILE, i -> {
      int neuron = tile * TILE + i % TILE;
      return neuron < neurons ? wanted[sampled[i / TILE]][neuron] - draft.externalInput(neuron) : 0;
    })).toList();
    NeuronTable own = table((row, neuron) -> {
      int nearest = (int) Math.round((row + 1) * time.learnEveryMs() / rowMs) - 1;
      return wanted[Math.clamp(nearest, 0, wanted.length - 1)][neuron] - draft.externalInput(neuron);
    });
    return new Samples(Predictors.of(traces).transposed(), tiles, noise, own);
  }

  /** The penalty on a weight is the variance that single spikes add to its trace, in all samples together. */
  private SynapseTable regression(List<Samples> samples) {
    double[] penalties = Vectors.of(sources.length, _ -> 1e-3);
    samples.forEach(trial -> Vectors.addScaled(penalties, trial.noise, 1));
    Predictors inverse = Predictors.inverse(Predictors.gram(samples.stream().map(Samples::traces).toList(), sources.length), penalties);
    SynapseTable plastic = SynapseTable.fromSources(sources, neurons, config.numerics().state());
    Parallel.forEach(Math.ceilDiv(neurons, TILE), tile -> {
      double[] correlations = new double[sources.length * TILE];
      samples.forEach(trial -> trial.traces.addProduct(trial.tiles.get(tile), correlations));
      double[] solution = inverse.times(correlations);
      for (int neuron = tile * TILE; neuron < Math.min(neurons, (tile + 1) * TILE); neuron++) {
        for (int source = 0; source < sources.length; source++) {
          plastic.weights().set(plastic.begin(neuron) + source, solution[source * TILE + neuron % TILE]);
        }
      }
    });
    return plastic;
  }
}
