package io.entrain.fit.pulses;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.Indices;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.fit.calibration.Draft;
import io.entrain.fit.calibration.RidgeRegression;
import io.entrain.fit.calibration.TargetFormula;
import io.entrain.fit.data.RateTable;
import io.entrain.input.TransferFunction;
import io.entrain.network.SynapseTable;
import io.entrain.recordings.Stimulation;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.metrics.RecordedUnits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Completes a network with pulses: gives its hidden neurons their targets, and all neurons their synapses and initial weights.
 *
 * <p>If all neurons followed their targets, the mean of each spike trace would be known. A ridge regression of the targets on these means
 * gives weights with which the recorded activity is a solution of the dynamics; training then makes it a stable one. The weights among
 * hidden neurons are shrunk towards a strong uniform inhibition, which the tonic input cancels, and which keeps their total rate in place.
 *
 * <pre>w = argmin |R w - target|^2 + sum_j lambda_j (w_j - prior_j)^2</pre>
 *
 * <p>R has the mean spike traces of the presynaptic neurons, with a row for each sample. The prior of recorded neurons is 0.
 */
public final class PulseStart {
  /** The ridge penalty on the weights from the inputs, 1/ms^2. */
  private static final double INPUT_RIDGE = 1e-6;
  /** Added to mean rates, so that nearly silent neurons get no large weights, 1/ms. */
  private static final double MIN_RATE = 0.001;
  /** The time of the regression grows with the cube of the number of rows, so it skips some of a long recording. */
  private static final int MAX_SAMPLES = 2000;
  private static final int SUBSTEPS = 4;
  /** The rate of a neuron follows its current this much later. */
  private static final double RESPONSE_DELAY_MS = 2;

  private final Draft draft;
  private final HiddenDesign design;
  private final NetworkModel model;
  private final int firstHidden;
  private final int bins;
  private final double tauMs;
  /** The total input of each hidden neuron, {@code [condition][bin]}. */
  private final List<double[][]> hiddenInputs;
  /** The presynaptic neurons of every neuron: the inputs, of which the last is tonic, some or all recorded neurons, and the hidden ones. */
  private final int[] sources;
  private final List<Sample> samples;
  /** For each set of stimulations of a neuron, the regression without the samples in which its synapses have no effect. */
  private final Map<List<Stimulation>, Solver> solvers = new HashMap<>();

  /** A row of the regression. */
  private record Sample(int condition, int bin) {}

  /** A regression, and what it leaves of the uniform inhibition. */
  private record Solver(UnaryOperator<double[]> regression, double[] inhibition) {}

  /**
   * Prepares the start of all networks that differ from the draft in the targets of their recorded neurons only.
   *
   * @param draft a network whose hidden neurons have neither targets nor synapses
   */
  public PulseStart(Draft draft, AttributeTable neurons, HiddenDesign design) {
    this.draft = draft;
    this.design = design;
    model = draft.network().model();
    firstHidden = RecordedUnits.of(draft.network().config()).count();
    bins = draft.rates().bins();
    tauMs = model.constants().synapses().tauPlasMs()[0];
    hiddenInputs = new HiddenTargets(draft, design).inputs(neurons);
    sources = sources();
    samples = samples();

    double[][] traces = designMatrix();
    double[] meanTraces = Vectors.meanRow(traces);
    RidgeRegression regression = new RidgeRegression(traces, penalties(meanTraces));
    for (int neuron = 0; neuron < model.neurons(); neuron++) {
      solvers.computeIfAbsent(stimulationsOf(neuron), stimulations -> {
        UnaryOperator<double[]> ofOtherSamples = regression.without(samplesDuring(stimulations));
        return new Solver(ofOtherSamples, inhibition(traces, meanTraces, ofOtherSamples));
      });
    }
  }

  private Optional<Stimulation> stimulationIn(int condition) {
    return draft.network().tasks().get(condition).stimulation();
  }

  private List<Integer> learnedConditions() {
    return IntStream.range(0, draft.rates().conditions())
        .filter(condition -> stimulationIn(condition).map(Stimulation::learned).orElse(true)).boxed().toList();
  }

  private int[] sources() {
    IntStream inputs = IntStream.range(model.neurons(), model.neurons() + model.feedForward());
    IntStream hidden = IntStream.range(firstHidden, model.neurons());
    return IntStream.concat(inputs, IntStream.concat(mostModulatedUnits(), hidden)).toArray();
  }

  /** The {@code Lexc} recorded neurons whose responses stand out most from the noise of their spikes, in ascending order. */
  private IntStream mostModulatedUnits() {
    RateTable learned = RateTable.concatenate(learnedConditions().stream().map(draft.rates()::condition).toList());
    List<Double> signalToNoise = Parallel.map(firstHidden, neuron -> {
      double[] ratesHz = learned.timeCourse(neuron);
      return Vectors.variance(ratesHz) / (Vectors.mean(ratesHz) + 1000 * MIN_RATE);
    });
    return IntStream.range(0, firstHidden).boxed().sorted(Comparator.comparing(signalToNoise::get).reversed())
        .limit(draft.network().config().generators().plasticWiring().integer("Lexc")).mapToInt(Integer::intValue).sorted();
  }

  /** The bins of the learned conditions. Those before a stimulation would only repeat its control condition. */
  private List<Sample> samples() {
    List<Sample> distinct = new ArrayList<>();
    for (int condition : learnedConditions()) {
      int first = stimulationIn(condition).map(stimulation -> stimulation.firstRow(draft.binMs(), bins)).orElse(0);
      for (int bin = first; bin < bins; bin++) {
        distinct.add(new Sample(condition, bin));
      }
    }
    int stride = Math.ceilDiv(distinct.size(), MAX_SAMPLES);
    distinct.removeIf(sample -> sample.bin % stride != 0);
    return distinct;
  }

