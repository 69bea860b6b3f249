package io.entrain.fit.pulses;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.Precision;
import io.entrain.config.TimeConfig;
import io.entrain.experiment.Experiment;
import io.entrain.experiment.HiddenNeurons;
import io.entrain.experiment.TaskTables;
import io.entrain.fit.RidgeRegression;
import io.entrain.input.RicciardiTransfer;
import io.entrain.linalg.RealArray;
import io.entrain.linalg.Vectors;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;
import io.entrain.network.SynapseTable;
import io.entrain.parallel.Parallel;
import io.entrain.recording.Stimulation;
import io.entrain.simulation.NetworkModel;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Completes a network with pulses: gives its hidden neurons their targets, and all neurons their synapses and initial weights.
 *
 * <p>If all neurons followed their targets, the mean of each spike trace would be known. A ridge regression of the targets on these means
 * gives weights with which the recorded activity is a solution of the dynamics; training then makes it a stable one. The weights among
 * hidden neurons are shrunk towards a strong uniform inhibition, which the tonic input cancels, and which keeps their total rate in place.
 */
public final class PulseStart {
  /** The current of the uniform inhibition at the mean rate of the hidden neurons, in units of the threshold. */
  private static final double INHIBITION = 12;
  /** The ridge penalty, as a multiple of the variance that Poisson spikes would give a trace. */
  private static final double RIDGE = 4;
  /** The ridge penalty on the weights from the inputs, 1/ms^2. */
  private static final double INPUT_RIDGE = 1e-6;
  /** Added to mean rates, so that nearly silent neurons get no large weights, 1/ms. */
  private static final double MIN_RATE = 0.001;
  /** The time of the regression grows with the cube of the number of rows, so it skips some of a long recording. */
  private static final int MAX_SAMPLES = 2000;
  private static final int SUBSTEPS = 4;
  /** The rate of a neuron follows its current this much later. */
  private static final double RESPONSE_DELAY_MS = 2;

  private final Experiment draft;
  private final int firstHidden;
  private final int rows;
  private final double tauMs;
  private final double[] external;
  private final List<double[]> hiddenCurrents;
  /** The presynaptic neurons of every neuron: the inputs, of which the last is tonic, some or all recorded neurons, and the hidden ones. */
  private final int[] sources;
  /** The rows of the regression, as {@code task * rows + row}. */
  private final int[] samples;
  /** For each set of tasks in which a neuron is stimulated, the regression without the rows in which its synapses have no effect. */
  private final Map<List<Stimulation>, Solver> solvers = new HashMap<>();

  /** A regression, and what it leaves of the uniform inhibition. */
  private record Solver(UnaryOperator<double[]> regression, double[] inhibition) {}

  /**
   * Prepares the start of all networks that differ from the draft in the targets of their recorded neurons only.
   *
   * @param draft a network whose hidden neurons have neither targets nor synapses
   * @param targetHz the rates to be learned in each task, {@code [row * neurons + neuron]}
   */
  public PulseStart(Experiment draft, List<float[]> targetHz, AttributeTable neurons, RicciardiTransfer[] transfers) {
    this.draft = draft;
    NetworkModel model = draft.model();
    firstHidden = HiddenNeurons.first(draft.config());
    rows = model.time().targetRows();
    tauMs = model.constants().synapses().tauPlasMs()[0];
    external = model.constants().synapses().externalInput();
    hiddenCurrents = new HiddenTargets(draft).currents(targetHz, neurons, transfers);
    List<TaskTables> tasks = draft.tasks();
    int[] learned =
        IntStream.range(0, tasks.size()).filter(task -> tasks.get(task).stimulation().map(Stimulation::learned).orElse(true)).toArray();
    int[] recurrent =
        IntStream.concat(strongest(Arrays.stream(learned).mapToObj(targetHz::get).toList()), IntStream.range(firstHidden, model.neurons()))
            .toArray();
    sources = IntStream.concat(IntStream.range(model.neurons(), model.neurons() + model.feedForward()), Arrays.stream(recurrent)).toArray();
    int all = tasks.size() * rows;
    int[] distinct = Arrays.stream(learned).flatMap(task -> {
      int first = tasks.get(task).stimulation().map(each -> each.firstRow(model.time().learnEveryMs(), rows)).orElse(0);
      return IntStream.range(task * rows + first, (task + 1) * rows);
    }).toArray();
    int stride = Math.ceilDiv(distinct.length, MAX_SAMPLES);
    samples = Arrays.stream(distinct).filter(i -> i % rows % stride == 0).toArray();
    List<double[]> ofInputs = tasks.stream().flatMap(task -> draft.expectedInputTraces(task).stream()).toList();
    List<double[]> ofNeurons = Parallel.map(recurrent.length, i -> meanTrace(recurrent[i], transfers[recurrent[i]], all));
    double[][] traces = Arrays.stream(samples)
        .mapToObj(i -> DoubleStream.concat(Arrays.stream(ofInputs.get(i)), ofNeurons.stream().mapToDouble(trace -> trace[i])).toArray())
        .toArray(double[][]::new);
    double[] means = new double[sources.length];
    Arrays.stream(traces).forEach(row -> Vectors.addScaled(means, row, 1.0 / traces.length));
    double[] penalties = new double[sources.length];
    Arrays.setAll(penalties, i -> samples.length * (i < model.feedForward() ? INPUT_RIDGE : RIDGE * (means[i] + MIN_RATE) / (2 * tauMs)));
    RidgeRegression regression = new RidgeRegression(traces, penalties);
    IntStream.range(0, model.neurons()).mapToObj(this::stimulationsOf).distinct().forEach(own -> {
      UnaryOperator<double[]> ofOtherRows = regression.without(samplesDuring(own));
      solvers.put(own, new Solver(ofOtherRows, inhibition(traces, means, ofOtherRows)));
    });
  }

