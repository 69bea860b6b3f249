package io.entrain.engine.learning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.config.BoundsConfig;
import io.entrain.config.PopulationConfig;
import io.entrain.config.WeightSign;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.synapse.DoubleSynapticCurrents;
import io.entrain.engine.synapse.SynapseConstants;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares learned weights with the solution of the bounded least-squares problem for all updates at once. */
class WeightBoundsTest {
  private static final int NEURONS = 60;
  private static final int FEED_FORWARD = 2;
  private static final PopulationConfig POPULATION = new PopulationConfig(NEURONS, NEURONS / 2, FEED_FORWARD);

  /** Two inputs from feed-forward neurons, then 11 from excitatory and 11 from inhibitory ones. */
  private static final int INPUTS = 24;

  private static final int UPDATES = 80;
  private static final double PENALTY = 0.05;
  private static final double LARGEST = 1.3;
  private static final NeuronRange RANGE = new NeuronRange(0, NEURONS);

  private final Random random = new Random(11);
  private final double[][] traces = new double[UPDATES][NEURONS + FEED_FORWARD + 1];
  private final double[][] targets = new double[UPDATES][NEURONS];

  @BeforeEach
  void draw() {
    for (int update = 0; update < UPDATES; update++) {
      for (int source = 0; source < NEURONS + FEED_FORWARD; source++) {
        traces[update][source] = Math.abs(0.05 + 0.04 * random.nextGaussian());
      }
      Arrays.setAll(targets[update], _ -> 0.3 * random.nextGaussian());
    }
  }

  /** Neurons in groups of this size have the same inputs. */
  private SynapseTable synapses(int group) {
    int[] partners = new int[NEURONS * INPUTS];
    double[] weights = new double[partners.length];
    for (int neuron = 0; neuron < NEURONS; neuron++) {
      Random list = new Random(neuron / group);
      int[] drawn =
          IntStream.concat(
              IntStream.concat(IntStream.of(NEURONS, NEURONS + 1), list.ints(0, NEURONS / 2).distinct().limit(11)),
              list.ints(NEURONS / 2, NEURONS).distinct().limit(11))
              .toArray();
      for (int input = 0; input < INPUTS; input++) {
        partners[neuron * INPUTS + input] = drawn[input];
        weights[neuron * INPUTS + input] = drawn[input] < NEURONS / 2 ? 1.2 : -1.2;
      }
    }
    int[] offsets = IntStream.rangeClosed(0, NEURONS).map(neuron -> neuron * INPUTS).toArray();
    return new SynapseTable(RANGE, offsets, partners, new RealArray.Float64(weights));
  }

  /** Learns all updates, and then gives the multipliers time to converge in updates without spikes, which change nothing else. */
  private DoublePlasticSynapses learn(SynapseTable table, BoundsConfig bounds, int silentUpdates) {
    LaneLayout layout = new LaneLayout(table, RANGE, new Sharing(true, true, FEED_FORWARD));
    DoublePlasticSynapses synapses = new DoublePlasticSynapses(table, layout, NEURONS + FEED_FORWARD);
    DoubleCovariance covariance = new DoubleCovariance(layout, DoublePackedKernel.create());
    double[] triangle = new double[PackedTriangle.size(INPUTS)];
    IntStream.range(0, INPUTS).forEach(row -> triangle[row * (row + 3) / 2] = 1 / PENALTY);
    for (int neuron = 0; neuron < NEURONS; neuron++) {
      if (layout.firstMember(neuron) == neuron) {
        covariance.set(neuron, new RealArray.Float64(triangle), 0, triangle.length);
      }
    }
    DoubleWeightBounds limits = new DoubleWeightBounds(synapses, bounds, POPULATION, DoubleBoundsKernel.create());
    DoubleRlsUpdater rls =
        new DoubleRlsUpdater(synapses, covariance, DoubleWeightKernel.create(), WeightStep.LEAST_SQUARES, limits);
    double[] ones = new double[NEURONS];
    Arrays.fill(ones, 1);
    DoubleSynapticCurrents silent = new DoubleSynapticCurrents(new SynapseConstants(0.1, 1, 3, 4, ones, new double[NEURONS]), RANGE, true);
    for (int update = 0; update < UPDATES + silentUpdates; update++) {
      limits.begin(update);
      boolean spikes = update < UPDATES;
      rls.update(update, silent, spikes ? traces[update] : new double[traces[0].length], targets[update % UPDATES], 0, null, null);
    }
    return synapses;
  }

