package io.entrain.benchmark;

import io.entrain.config.BoundsConfig;
import io.entrain.config.PopulationConfig;
import io.entrain.config.WeightSign;
import io.entrain.engine.learning.FloatBoundsKernel;
import io.entrain.engine.learning.FloatCovariance;
import io.entrain.engine.learning.FloatPackedKernel;
import io.entrain.engine.learning.FloatPlasticSynapses;
import io.entrain.engine.learning.FloatRlsUpdater;
import io.entrain.engine.learning.FloatWeightBounds;
import io.entrain.engine.learning.FloatWeightKernel;
import io.entrain.engine.learning.InitialCovariance;
import io.entrain.engine.learning.InputPenalties;
import io.entrain.engine.learning.LaneLayout;
import io.entrain.engine.learning.Sharing;
import io.entrain.engine.learning.WeightStep;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.synapse.FloatSynapticCurrents;
import io.entrain.engine.synapse.SynapseConstants;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.Locale;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Prints how much longer an update of the weights takes if they keep their sign. Updates with free and with signed weights take turns, and
 * only the processor time of the thread counts, so that other processes change the result little.
 */
public final class BoundedWeights {
  private static final int NEURONS = 1920;
  private static final int WARM_UP = 400;

  /** Updates after which each weight has been compared with its bounds, by default. */
  private static final int PARTS = 16;

  private static final int PAIRS = 101;
  private static final NeuronRange RANGE = new NeuronRange(0, NEURONS);
  private static final PopulationConfig POPULATION = new PopulationConfig(NEURONS, NEURONS / 2, 0);
  private static final InputPenalties PENALTIES = new InputPenalties(0, 1, 0.05, 0.01);

  private final Random random = new Random(1);
  private final int inputs;
  private final SynapseTable synapses;

  /** Neurons in groups of this size share their inputs, half of which are excitatory. */
  private BoundedWeights(int inputs, int group) {
    this.inputs = inputs;
    int[] partners = new int[NEURONS * inputs];
    float[] weights = new float[partners.length];
    for (int neuron = 0; neuron < NEURONS; neuron++) {
      if (neuron % group == 0) {
        int[] drawn =
            IntStream.concat(
                random.ints(0, NEURONS / 2).distinct().limit(inputs / 2).sorted(),
                random.ints(NEURONS / 2, NEURONS).distinct().limit(inputs / 2).sorted())
                .toArray();
        System.arraycopy(drawn, 0, partners, neuron * inputs, inputs);
      } else {
        System.arraycopy(partners, (neuron - 1) * inputs, partners, neuron * inputs, inputs);
      }
      for (int input = 0; input < inputs; input++) {
        weights[neuron * inputs + input] = input < inputs / 2 ? 1 : -1;
      }
    }
    int[] offsets = IntStream.rangeClosed(0, NEURONS).map(neuron -> neuron * inputs).toArray();
    synapses = new SynapseTable(RANGE, offsets, partners, new RealArray.Float32(weights));
  }

  /** A network that learns random targets from random traces, the same for all learners. */
  private final class Learner {
    private final FloatWeightBounds bounds;
    private final boolean signed;
    private final FloatRlsUpdater rls;
    private final FloatSynapticCurrents currents;
    private final Random traces = new Random(2);
    private final float[] r = new float[NEURONS + 1];
    private final float[] target = new float[NEURONS];
    private int update;

    Learner(boolean signed) {
      this.signed = signed;
      LaneLayout layout = new LaneLayout(synapses, RANGE, Sharing.ofStored(PENALTIES));
      FloatPlasticSynapses plastic = new FloatPlasticSynapses(synapses, layout, NEURONS);
      FloatCovariance covariance = new FloatCovariance(layout, FloatPackedKernel.create());
      double[] triangle = new double[inputs * (inputs + 1) / 2];
      new InitialCovariance(PENALTIES).fill(IntStream.range(0, inputs).mapToDouble(i -> i < inputs / 2 ? 1 : -1).toArray(), triangle);
      RealArray initial = RealArray.copyOf(covariance.precision(), triangle, triangle.length);
      IntStream.range(0, NEURONS).filter(neuron -> layout.firstMember(neuron) == neuron)
          .forEach(neuron -> covariance.set(neuron, initial, 0, triangle.length));
      BoundsConfig dale = new BoundsConfig(WeightSign.DALE, Double.POSITIVE_INFINITY, PARTS);
      bounds = new FloatWeightBounds(plastic, dale, POPULATION, FloatBoundsKernel.create());
      rls = new FloatRlsUpdater(plastic, covariance, FloatWeightKernel.create(), WeightStep.LEAST_SQUARES, signed ? bounds : null);
      double[] ones = new double[NEURONS];
      Arrays.fill(ones, 1);
      currents = new FloatSynapticCurrents(new SynapseConstants(0.1, 1, 3, 3, ones, new double[NEURONS]), RANGE, false);
    }

    /** Learns from new traces and targets, and returns the processor time of the update, ns. */
    long update() {
      for (int neuron = 0; neuron < NEURONS; neuron++) {
        r[neuron] = 0.01f * traces.nextFloat();
        target[neuron] = traces.nextFloat() - 0.5f;
      }
      long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
      if (signed) {
        bounds.begin(update++);
      }
      rls.update(update, currents, r, target, 0, null, null);
      return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - start;
    }

    /** Mean time of the updates in which each weight is compared with its bounds, and P is written, equally often; ns. */
    double period() {
      return IntStream.range(0, PARTS).mapToLong(_ -> update()).average().orElseThrow();
    }
  }

  private void measure(String name) {
    Learner free = new Learner(false);
    Learner signed = new Learner(true);
    for (int i = 0; i < WARM_UP / PARTS; i++) {
      free.period();
      signed.period();
    }
    double[] time = new double[PAIRS];
    double[] ratio = new double[PAIRS];
    for (int pair = 0; pair < PAIRS; pair++) {
      time[pair] = free.period();
      ratio[pair] = signed.period() / time[pair];
    }
    Arrays.sort(time);
    Arrays.sort(ratio);
    System.out.printf(
        Locale.ROOT, "%-28s %8.2f us a neuron, %5.2f times as long if signed (quartiles %.2f, %.2f)%n", name,
        time[PAIRS / 2] / NEURONS / 1000, ratio[PAIRS / 2], ratio[PAIRS / 4], ratio[PAIRS * 3 / 4]);
  }

  public static void main(String[] arguments) {
    new BoundedWeights(58, 1).measure("58 separate inputs");
    new BoundedWeights(128, 1).measure("128 separate inputs");
    new BoundedWeights(116, 16).measure("116 inputs, groups of 16");
    new BoundedWeights(256, 32).measure("256 inputs, groups of 32");
    new BoundedWeights(384, 48).measure("384 inputs, groups of 48");
  }
}
