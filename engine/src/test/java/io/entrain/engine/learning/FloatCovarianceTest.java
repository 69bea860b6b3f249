package io.entrain.engine.learning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.config.Precision;
import io.entrain.engine.linalg.RealArray;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;
import org.ejml.data.DMatrixRMaj;
import org.ejml.dense.row.CommonOps_DDRM;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the covariances with matrices that are updated at once. */
class FloatCovarianceTest {
  /** Neurons with 1, 2, .. 40 inputs, so that all batches have padded inputs. */
  private static final int NEURONS = 40;

  private final LaneLayout layout = layout();
  private final FloatCovariance covariance = new FloatCovariance(layout, new FloatScalarPackedKernel());
  private final DMatrixRMaj[] expected = new DMatrixRMaj[NEURONS];
  private final Random random = new Random(5);

  private static LaneLayout layout() {
    return layout(IntStream.rangeClosed(0, NEURONS).map(neuron -> neuron * (neuron + 1) / 2).toArray());
  }

  private static LaneLayout layout(int[] offsets) {
    int synapses = offsets[offsets.length - 1];
    NeuronRange range = new NeuronRange(0, offsets.length - 1);
    return new LaneLayout(new SynapseTable(range, offsets, new int[synapses], RealArray.allocate(Precision.FLOAT32, synapses)), range);
  }

  @BeforeEach
  void beginWithMultiplesOfTheIdentity() {
    for (int neuron = 0; neuron < NEURONS; neuron++) {
      expected[neuron] = CommonOps_DDRM.identity(layout.inDegree(neuron));
      CommonOps_DDRM.scale(1 + 0.1 * neuron, expected[neuron]);
      covariance.set(neuron, new RealArray.Float32(lowerTriangle(expected[neuron])), 0, (neuron + 1) * (neuron + 2) / 2);
    }
  }

  @Test
  void shouldKeepTheTrianglesApartIfTheyNeedSeveralArrays() {
    int inputs = 512;
    int length = inputs * (inputs + 1) / 2;
    int neurons = 66; // 42 MB
    FloatCovariance large =
        new FloatCovariance(layout(IntStream.rangeClosed(0, neurons).map(neuron -> neuron * inputs).toArray()), FloatPackedKernel.create());
    float[] triangle = new float[length];
    for (int neuron = 0; neuron < neurons; neuron += LaneLayout.LANES) {
      Arrays.fill(triangle, neuron + 1);
      large.set(neuron, new RealArray.Float32(triangle), 0, length);
    }

    for (int neuron = 0; neuron < neurons; neuron += LaneLayout.LANES) {
      large.copy(neuron, new RealArray.Float32(triangle), 0);
      assertThat(new float[] {triangle[0], triangle[length - 1]}).containsOnly(neuron + 1);
    }
  }

  private static float[] lowerTriangle(DMatrixRMaj matrix) {
    int n = matrix.getNumRows();
    float[] triangle = new float[n * (n + 1) / 2];
    int at = 0;
    for (int row = 0; row < n; row++) {
      for (int column = 0; column <= row; column++) {
        triangle[at++] = (float) matrix.get(row, column);
      }
    }
    return triangle;
  }

  /** Draws the traces of the inputs of a batch. Those of padded inputs are zero. */
  private float[] drawTraces(int batch) {
    float[] r = new float[FloatPackedKernel.vectorLength(layout.maxInputs())];
    for (int lane = 0; lane < LaneLayout.LANES; lane++) {
      int inputs = layout.members(batch, lane) == 0 ? 0 : layout.inDegree(layout.neuron(batch, lane, 0));
      for (int input = 0; input < inputs; input++) {
        r[at(input, lane)] = random.nextFloat();
      }
    }
    return r;
  }

  private static int at(int input, int lane) {
    return FloatPackedKernel.BEGIN + input * LaneLayout.LANES + lane;
  }

  /** Updates all batches once, and returns the greatest deviation of k = P r from that of the matrices. */
  private double updateAll() {
    double deviation = 0;
    for (int batch = 0; batch < layout.batches(); batch++) {
      float[] r = drawTraces(batch);
      float[] k = new float[r.length];
      covariance.update(batch, r, k);
      for (int lane = 0; lane < LaneLayout.LANES; lane++) {
        if (layout.members(batch, lane) > 0) {
          int neuron = layout.neuron(batch, lane, 0);
          DMatrixRMaj product = updateMatrix(neuron, r, lane);
          for (int input = 0; input < layout.inDegree(neuron); input++) {
            deviation = Math.max(deviation, Math.abs(k[at(input, lane)] - product.get(input)));
          }
        }
      }
    }
    return deviation;
  }

