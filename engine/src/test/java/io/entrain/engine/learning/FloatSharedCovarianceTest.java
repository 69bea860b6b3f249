package io.entrain.engine.learning;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.Precision;
import io.entrain.engine.linalg.RealArray;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import java.util.Random;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All bits must be those of covariances that are computed side by side, whether some or all of them are stored as squares. */
class FloatSharedCovarianceTest {
  private static final int NEURONS = 20;

  private final Random random = new Random(3);

  /** Groups with 37, 24 or other numbers of shared inputs. */
  private static LaneLayout layout(int groups) {
    return layout(neuron -> 37 - 13 * (neuron % groups) % 37);
  }

  /** A batch of short lanes, and one with two short and a long one. */
  private static LaneLayout mixedLayout() {
    return layout(neuron -> neuron < 18 ? 10 + neuron : 301);
  }

  private static LaneLayout layout(IntUnaryOperator inDegree) {
    int[] inputs = IntStream.range(0, NEURONS).map(inDegree).toArray();
    int[] offsets = new int[NEURONS + 1];
    for (int neuron = 0; neuron < NEURONS; neuron++) {
      offsets[neuron + 1] = offsets[neuron] + inputs[neuron];
    }
    int[] partners = IntStream.range(0, NEURONS).flatMap(neuron -> IntStream.range(0, inputs[neuron])).toArray();
    NeuronRange range = new NeuronRange(0, NEURONS);
    SynapseTable table = new SynapseTable(range, offsets, partners, RealArray.allocate(Precision.FLOAT32, partners.length));
    return new LaneLayout(table, range, Sharing.OF_INPUTS);
  }

  private static void begin(LaneLayout layout, FloatGainSolver solver, int neuron) {
    float[] triangle = new float[solver.length(neuron)];
    int at = 0;
    for (int row = 0; row < layout.inDegree(neuron); row++) {
      for (int column = 0; column <= row; column++) {
        triangle[at++] = row == column ? 2 : 1f / ((row - column + 1) * (row - column + 1)); // positive definite
      }
    }
    solver.set(neuron, new RealArray.Float32(triangle), 0, triangle.length);
  }

  private static float[] triangle(LearnedRows rows, int neuron) {
    RealArray.Float32 copy = (RealArray.Float32) RealArray.allocate(Precision.FLOAT32, rows.length(neuron));
    rows.copy(neuron, copy, 0);
    return copy.values();
  }

  private float[] traces(LaneLayout layout, int batch) {
    float[] r = new float[FloatPackedKernel.vectorLength(layout.maxInputs())];
    for (int lane = 0; lane < LaneLayout.LANES; lane++) {
      int inputs = layout.members(batch, lane) == 0 ? 0 : layout.inDegree(layout.neuron(batch, lane, 0));
      for (int input = 0; input < inputs; input++) {
        r[FloatPackedKernel.BEGIN + input * LaneLayout.LANES + lane] = random.nextFloat();
      }
    }
    return r;
  }

  private void updateBoth(LaneLayout layout, FloatGainSolver packed, FloatGainSolver shared) {
    for (int batch = 0; batch < layout.batches(); batch++) {
      float[] r = traces(layout, batch);
      float[] expected = new float[r.length];
      float[] k = new float[r.length];
      packed.update(batch, r, expected);
      shared.update(batch, r, k);
      assertThat(k).containsExactly(expected).doesNotContain(Float.NaN);
    }
  }

  private static FloatGainSolver fastest(LaneLayout layout) {
    return FloatMixedCovariance.fastest(layout, local -> new FloatCovarianceMatrix(layout.inDegree(local)));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldGiveTheBitsOfCovariancesThatAreComputedSideBySide(boolean mixed) {
    LaneLayout layout = mixed ? mixedLayout() : layout(2);
    FloatGainSolver packed = new FloatCovariance(layout, FloatPackedKernel.create());
    FloatGainSolver shared = fastest(layout);
    int last = layout.batches() - 1;
    for (int neuron = 0; neuron < NEURONS; neuron++) {
      begin(layout, packed, neuron);
      begin(layout, shared, neuron);
    }
    float[] expectedColumns = new float[layout.inputs(last) * FloatPackedKernel.WIDTH];
    float[] columns = new float[expectedColumns.length];
    for (int update = 1; update <= 11; update++) {
      updateBoth(layout, packed, shared);
      packed.columns(last, 8, 0, layout.inputs(last), expectedColumns);
      shared.columns(last, 8, 0, layout.inputs(last), columns);
      assertThat(columns).containsExactly(expectedColumns);
      if (update == 6) {
        packed.flush();
        shared.flush();
      }
    }
    packed.flush();
    shared.flush();
    LearnedRows copy = shared.allocateCopy();
    shared.copyTo(copy);
    for (int neuron = 0; neuron < NEURONS; neuron++) {
      assertThat(triangle(copy, neuron)).containsExactly(triangle(packed, neuron));
    }
  }

  @Test
  void shouldSuitFewGroupsOnly() {
    assertThat(fastest(layout(2))).isInstanceOf(FloatSharedCovariance.class);
    assertThat(fastest(layout(neuron -> 30 + neuron % 10))).isInstanceOf(FloatCovariance.class);
  }

  @Test
  void shouldNotPadShortLanesToALongOne() {
    LaneLayout layout = mixedLayout();

    assertThat(fastest(layout).bytes()).isLessThan(new FloatCovariance(layout, FloatPackedKernel.create()).bytes() / 7);
  }
}
