package io.entrain.engine.learning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.entrain.config.Precision;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.synapse.FloatNeuronArrays;
import io.entrain.engine.synapse.FloatSynapticCurrents;
import io.entrain.engine.synapse.SynapseConstants;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the first update of a network, with P = 1/2 for all neurons, so that k = r/2. */
class FloatRlsUpdaterTest {
  private static final int NEURONS = 700;
  /** Begins within the network, so that neurons, columns and indices in the range differ. */
  private static final NeuronRange RANGE = new NeuronRange(32, NEURONS);
  private static final int COLUMN = 3;
  private static final int STEP = 120;

  private final Random random = new Random(7);
  /** Every seventh neuron has no inputs; the others have up to 6. */
  private final int[] offsets = new int[NEURONS + 1];
  private final SynapseTable table = drawSynapses();
  private final FloatPlasticSynapses synapses = new FloatPlasticSynapses(table, new LaneLayout(table, RANGE), NEURONS);
  private final FloatSynapticCurrents currents = drawCurrents();
  private final float[] traces = Arrays.copyOf(draw(NEURONS), NEURONS + 1);
  private final float[] target = draw(COLUMN + RANGE.size());
  private final double[] errors = new double[RANGE.size()];

  private SynapseTable drawSynapses() {
    for (int neuron = 0; neuron < NEURONS; neuron++) {
      offsets[neuron + 1] = offsets[neuron] + neuron % 7;
    }
    int count = offsets[NEURONS];
    int[] partners = random.ints(count, 0, NEURONS).toArray();
    return new SynapseTable(new NeuronRange(0, NEURONS), offsets, partners, new RealArray.Float32(draw(count)));
  }

  private float[] draw(int count) {
    float[] values = new float[count];
    for (int i = 0; i < count; i++) {
      values[i] = random.nextFloat() - 0.5f;
    }
    return values;
  }

  private FloatSynapticCurrents drawCurrents() {
    double[] ones = new double[NEURONS];
    Arrays.fill(ones, 1);
    FloatSynapticCurrents drawn = new FloatSynapticCurrents(new SynapseConstants(0.1, 1, 3, 4, ones, new double[NEURONS]), RANGE, true);
    for (float[] current : new float[][] {drawn.ue, drawn.ui, drawn.noise}) {
      System.arraycopy(draw(RANGE.size()), 0, current, FloatNeuronArrays.BEGIN, RANGE.size());
    }
    return drawn;
  }

  private FloatRlsUpdater updater(WeightStep step) {
    FloatCovariance covariance = new FloatCovariance(synapses.layout(), new FloatScalarPackedKernel());
    for (int local = 0; local < RANGE.size(); local++) {
      int n = synapses.layout().inDegree(local);
      float[] triangle = new float[n * (n + 1) / 2];
      IntStream.range(0, n).forEach(row -> triangle[row * (row + 3) / 2] = 0.5f);
      if (n > 0) {
        covariance.set(local, new RealArray.Float32(triangle), 0, triangle.length);
      }
    }
    return new FloatRlsUpdater(synapses, covariance, new FloatScalarWeightKernel(), step, null);
  }

  /** {@code w'r + (ue + ui + noise) - target}, from the initial weights. */
  private double expectedError(int local) {
    int at = FloatNeuronArrays.BEGIN + local;
    double error = (double) currents.ue[at] + currents.ui[at] + currents.noise[at] - target[COLUMN + local];
    for (int synapse = table.begin(RANGE.from() + local); synapse < table.end(RANGE.from() + local); synapse++) {
      error += table.weights().get(synapse) * traces[table.partners()[synapse]];
    }
    return error;
  }

  private double[] weights(int local) {
    RealArray weights = RealArray.allocate(Precision.FLOAT32, synapses.layout().inDegree(local));
    synapses.copy(local, weights, 0);
    return IntStream.range(0, weights.length()).mapToDouble(weights::get).toArray();
  }

  /** Weights after a correction by {@code share} times error times k. */
  private double[] expectedWeights(int local, double share) {
    int row = table.begin(RANGE.from() + local);
    return IntStream.range(row, table.end(RANGE.from() + local))
        .mapToDouble(i -> table.weights().get(i) - share * expectedError(local) * 0.5 * traces[table.partners()[i]])
        .toArray();
  }

  @Test
  void shouldReportTheErrorOfEachTrainedNeuron() {
    Arrays.fill(errors, Double.NaN);
    updater(WeightStep.ORIGINAL).update(STEP, currents, traces, target, COLUMN, null, errors);
    for (int local = 0; local < RANGE.size(); local++) {
      double expected = synapses.layout().inDegree(local) == 0 ? Double.NaN : expectedError(local);
      assertThat(errors[local]).as("neuron %d of the range", local).isCloseTo(expected, within(1e-5));
    }
  }

  @Test
  void shouldCorrectWeightsInProportionToErrorAndTrace() {
    updater(WeightStep.ORIGINAL).update(STEP, currents, traces, target, COLUMN, null, null);
    for (int local = 0; local < RANGE.size(); local++) {
      assertThat(weights(local)).as("neuron %d of the range", local).containsExactly(expectedWeights(local, 1), within(1e-5));
    }
  }

  /** With k = r/2, the least-squares step is {@code e k / (1 + r'r/2)}. */
  @Test
  void shouldMakeTheStepOfLeastSquares() {
    updater(WeightStep.LEAST_SQUARES).update(STEP, currents, traces, target, COLUMN, null, null);
    for (int local = 0; local < RANGE.size(); local++) {
      int row = RANGE.from() + local;
      double power = IntStream.range(table.begin(row), table.end(row)).mapToDouble(i -> traces[table.partners()[i]]).map(r -> r * r).sum();
      assertThat(weights(local)).as("neuron %d of the range", local)
          .containsExactly(expectedWeights(local, 1 / (1 + power / 2)), within(1e-5));
    }
  }

  /** The helper begins while the owner is in the middle of its first batch, so any working memory that they shared would be overwritten. */
  @Test
  void shouldCorrectEachWeightOnceIfAHelperTakesOver() {
    FloatRlsUpdater owner = updater(WeightStep.ORIGINAL);
    FloatRlsUpdater helper = owner.createHelper().orElseThrow();
    AtomicInteger neuronsOfOwner = new AtomicInteger();
    IntPredicate startHelper = _ -> {
      if (neuronsOfOwner.getAndIncrement() == 0) {
        helper.update(STEP, currents, traces, target, COLUMN, null, null);
      }
      return false;
    };

    owner.update(STEP, currents, traces, target, COLUMN, startHelper, null);

    assertThat(neuronsOfOwner).hasValueBetween(1, LaneLayout.LANES);
    for (int local = 0; local < RANGE.size(); local++) {
      assertThat(weights(local)).as("neuron %d of the range", local).containsExactly(expectedWeights(local, 1), within(1e-5));
    }
  }

  @Test
  void shouldKeepTheWeightsIfFrozen() {
    updater(WeightStep.NONE).update(STEP, currents, traces, target, COLUMN, null, null);
    for (int local = 0; local < RANGE.size(); local++) {
      assertThat(weights(local)).containsExactly(expectedWeights(local, 0));
    }
  }

  @Test
  void shouldStopAtAnErrorThatIsNotFinite() {
    target[COLUMN + 5] = Float.NEGATIVE_INFINITY;
    assertThatThrownBy(() -> updater(WeightStep.ORIGINAL).update(STEP, currents, traces, target, COLUMN, null, null))
        .isInstanceOf(DivergenceException.class)
        .hasMessageStartingWith("the error of neuron 38 at step 120 is Infinity");
  }
}