  /** {@code k = P r; P = P - k k' / (1 + r'k)}; returns k. */
  private DMatrixRMaj updateMatrix(int neuron, float[] r, int lane) {
    int n = layout.inDegree(neuron);
    DMatrixRMaj traces = new DMatrixRMaj(n, 1);
    for (int input = 0; input < n; input++) {
      traces.set(input, r[at(input, lane)]);
    }
    DMatrixRMaj k = new DMatrixRMaj(n, 1);
    CommonOps_DDRM.mult(expected[neuron], traces, k);
    CommonOps_DDRM.multAddTransB(-1 / (1 + CommonOps_DDRM.dot(traces, k)), k, k, expected[neuron]);
    return k;
  }

  private static float[] copy(LearnedRows store, LaneLayout layout, int neuron) {
    int n = layout.inDegree(neuron);
    float[] triangle = new float[n * (n + 1) / 2];
    store.copy(neuron, new RealArray.Float32(triangle), 0);
    return triangle;
  }

  private float[][] copies(LearnedRows store) {
    return IntStream.range(0, NEURONS).mapToObj(neuron -> copy(store, layout, neuron)).toArray(float[][]::new);
  }

  @Test
  void shouldIncludePendingUpdatesInProducts() {
    for (int update = 1; update <= 3 * FloatPackedKernel.PENDING_STEPS; update++) {
      assertThat(updateAll()).as("update %d", update).isLessThan(1e-4);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 4, 5, 9})
  void shouldApplyEachPendingUpdateOnce(int updates) {
    IntStream.range(0, updates).forEach(_ -> updateAll());
    covariance.flush();
    covariance.flush();
    for (int neuron = 0; neuron < NEURONS; neuron++) {
      assertThat(copy(covariance, layout, neuron)).containsExactly(lowerTriangle(expected[neuron]), within(1e-4f));
    }
  }

  @Test
  void shouldGiveTheSameBitsAfterItsValuesAreRestored() {
    updateAll();
    covariance.flush();
    FloatCovariance restored = new FloatCovariance(layout, new FloatScalarPackedKernel());
    for (int neuron = 0; neuron < NEURONS; neuron++) {
      restored.set(neuron, new RealArray.Float32(copy(covariance, layout, neuron)), 0, covariance.length(neuron));
    }
    for (int batch = 0; batch < layout.batches(); batch++) {
      float[] r = drawTraces(batch);
      float[][] k = new float[2][r.length];
      covariance.update(batch, r, k[0]);
      restored.update(batch, r, k[1]);
      assertThat(k[1]).isEqualTo(k[0]);
    }
    covariance.flush();
    restored.flush();
    assertThat(copies(restored)).isDeepEqualTo(copies(covariance));
  }

  @Test
  void shouldCopyTheRowsOfSeveralNeuronsOneAfterTheOther() {
    updateAll();
    covariance.flush();
    int[] neurons = {0, 1, 14, 15, 16, 39};
    float[] all = new float[Arrays.stream(neurons).map(covariance::length).sum()];
    covariance.copyAll(neurons, new RealArray.Float32(all));
    int at = 0;
    for (int neuron : neurons) {
      assertThat(Arrays.copyOfRange(all, at, at + covariance.length(neuron))).isEqualTo(copy(covariance, layout, neuron));
      at += covariance.length(neuron);
    }
  }

  /** The first batch has a neuron that is left out, three are whole, and the last one is padded for a neuron with a fourth input. */
  @Test
  void shouldGiveOneRowToTheChosenNeuronsOnly() {
    LaneLayout alike = layout(IntStream.rangeClosed(0, 80).map(neuron -> 3 * neuron + neuron / 80).toArray());
    FloatCovariance store = new FloatCovariance(alike, new FloatScalarPackedKernel());
    float[] row = {1, 2, 3, 4, 5, 6};
    store.setAll(IntStream.range(1, 79).toArray(), new RealArray.Float32(row));
    for (int neuron = 0; neuron < 80; neuron++) {
      assertThat(copy(store, alike, neuron)).as("neuron %d", neuron).isEqualTo(neuron % 79 == 0 ? new float[store.length(neuron)] : row);
    }
  }

  @Test
  void shouldKeepACopyUnchanged() {
    updateAll();
    covariance.flush();
    LearnedRows copy = covariance.allocateCopy();
    covariance.copyTo(copy);
    float[][] before = copies(covariance);
    updateAll();
    covariance.flush();
    assertThat(copies(copy)).isDeepEqualTo(before);
    assertThat(Arrays.deepEquals(copies(covariance), before)).isFalse();
  }
}
