package io.entrain.fit.pulses;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ExperimentConfig;
import io.entrain.experiment.Experiment;
import io.entrain.experiment.HiddenNeurons;
import io.entrain.input.EventPulses;
import io.entrain.input.RicciardiTransfer;
import io.entrain.linalg.Vectors;
import io.entrain.metrics.TestResults;
import io.entrain.parallel.Parallel;
import io.entrain.random.RandomStream;
import io.entrain.recording.Stimulation;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Makes up the target currents of hidden neurons from the rates that the recorded ones learn.
 *
 * <p>A network can only generate activity whose future follows from its present state. So each hidden neuron follows a random mixture of
 * the {@link LatentFactors} of its area at several nearby times (a delay embedding). Smooth noise is added, which tells apart the times and
 * conditions at which the recorded rates are alike, as the hints of full-FORCE do (DePasquale et al., 2018). Until a pulse has told the
 * condition, all conditions have the same targets. A stimulation changes their rates and their selectivity as it changes those of
 * their {@link StimulatedArea}.
 */
final class HiddenTargets {
  private static final double MEAN_RATE_HZ = 15;
  /** The standard deviation of a target, in units of the threshold. It is so large that a neuron is silent for most of the time. */
  private static final double AMPLITUDE = 2;
  /** The fraction of the variance of a target that is noise. With a fifth, a network loses its way in long periods of rest. */
  private static final double NOISE_FRACTION = 0.5;
  /** The standard deviation of the Gaussian kernel that smooths the noise, in synaptic time constants. */
  private static final double NOISE_WIDTH = 1.5;
  /** The times of the factors after that of a target, in synaptic time constants. Most are later, because synapses delay their effect. */
  private static final double[] LAGS = {-0.5, 0, 0.5, 1, 1.5};
  /** States are scaled to the same length, unless their squared length is below about this fraction of the mean one. */
  private static final double MIN_POWER = 0.05;
  private static final double MAX_CURRENT = 5;
  private static final int KERNEL_WIDTHS = 3;
  private static final int OFFSET_ITERATIONS = 6;

  private final Experiment draft;
  private final int rows;
  private final int conditions;
  private final double rowMs;
  private final double rowsPerTau;
  /** How much of the pulse that tells the condition has passed, {@code [condition * rows + row]}. */
  private final double[] told;
  private final RandomStream random;

  HiddenTargets(Experiment draft) {
    this.draft = draft;
    ExperimentConfig config = draft.config();
    rows = config.time().targetRows();
    conditions = draft.undisturbed().tasks().size();
    rowMs = config.time().learnEveryMs();
    rowsPerTau = draft.model().constants().synapses().tauPlasMs()[0] / rowMs;
    EventPulses pulses = new EventPulses(config, config.generators().feedForwardRates());
    told = IntStream.range(0, conditions * rows).mapToDouble(i -> pulses.toldFraction(i / rows, (i % rows + 1) * rowMs)).toArray();
    random = RandomStream.of(config.seed(), "hidden-targets");
  }

  /**
   * Returns the total input of each hidden neuron, {@code [task * rows + row]}.
   *
   * @param ratesHz those of the recorded neurons in each task, {@code [row * neurons + neuron]}
   */
  List<double[]> currents(List<float[]> ratesHz, AttributeTable neurons, RicciardiTransfer[] transfers) {
    int first = HiddenNeurons.first(draft.config());
    double[][] currents = new double[neurons.rows() - first][];
    for (int[] area : neurons.groups(TestResults.AREA).values()) {
      int[] hidden = Arrays.stream(area).filter(neuron -> neuron >= first).toArray();
      if (hidden.length > 0) {
        int[] units = Arrays.copyOf(area, area.length - hidden.length);
        double[][] states = states(LatentFactors.of(ratesHz, conditions, rows, units));
        StimulatedArea stimulated = StimulatedArea.of(ratesHz, draft.stimulations(), rows, units);
        Parallel.forEach(hidden.length, i -> currents[hidden[i] - first] = current(hidden[i], states, stimulated, transfers[hidden[i]]));
      }
    }
    return List.of(currents);
  }

