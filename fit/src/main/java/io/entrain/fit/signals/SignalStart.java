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
import io.entrain.training.metrics.RecordedUnits;
import io.entrain.training.plugin.PluginLoader;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Completes a network that gets tiled inputs and signals: gives its tasks their single trials, and all neurons synapses from the input
 * neurons. A target gives a neuron the rate of the GLM, and the weights are a regression of the targets on the spike traces.
 *
 * <p>A filter gets input neurons at half its spacing, but at least 5 ms apart, and {@code tau_plas} is at most 1.5 times their spacing.
 * They begin 5 ms earlier than the filter, which makes up for the delay of the synapses. With a filter, the weights then maximise the
 * Poisson likelihood of the rates through the transfer function, and the currents that they give become the targets. Most of the squared
 * error of the currents would lie where the cells are silent.
 */
public final class SignalStart {
  /** The rate of a neuron follows its current this much later. */
  private static final double RESPONSE_DELAY_S = 0.002;

  /** The regression has about so many samples. */
  private static final int SAMPLES = 24_000;

  /** The variance that regular spikes add to the trace of an input neuron, as a share of that of a single spike. */
  private static final double REGULAR_NOISE = 0.03;

  /** A smaller trace counts as 0, which keeps the regression sparse, 1/ms. */
  private static final double NEGLIGIBLE = 1e-4;

  private final Draft draft;
  private final ExperimentConfig config;
  private final TimeConfig time;
  private final SignalInputs inputs;
  private final List<RateCurve> curves;
  private final SignalModel model;
  private final int neurons;
  private final double tauMs;
  private final double rowMs;

  /** The presynaptic neurons of every neuron, which are all input neurons. */
  private final int[] sources;

  /** What the regression gets of a trial, and the targets that training gets. */
  private record Learned(SignalRegression.Samples samples, NeuronTable targets) {}

  private SignalStart(Draft draft, SignalModel model, SignalCode code) {
    this.draft = draft;
    config = draft.network().config();
    time = config.time();
    this.model = model;
    neurons = config.population().neurons();
    tauMs = draft.network().model().constants().synapses().tauPlasMs()[0];
    rowMs = time.feedForwardInterval() * time.dtMs();
    inputs = new SignalInputs(code, SignalNeurons.of(config).first(), time);
    curves = Parallel.map(List.of(draft.cells()), RateCurve::new);
    sources = IntStream.range(neurons, neurons + config.population().feedForward()).toArray();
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
    return new SignalStart(draft, model, code).complete();
  }

  private Experiment complete() {
    StoredTrials stored = StoredTrials.choose(draft.network(), inputs, model.trials());
    List<SignalTrial> chosen = stored.trials();
    int stride = Math.ceilDiv(Math.min(model.trials().size(), stored.capacity()) * time.feedForwardRows(), SAMPLES);
    List<Learned> learned = Parallel.map(chosen.size(), i -> learned(chosen.get(i), i, stride));
    SignalRegression regression = new SignalRegression(learned.stream().map(Learned::samples).toList());
    boolean filtered = inputs.code().hasFilters();
    List<double[]> weights = filtered ? regression.forRates(curves, draft::externalInput) : regression.forCurrents();
    // Training lowers the squared error of the currents, and would undo a regression for the rates unless its currents are the targets.
    List<NeuronTable> ofTrials =
        filtered ? Parallel.map(chosen, trial -> currents(trial, weights)) : learned.stream().map(Learned::targets).toList();
    return stored.addToNetwork(ofTrials).withPlasticSynapses(synapses(weights));
  }

  /** The total inputs that give the neurons the rates of the GLM at the end of each row of the inputs, {@code [row][neuron]}. */
  private double[][] wanted(SignalTrial trial) {
    double[] timesS = Vectors.of(time.feedForwardRows(), row -> (row + 1) * rowMs / 1000 + RESPONSE_DELAY_S);
    return Arrays.stream(model.logRates(trial, trial.task(), timesS))
        .map(logRates -> Vectors.of(neurons, neuron -> curves.get(neuron).input(logRates[neuron]))).toArray(double[][]::new);
  }

  private NeuronTable table(NeuronTable.Formula formula) {
    return NeuronTable.of(config.numerics().state(), time.targetRows(), neurons, formula);
  }

  /** The row of the inputs at whose end a row of the targets lies. */
  private int inputRow(int targetRow) {
    return Math.clamp(Math.round((targetRow + 1) * time.learnEveryMs() / rowMs) - 1, 0, time.feedForwardRows() - 1);
  }

  private Learned learned(SignalTrial trial, int number, int stride) {
    double[][] wanted = wanted(trial);
    int[] sampled = Indices.where(wanted.length, row -> (row + number) % Math.min(stride, wanted.length) == 0);
    double[][] traces = traces(trial, sampled);
    double[] noise = new double[sources.length];
    for (double[] trace : traces) {
      for (int source = 0; source < trace.length; source++) {
        noise[source] += REGULAR_NOISE * Math.min(trace[source], 1 / tauMs) / tauMs;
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
    Predictors traces = sparse(traces(trial, IntStream.range(0, time.targetRows()).map(this::inputRow).toArray()));
    List<double[]> tiles = weights.stream().map(traces::times).toList();
    return table((row, neuron) -> tiles.get(neuron / TILE)[row * TILE + neuron % TILE]);
  }

  /** The spike traces at the ends of some rows of the inputs, which must not descend. */
  private double[][] traces(SignalTrial trial, int[] rows) {
    SparseRates usual = draft.network().tasks().get(trial.task()).feedForwardRates();
    SparseRates rates = inputs.replace(usual, inputs.ratesHz(trial.signals().values(), trial.task()));
    double[][] traces = new double[rows.length][];
    double[] trace = new double[sources.length];
    double[] ratesPerMs = new double[sources.length];
    for (int row = 0, next = 0; next < rows.length; row++) {
      Arrays.fill(ratesPerMs, 0);
      rates.rows()[row].addTo(ratesPerMs, 1e-3);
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
