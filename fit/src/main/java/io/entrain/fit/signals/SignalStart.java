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
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Completes a network that gets signals: gives its tasks their single trials, and all neurons synapses from the input neurons and the
 * hidden ones. The weights are a regression of the targets on the spike traces that would occur if all neurons followed them.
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

  /** What the regression gets of a trial, and the targets that training gets. */
  private record Learned(SignalRegression.Samples samples, NeuronTable targets) {}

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
    List<SignalTrial> chosen = IntStream.range(0, tasks).boxed().flatMap(task -> choose(all, task, perTask)).toList();
    List<Learned> learned = Parallel.map(chosen.size(), i -> learned(chosen.get(i), i, stride));
    SignalRegression regression = new SignalRegression(learned.stream().map(Learned::samples).toList());
    boolean filtered = inputs.code().hasFilters();
    List<double[]> weights = filtered ? regression.forRates(curves, draft::externalInput) : regression.forCurrents();
    // Training lowers the squared error of the currents, and would undo a regression for the rates unless its currents are the targets.
    List<NeuronTable> ofTrials =
        filtered ? Parallel.map(chosen, trial -> currents(trial, weights)) : learned.stream().map(Learned::targets).toList();
    List<TaskTables> tables = IntStream.range(0, tasks).mapToObj(task -> {
      int[] own = Indices.where(chosen.size(), i -> chosen.get(i).task() == task);
      return means(task, Arrays.stream(own).mapToObj(chosen::get).toList(), Arrays.stream(own).mapToObj(ofTrials::get).toList());
    }).toList();
    return new Experiment(config, network.model(), tables).withPlasticSynapses(synapses(weights));
  }

  private static Stream<SignalTrial> choose(List<SignalTrial> all, int task, int count) {
    List<SignalTrial> ofTask = all.stream().filter(trial -> trial.task() == task).toList();
    if (ofTask.isEmpty()) {
      throw new ConfigException("condition " + (task + 1) + " has no training trial, so its signals are not known");
    }
    return Arrays.stream(Vectors.evenlySpaced(ofTask.size(), count)).mapToObj(ofTask::get);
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

  /** The row of the inputs at whose end a row of the targets lies. */
  private int inputRow(int targetRow) {
    return Math.clamp(Math.round((targetRow + 1) * time.learnEveryMs() / rowMs) - 1, 0, time.feedForwardRows() - 1);
  }

  private Learned learned(SignalTrial trial, int number, int stride) {
    double[][] wanted = targets.of(trial);
    int[] sampled = Indices.where(wanted.length, row -> (row + number) % Math.min(stride, wanted.length) == 0);
    double[][] traces = traces(trial, wanted, sampled);
    int feedForward = config.population().feedForward();
    double[] noise = new double[sources.length];
    for (double[] trace : traces) {
      for (int source = 0; source < trace.length; source++) {
        double spikes = source < feedForward ? REGULAR_NOISE * Math.min(trace[source], 1 / tauMs) : IRREGULAR_NOISE * trace[source];
        noise[source] += spikes / tauMs;
      }
    }
    List<double[]> tiles = IntStream.range(0, Math.ceilDiv(neurons, TILE)).mapToObj(tile -> Vectors.of(sampled.length * TILE, i -> {
      int neuron = tile * TILE + i % TILE;
      return neuron < neurons ? wanted[sampled[i / TILE]][neuron] - draft.externalInput(neuron) : 0;
    })).toList();
    return new Learned(
        new SignalRegression.Samples(sparse(traces).transposed(), tiles, noise),
        table((row, neuron) -> wanted[inputRow(row)][neuron] - draft.externalInput(neuron)));
  }

  /** The currents that some weights give in a trial. */
  private NeuronTable currents(SignalTrial trial, List<double[]> weights) {
    Predictors traces = sparse(traces(trial, targets.of(trial), IntStream.range(0, time.targetRows()).map(this::inputRow).toArray()));
    List<double[]> tiles = weights.stream().map(traces::times).toList();
    return table((row, neuron) -> tiles.get(neuron / TILE)[row * TILE + neuron % TILE]);
  }

  /** The spike traces at the ends of some rows of the inputs, which must not descend, if the hidden neurons get their wanted inputs. */
  private double[][] traces(SignalTrial trial, double[][] wanted, int[] rows) {
    SparseRates usual = draft.network().tasks().get(trial.task()).feedForwardRates();
    SparseRates rates = inputs.replace(usual, inputs.ratesHz(trial.signals().values(), trial.task()));
    double[][] traces = new double[rows.length][];
    double[] trace = new double[sources.length];
    double[] ratesPerMs = new double[sources.length];
    for (int row = 0, next = 0; next < rows.length; row++) {
      Arrays.fill(ratesPerMs, 0);
      rates.rows()[row].addTo(ratesPerMs, 1e-3);
      for (int neuron = units; neuron < neurons; neuron++) {
        // The current of a hidden neuron rises from 0 during the lead-in.
        ratesPerMs[rates.neurons() + neuron - units] = curves.get(neuron).rateHz(wanted[row][neuron]) / (row == 0 ? 2000 : 1000);
      }
      double kept = StrictMath.exp(-(rowMs + (row == 0 ? time.leadInMs() : 0)) / tauMs);
      for (int source = 0; source < trace.length; source++) {
        trace[source] = kept * trace[source] + (1 - kept) * ratesPerMs[source];
      }
      while (next < rows.length && rows[next] == row) {
        traces[next++] = trace.clone();
      }
    }
    return traces;
  }

  private static Predictors sparse(double[][] traces) {
    return Predictors
        .of(Arrays.stream(traces).map(row -> Vectors.of(row.length, i -> row[i] < NEGLIGIBLE ? 0 : row[i])).toArray(double[][]::new));
  }

  private SynapseTable synapses(List<double[]> weights) {
    SynapseTable plastic = SynapseTable.fromSources(sources, neurons, config.numerics().state());
    for (int neuron = 0; neuron < neurons; neuron++) {
      for (int source = 0; source < sources.length; source++) {
        plastic.weights().set(plastic.begin(neuron) + source, weights.get(neuron / TILE)[source * TILE + neuron % TILE]);
      }
    }
    return plastic;
  }
}
