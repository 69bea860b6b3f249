package io.entrain.engine.learning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.config.Precision;
import io.entrain.engine.linalg.RealArray;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.ejml.data.DMatrixRMaj;
import org.ejml.dense.row.CommonOps_DDRM;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares gains with those of the full system, which a library for linear algebra solves. */
class HistorySolverTest {
  private static final int LANES = LaneLayout.LANES;
  private static final int WINDOW = 3;
  private static final int NEURONS = 20;

  private final Random random = new Random(3);

  /** Neuron i has i + 1 inputs, some of weight zero. */
  private SynapseTable synapses(Precision precision) {
    int[] offsets = new int[NEURONS + 1];
    for (int neuron = 0; neuron < NEURONS; neuron++) {
      offsets[neuron + 1] = offsets[neuron] + neuron + 1;
    }
    double[] weights = new double[offsets[NEURONS]];
    for (int i = 0; i < weights.length; i++) {
      weights[i] = i % 7 == 0 ? 0 : random.nextGaussian();
    }
    RealArray values = RealArray.copyOf(precision, weights, weights.length);
    return new SynapseTable(new NeuronRange(0, NEURONS), offsets, new int[weights.length], values);
  }

  private static DMatrixRMaj penalties(InputPenalties penalties, SynapseTable table, int neuron) {
    int n = neuron + 1;
    DMatrixRMaj matrix = new DMatrixRMaj(n, n);
    for (int a = 0; a < n; a++) {
      matrix.set(a, a, a < penalties.feedForward() ? penalties.penlamFF() : penalties.penlambda());
      for (int b = penalties.feedForward(); a >= penalties.feedForward() && b < n; b++) {
        double signs =
            Math.signum(table.weights().get(table.begin(neuron) + a)) * Math.signum(table.weights().get(table.begin(neuron) + b));
        matrix.add(a, b, signs > 0 ? penalties.penmu() : 0);
      }
    }
    return matrix;
  }

  private double[] draw(LaneLayout layout, int batch) {
    double[] r = new double[DoublePackedKernel.vectorLength(layout.maxInputs())];
    for (int lane = 0; lane < LANES; lane++) {
      int inputs = layout.members(batch, lane) == 0 ? 0 : layout.inDegree(layout.neuron(batch, lane, 0));
      for (int input = 0; input < inputs; input++) {
        r[DoublePackedKernel.BEGIN + input * LANES + lane] = random.nextDouble();
      }
    }
    return r;
  }

  private static DMatrixRMaj lane(double[] vector, int n, int lane) {
    DMatrixRMaj column = new DMatrixRMaj(n, 1);
    for (int input = 0; input < n; input++) {
      column.set(input, vector[DoublePackedKernel.BEGIN + input * LANES + lane]);
    }
    return column;
  }

  @ParameterizedTest
  @CsvSource({"0, 0.01", "0, 0", "2, 0.5", "1, 0"})
  void shouldGiveTheGainOfTheFullSystem(int feedForward, double penmu) {
    SynapseTable table = synapses(Precision.FLOAT64);
    InputPenalties penalties = new InputPenalties(feedForward, 1.5, 0.8, penmu);
    DoublePlasticSynapses synapses = new DoublePlasticSynapses(table, new LaneLayout(table, table.rows()), NEURONS);
    LaneLayout layout = synapses.layout();
    DoubleHistorySolver solver = new DoubleHistorySolver(synapses, penalties, WINDOW, new DoubleVectorHistoryKernel());
    List<double[][]> history = new ArrayList<>();
    for (int update = 0; update < 2 * WINDOW; update++) {
      double[][] traces = new double[layout.batches()][];
      for (int batch = 0; batch < layout.batches(); batch++) {
        traces[batch] = draw(layout, batch);
        double[] k = new double[traces[batch].length];
        solver.update(batch, traces[batch], k);
        for (int lane = 0; lane < LANES && layout.members(batch, lane) > 0; lane++) {
          int neuron = layout.neuron(batch, lane, 0);
          DMatrixRMaj full = penalties(penalties, table, neuron);
          for (double[][] earlier : history) {
            DMatrixRMaj g = lane(earlier[batch], neuron + 1, lane);
            CommonOps_DDRM.multAddTransB(g, g, full);
          }
          DMatrixRMaj expected = new DMatrixRMaj(neuron + 1, 1);
          assertThat(CommonOps_DDRM.solve(full, lane(traces[batch], neuron + 1, lane), expected)).isTrue();
          assertThat(lane(k, neuron + 1, lane).data).containsExactly(expected.data, within(1e-12));
        }
      }
      history.add(traces);
      if (history.size() > WINDOW) {
        history.removeFirst();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"0, 0.01", "2, 0"})
  void shouldGiveTheSameBitsWithBothKernelsAndAfterACopyIsRestored(int feedForward, double penmu) {
    SynapseTable table = synapses(Precision.FLOAT32);
    FloatPlasticSynapses synapses = new FloatPlasticSynapses(table, new LaneLayout(table, table.rows()), NEURONS);
    InputPenalties penalties = new InputPenalties(feedForward, 1.5, 0.8, penmu);
    FloatHistorySolver vector = new FloatHistorySolver(synapses, penalties, WINDOW, new FloatVectorHistoryKernel());
    FloatHistorySolver scalar = new FloatHistorySolver(synapses, penalties, WINDOW, new FloatScalarHistoryKernel());
    float[] r = new float[FloatPackedKernel.vectorLength(synapses.layout().maxInputs())];
    for (int update = 0; update < 3 * WINDOW; update++) {
      for (int batch = 0; batch < synapses.layout().batches(); batch++) {
        double[] drawn = draw(synapses.layout(), batch);
        for (int i = 0; i < synapses.layout().inputs(batch) * LANES; i++) {
          r[FloatPackedKernel.BEGIN + i] = (float) drawn[DoublePackedKernel.BEGIN + i];
        }
        float[][] k = new float[2][r.length];
        vector.update(batch, r, k[0]);
        scalar.update(batch, r, k[1]);
        assertThat(k[1]).isEqualTo(k[0]);
      }
      scalar = restored(scalar, new FloatHistorySolver(synapses, penalties, WINDOW, new FloatScalarHistoryKernel()));
    }
  }

  private static FloatHistorySolver restored(FloatHistorySolver saved, FloatHistorySolver target) {
    for (int neuron = 0; neuron < NEURONS; neuron++) {
      RealArray row = RealArray.allocate(saved.precision(), saved.length(neuron));
      saved.copy(neuron, row, 0);
      target.set(neuron, row, 0, row.length());
    }
    return target;
  }
}