  /** The states of an area. They have about the same length, so that the hidden neurons are as active at rest as in a response. */
  private double[][] states(double[][] factors) {
    double[][] embedded = IntStream.range(0, factors.length).mapToObj(i -> delayEmbedding(factors, i)).toArray(double[][]::new);
    double[][] means = new double[rows][embedded[0].length];
    IntStream.range(0, told.length).forEach(i -> Vectors.addScaled(means[i % rows], embedded[i], 1.0 / conditions));
    double[][] states = new double[embedded.length][embedded[0].length];
    for (int i = 0; i < states.length; i++) {
      double own = i < told.length ? told[i] : stimulatedFraction(i);
      Vectors.addScaled(states[i], embedded[i], own);
      Vectors.addScaled(states[i], i < told.length ? means[i % rows] : states[undisturbed(i)], 1 - own);
    }
    double minPower = MIN_POWER * Arrays.stream(states, 0, told.length).mapToDouble(state -> Vectors.dot(state, state)).sum() / told.length;
    for (double[] state : states) {
      double length = Math.sqrt(Vectors.dot(state, state) + minPower);
      Arrays.setAll(state, k -> length > 0 ? state[k] / length : 0);
    }
    return states;
  }

  private double[] delayEmbedding(double[][] factors, int index) {
    int row = index % rows;
    return Arrays.stream(LAGS)
        .flatMap(lag -> Arrays.stream(factors[index - row + Math.clamp(Math.round(row + lag * rowsPerTau), 0, rows - 1)]))
        .toArray();
  }

  /** A stimulation cannot act before it begins, and takes a synaptic time constant to spread. */
  private double stimulatedFraction(int index) {
    double fromMs = draft.tasks().get(index / rows).stimulation().orElseThrow().fromMs();
    return Math.clamp((index % rows + 1 - fromMs / rowMs) / rowsPerTau, 0, 1);
  }

  /** The index of the same row in the same condition without a stimulation. */
  private int undisturbed(int index) {
    return draft.tasks().get(index / rows).stimulation().map(each -> each.undisturbed() * rows + index % rows).orElse(index);
  }

  private double[] current(int neuron, double[][] states, StimulatedArea area, RicciardiTransfer transfer) {
    double[] loadings = random.normals(neuron, 0, states[0].length);
    double[] mixed = Arrays.stream(states).mapToDouble(state -> Vectors.dot(state, loadings)).toArray();
    double variance = Vectors.variance(Arrays.copyOf(mixed, told.length));
    double scale = variance > 0 ? Math.sqrt((1 - NOISE_FRACTION) / variance) : 0;
    double[] noise = noise(neuron, area.selectivities());
    double[] current = new double[mixed.length];
    Arrays.setAll(current, i -> AMPLITUDE * (scale * mixed[i] + Math.sqrt(NOISE_FRACTION) * noise[i]));
    double mean = Vectors.mean(Arrays.copyOf(current, told.length));
    Arrays.setAll(current, i -> current[i] - mean);
    for (int iteration = 0; iteration < OFFSET_ITERATIONS; iteration++) {
      double rateHz = Arrays.stream(current, 0, told.length).map(transfer::rate).sum() / told.length;
      double offset = transfer.meanInput(MEAN_RATE_HZ) - transfer.meanInput(rateHz);
      Arrays.setAll(current, i -> current[i] + offset);
    }
    for (Stimulation each : draft.stimulations().stream().filter(own -> own.stimulates(neuron)).toList()) {
      for (int i = each.task() * rows + each.firstRow(rowMs, rows); i < each.task() * rows + each.endRow(rowMs, rows); i++) {
        double rateHz = area.gains()[i] * transfer.rate(current[i]);
        current[i] = transfer.meanInput(Math.clamp(rateHz, RicciardiTransfer.ZERO_RATE_FLOOR_HZ, transfer.rate(MAX_CURRENT)));
      }
    }
    return current;
  }

  /** Smooth noise with a variance of 1, which becomes independent between conditions while they are told. */
  private double[] noise(int neuron, double[] selectivities) {
    double width = NOISE_WIDTH * rowsPerTau;
    int margin = (int) (KERNEL_WIDTHS * width);
    double[] kernel = IntStream.rangeClosed(-margin, margin).mapToDouble(i -> StrictMath.exp(-0.5 * i * i / (width * width))).toArray();
    double norm = Math.sqrt(Vectors.dot(kernel, kernel));
    List<double[]> white = IntStream.rangeClosed(0, conditions).mapToObj(i -> random.normals(neuron, 1 + i, rows + kernel.length)).toList();
    double[] noise = new double[selectivities.length];
    for (int i = 0; i < noise.length; i++) {
      double[] shared = white.getFirst();
      double[] own = white.get(1 + undisturbed(i) / rows);
      double known = told[undisturbed(i)] * selectivities[i];
      double untold = Math.sqrt(1 - known * known);
      for (int k = 0; k < kernel.length; k++) {
        noise[i] += kernel[k] / norm * (untold * shared[i % rows + k] + known * own[i % rows + k]);
      }
    }
    return noise;
  }
}