  /**
   * Minimises {@code sum (w'r - target)^2 + penalty |w - w0|^2} within the bounds: solves the normal equations for one weight after the
   * other until none changes.
   */
  private double[] solution(SynapseTable table, BoundsConfig bounds, int neuron) {
    double[][] matrix = new double[INPUTS][INPUTS];
    double[] gradient = new double[INPUTS];
    double[] w = new double[INPUTS];
    for (int a = 0; a < INPUTS; a++) {
      w[a] = table.weights().get(table.begin(neuron) + a);
      matrix[a][a] = PENALTY;
      for (int update = 0; update < UPDATES; update++) {
        double r = traces[update][table.partners()[table.begin(neuron) + a]];
        double error = -targets[update][neuron];
        for (int b = 0; b < INPUTS; b++) {
          double other = traces[update][table.partners()[table.begin(neuron) + b]];
          matrix[a][b] += r * other;
          error += other * table.weights().get(table.begin(neuron) + b);
        }
        gradient[a] += r * error;
      }
    }
    double largest = 1;
    while (largest > 1e-15) {
      largest = 0;
      for (int a = 0; a < INPUTS; a++) {
        int source = table.partners()[table.begin(neuron) + a];
        double free = w[a] - gradient[a] / matrix[a][a];
        double limited = source < NEURONS ? bounds.limited(free, source < NEURONS / 2) : free;
        double change = limited - w[a];
        for (int b = 0; b < INPUTS; b++) {
          gradient[b] += matrix[b][a] * change;
        }
        w[a] = limited;
        largest = Math.max(largest, Math.abs(change));
      }
    }
    return w;
  }

  private static double[] weights(DoublePlasticSynapses synapses, int neuron) {
    double[] weights = new double[INPUTS];
    synapses.copy(neuron, new RealArray.Float64(weights), 0);
    return weights;
  }

  @ParameterizedTest
  @CsvSource({"1, 1, DALE", "1, 30, DALE", "1, 1, FREE", "8, 1, DALE", "8, 12, FREE"})
  void shouldAgreeWithTheSolutionForAllUpdatesAtOnce(int parts, int group, WeightSign sign) {
    SynapseTable table = synapses(group);
    BoundsConfig bounds = new BoundsConfig(sign, LARGEST, parts);
    DoublePlasticSynapses learned = learn(table, bounds, 4000 * parts);
    int atBounds = 0;
    for (int neuron = 0; neuron < NEURONS; neuron++) {
      double[] expected = solution(table, bounds, neuron);
      assertThat(weights(learned, neuron)).as("neuron %d", neuron).containsExactly(expected, within(1e-10));
      atBounds += (int) Arrays.stream(expected).filter(w -> w == 0 || Math.abs(w) == LARGEST).count();
    }
    assertThat(atBounds).isBetween(NEURONS * INPUTS / 20, NEURONS * INPUTS * 9 / 10);
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "8, 30"})
  void shouldGiveTheNetworkNoWeightOfTheWrongSign(int parts, int group) {
    SynapseTable table = synapses(group);
    DoublePlasticSynapses learned = learn(table, new BoundsConfig(WeightSign.DALE, Double.POSITIVE_INFINITY, parts), 0);
    for (int neuron = 0; neuron < NEURONS; neuron++) {
      double[] weights = weights(learned, neuron);
      assertThat(Arrays.stream(weights, FEED_FORWARD, 13)).allMatch(w -> w >= 0).anyMatch(w -> w > 0);
      assertThat(Arrays.stream(weights, 13, INPUTS)).allMatch(w -> w <= 0).anyMatch(w -> w < 0);
    }
  }
}
