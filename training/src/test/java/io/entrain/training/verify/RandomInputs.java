package io.entrain.training.verify;

import io.entrain.cell.CellModel;
import io.entrain.cell.GlifModel;
import io.entrain.cell.LifModel;
import io.entrain.config.TimeConfig;
import io.entrain.config.loading.ConfigLoader;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Draws the inputs of a network with high activity: numbers of synapses that vary and may be 0, autapses, weights of zero, neurons with the
 * same plastic inputs, one of the built-in cell models, and different constants for each neuron.
 */
final class RandomInputs {
  private static final int LOOPS = 3;

  private final Random random;

  RandomInputs(long seed) {
    random = new Random(seed);
  }

  CaseInputs draw(CaseParameters parameters) {
    int n = parameters.config().population().neurons();
    int excitatory = parameters.config().population().excitatory();
    TimeConfig time = parameters.config().time();
    int k = parameters.config().dynamics().synapses().k();
    double[] tauPlasMs = random.nextBoolean() ? constants(n, 15, 30) : all(n, 20);
    return new CaseInputs(
        new CaseInputs.Cells(cells(n), constants(n, 0.9, 1.4), tauPlasMs, constants(n, 0, 0.3)),
        k > 0 ? synapses(n, 2 * k, excitatory, 0.8, false) : SynapseLists.none(n),
        synapses(n, 2 * n, excitatory, 0.5, random.nextBoolean()),
        feedForward(n, parameters.config().population().feedForward(), time.feedForwardRows()),
        constants(parameters.tasks() * time.stimulusRows() * n, -0.5, 0.5),
        constants(parameters.tasks() * time.targetRows() * n, -0.3, 0.6),
        new CaseInputs.Trials(
            constants(LOOPS * n, -1, 1.3),
            normal(LOOPS * time.steps() * n),
            IntStream.rangeClosed(1, LOOPS).map(loop -> loop % parameters.tasks()).toArray()));
  }

  /** Parameters of a small network that is trained for three loops. {@code more}: lines that replace others. */
  static CaseParameters parameters(int tasks, String more) {
    String text =
        """
        seed = 0, dt = 0.1 ms, stim_on = 5 ms, stim_off = 10 ms, train_duration = 60 ms, wid = 8 ms, u0_skip_time = 5 ms, refrac = 0.3 ms
        vre = -0.1, tau_bali = 4 ms, tau_plas = 20 ms, static_wiring.plugin = none, plastic_wiring.plugin = none
        """;
    return new CaseParameters(ConfigLoader.parse(text + more, Path.of("")).experiment(), tasks, LOOPS, 0);
  }

  private CellModel cells(int n) {
    int kind = random.nextInt(6);
    double[] thresholds = constants(n, 0.8, 1.1);
    if (kind == 0) {
      return new LifModel(-0.1, thresholds, constants(n, 0.08, 0.13));
    }
    boolean adapting = kind == 2 || kind >= 4;
    GlifModel.Membrane membrane = new GlifModel.Membrane(constants(n, 0.08, 0.13), constants(n, 0.9, 1.1), constants(n, -0.1, 0.1));
    double[] offset = adapting ? constants(n, -0.2, 0.1) : all(n, -0.1);
    double[] factor = adapting ? constants(n, 0, 0.3) : all(n, 0);
    return new GlifModel(
        thresholds,
        membrane,
        new GlifModel.Reset(offset, factor, membrane.restingPotential()),
        adapting ? Optional.of(new GlifModel.SpikeAdaptation(constants(n, 0.02, 0.1), constants(n, 0, 0.1))) : Optional.empty(),
        kind == 5 ? Optional.of(new GlifModel.VoltageAdaptation(constants(n, 0, 2e-3), constants(n, 0.1, 0.2))) : Optional.empty(),
        kind >= 3 ? Stream.generate(() -> afterSpikeCurrent(n)).limit(random.nextInt(4)).toList() : List.of());
  }

  private GlifModel.AfterSpikeCurrent afterSpikeCurrent(int n) {
    return new GlifModel.AfterSpikeCurrent(constants(n, 0.02, 0.3), constants(n, 0, 1), constants(n, -0.1, 0.1));
  }

  private CaseInputs.FeedForward feedForward(int n, int count, int rows) {
    return new CaseInputs.FeedForward(
        count, constants(n * count, -0.3, 0.6), constants(rows * count, 0, 0.03), constants(LOOPS * rows * count, 0, 1));
  }

  private double[] constants(int count, double min, double max) {
    return random.doubles(count, min, max).toArray();
  }

  private static double[] all(int count, double value) {
    double[] values = new double[count];
    Arrays.fill(values, value);
    return values;
  }

  private double[] normal(int count) {
    double[] values = new double[count];
    Arrays.setAll(values, _ -> random.nextGaussian());
    return values;
  }

  /**
   * Draws up to {@code most} synapses per row, none in every fifth row. Weights are positive if the partner is excitatory. If {@code
   * equal}, two rows of three have the partners of an earlier one.
   */
  private SynapseLists synapses(int n, int most, int excitatory, double strength, boolean equal) {
    int[] offsets = new int[n + 1];
    int[][] rows = new int[n][];
    for (int i = 0; i < n; i++) {
      int size = i % 5 == 3 ? 0 : random.nextInt(Math.min(most, 40) + 1);
      rows[i] = equal && i > 0 && random.nextInt(3) > 0 ? rows[random.nextInt(i)] : random.ints(size, 0, n).toArray();
      offsets[i + 1] = offsets[i] + rows[i].length;
    }
    int[] partners = Arrays.stream(rows).flatMapToInt(Arrays::stream).toArray();
    double[] weights = new double[partners.length];
    for (int i = 0; i < weights.length; i++) {
      double weight = strength * random.nextDouble();
      weights[i] = i % 23 == 7 ? 0 : partners[i] < excitatory ? weight : -weight;
    }
    return new SynapseLists(offsets, partners, weights);
  }
}