  private List<Stimulation> stimulationsOf(int neuron) {
    return draft.stimulations().stream().filter(each -> each.learned() && each.stimulates(neuron)).toList();
  }

  private int[] samplesDuring(List<Stimulation> stimulations) {
    double rowMs = draft.config().time().learnEveryMs();
    return IntStream.range(0, samples.length)
        .filter(
            i -> Stimulation.in(stimulations, samples[i] / rows).filter(each -> samples[i] % rows < each.endRow(rowMs, rows)).isPresent())
        .toArray();
  }

  /** The {@code Lexc} recorded neurons whose responses stand out most from the noise of their spikes, in ascending order. */
  private IntStream strongest(List<float[]> ratesHz) {
    int neurons = draft.model().neurons();
    List<Double> strengths = Parallel.map(firstHidden, neuron -> {
      double[] hz =
          IntStream.range(0, ratesHz.size() * rows).mapToDouble(i -> ratesHz.get(i / rows)[i % rows * neurons + neuron]).toArray();
      return Vectors.variance(hz) / (Vectors.mean(hz) + 1000 * MIN_RATE);
    });
    return IntStream.range(0, firstHidden).boxed().sorted(Comparator.comparing(strengths::get).reversed())
        .limit(draft.config().generators().plasticWiring().integer("Lexc")).mapToInt(Integer::intValue).sorted();
  }

  /** The mean spike trace at the end of each row, 1/ms. The current rises from 0 before the first row, and is linear between rows. */
  private double[] meanTrace(int neuron, RicciardiTransfer transfer, int length) {
    TimeConfig time = draft.config().time();
    double[] traces = new double[length];
    for (int i = 0; i < length; i++) {
      boolean first = i % rows == 0;
      double from = external[neuron] + target(draft, neuron, first ? i : i - 1);
      double before = first ? filter(0, external[neuron], from, time.stimOffMs(), transfer) : traces[i - 1];
      traces[i] = filter(before, from, external[neuron] + target(draft, neuron, i), time.learnEveryMs(), transfer);
    }
    return traces;
  }

  private double filter(double initial, double fromCurrent, double toCurrent, double durationMs, RicciardiTransfer transfer) {
    double kept = StrictMath.exp(-durationMs / SUBSTEPS / tauMs);
    double trace = initial;
    for (int step = 0; step < SUBSTEPS; step++) {
      trace = kept * trace + (1 - kept)
          * transfer.rate(fromCurrent + (toCurrent - fromCurrent) * ((step + 0.5) / SUBSTEPS - RESPONSE_DELAY_MS / durationMs)) / 1000;
    }
    return trace;
  }

  private double[] inhibition(double[][] traces, double[] means, UnaryOperator<double[]> regression) {
    int tonic = draft.model().feedForward() - 1;
    int first = sources.length - hiddenCurrents.size();
    double[] prior = new double[sources.length];
    Arrays.fill(prior, first, prior.length, -INHIBITION / Arrays.stream(means, first, means.length).sum());
    prior[tonic] = INHIBITION / means[tonic];
    Vectors.addScaled(prior, regression.apply(Arrays.stream(traces).mapToDouble(row -> Vectors.dot(row, prior)).toArray()), -1);
    return prior;
  }

  /** {@code index}: {@code task * rows + row}. */
  private double target(Experiment network, int neuron, int index) {
    return neuron < firstHidden
        ? network.tasks().get(index / rows).targets().get(index % rows, neuron)
        : hiddenCurrents.get(neuron - firstHidden)[index] - external[neuron];
  }

  /** Completes the draft, or a network with corrected targets. */
  public Experiment addTo(Experiment network) {
    int neurons = network.model().neurons();
    NeuronRange all = new NeuronRange(0, neurons);
    Precision precision = network.config().numerics().state();
    int[] offsets = IntStream.rangeClosed(0, neurons).map(neuron -> Math.multiplyExact(neuron, sources.length)).toArray();
    SynapseTable plastic = new SynapseTable(all, offsets, new int[offsets[neurons]], RealArray.allocate(precision, offsets[neurons]));
    Parallel.forEach(neurons, neuron -> {
      Solver solver = Objects.requireNonNull(solvers.get(stimulationsOf(neuron)));
      double[] weights = solver.regression.apply(Arrays.stream(samples).mapToDouble(i -> target(network, neuron, i)).toArray());
      System.arraycopy(sources, 0, plastic.partners(), offsets[neuron], sources.length);
      for (int i = 0; i < weights.length; i++) {
        plastic.weights().set(offsets[neuron] + i, weights[i] + (neuron < firstHidden ? 0 : solver.inhibition[i]));
      }
    });
    List<TaskTables> tasks = Parallel.map(network.tasks().size(), task -> {
      RealArray[] targets = IntStream.range(task * rows, (task + 1) * rows)
          .mapToObj(
              i -> RealArray
                  .copyOf(precision, IntStream.range(0, neurons).mapToDouble(neuron -> target(network, neuron, i)).toArray(), neurons))
          .toArray(RealArray[]::new);
      return network.tasks().get(task).withTargets(new NeuronTable(all, targets));
    });
    return new Experiment(network.config(), network.model(), tasks).withPlasticSynapses(plastic);
  }
}