  /** The matrix R, {@code [sample][source]}. */
  private double[][] designMatrix() {
    int inputs = model.feedForward();
    List<List<double[]>> inputTraces = Parallel.map(draft.network().tasks(), draft.network()::expectedInputTraces);
    List<double[][]> neuronTraces = Parallel.map(sources.length - inputs, i -> meanTrace(sources[inputs + i]));
    double[][] matrix = new double[samples.size()][];
    for (int row = 0; row < matrix.length; row++) {
      Sample sample = samples.get(row);
      matrix[row] = Arrays.copyOf(inputTraces.get(sample.condition).get(sample.bin), sources.length);
      for (int i = 0; i < neuronTraces.size(); i++) {
        matrix[row][inputs + i] = neuronTraces.get(i)[sample.condition][sample.bin];
      }
    }
    return matrix;
  }

  /** The penalties lambda. Poisson spikes give a trace with the mean r the variance r / (2 tau), by Campbell's theorem. */
  private double[] penalties(double[] meanTraces) {
    double[] penalties = new double[sources.length];
    for (int i = 0; i < penalties.length; i++) {
      double perSample = i < model.feedForward() ? INPUT_RIDGE : design.ridge() * (meanTraces[i] + MIN_RATE) / (2 * tauMs);
      penalties[i] = samples.size() * perSample;
    }
    return penalties;
  }

  private List<Stimulation> stimulationsOf(int neuron) {
    return draft.network().stimulations().stream().filter(stimulation -> stimulation.learned() && stimulation.stimulates(neuron)).toList();
  }

  private int[] samplesDuring(List<Stimulation> stimulations) {
    int[] endBins = new int[draft.rates().conditions()];
    for (Stimulation stimulation : stimulations) {
      endBins[stimulation.task()] = stimulation.endRow(draft.binMs(), bins);
    }
    return Indices.where(samples.size(), row -> samples.get(row).bin < endBins[samples.get(row).condition]);
  }

  /** The mean spike trace at the end of each bin, 1/ms. The current rises from 0 before the first bin, and is linear between bins. */
  private double[][] meanTrace(int neuron) {
    TransferFunction cell = draft.cells()[neuron];
    double external = draft.externalInput(neuron);
    double[][] traces = new double[draft.rates().conditions()][bins];
    for (int condition = 0; condition < traces.length; condition++) {
      double input = external + target(draft.network(), condition, 0, neuron);
      double trace = filter(0, external, input, model.time().stimOffMs(), cell);
      for (int bin = 0; bin < bins; bin++) {
        double nextInput = external + target(draft.network(), condition, bin, neuron);
        trace = filter(trace, input, nextInput, draft.binMs(), cell);
        traces[condition][bin] = trace;
        input = nextInput;
      }
    }
    return traces;
  }

  /** Integrates tau dr/dt = -r + rate(input) while the input changes linearly. */
  private double filter(double initialTrace, double fromInput, double toInput, double durationMs, TransferFunction cell) {
    double decay = StrictMath.exp(-durationMs / SUBSTEPS / tauMs);
    double trace = initialTrace;
    for (int step = 0; step < SUBSTEPS; step++) {
      double elapsed = (step + 0.5) / SUBSTEPS - RESPONSE_DELAY_MS / durationMs;
      double rateHz = cell.rate(fromInput + (toInput - fromInput) * elapsed);
      trace = decay * trace + (1 - decay) * rateHz / 1000;
    }
    return trace;
  }

  /** The term that the prior adds to the solution: the prior minus the regression of its own current. */
  private double[] inhibition(double[][] traces, double[] meanTraces, UnaryOperator<double[]> regression) {
    int tonic = model.feedForward() - 1;
    int first = sources.length - hiddenInputs.size();
    double totalHiddenTrace = Vectors.sum(Arrays.copyOfRange(meanTraces, first, sources.length));
    double[] prior = new double[sources.length];
    Arrays.fill(prior, first, prior.length, -design.inhibition() / totalHiddenTrace);
    prior[tonic] = design.inhibition() / meanTraces[tonic];
    double[] currentOfPrior = Vectors.dots(traces, traces.length, prior);
    Vectors.addScaled(prior, regression.apply(currentOfPrior), -1);
    return prior;
  }

  private double target(Experiment network, int condition, int bin, int neuron) {
    return neuron < firstHidden
        ? network.tasks().get(condition).targets().get(bin, neuron)
        : hiddenInputs.get(neuron - firstHidden)[condition][bin] - draft.externalInput(neuron);
  }

  /** Completes the draft, or a network with corrected targets. */
  public Experiment addTo(Experiment network) {
    SynapseTable plastic = SynapseTable.fromSources(sources, model.neurons(), network.config().numerics().state());
    Parallel.forEach(model.neurons(), neuron -> {
      Solver solver = Objects.requireNonNull(solvers.get(stimulationsOf(neuron)));
      double[] targets = Vectors.of(samples.size(), row -> target(network, samples.get(row).condition, samples.get(row).bin, neuron));
      double[] weights = solver.regression.apply(targets);
      for (int i = 0; i < weights.length; i++) {
        plastic.weights().set(plastic.begin(neuron) + i, weights[i] + (neuron < firstHidden ? 0 : solver.inhibition[i]));
      }
    });
    TargetFormula ofAllNeurons = (condition, bin, neuron) -> target(network, condition, bin, neuron);
    return ofAllNeurons.applyTo(network).withPlasticSynapses(plastic);
  }
}
