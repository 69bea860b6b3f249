package io.entrain.learning;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.Precision;
import io.entrain.linalg.RealArray;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One batch, in which some lanes are not in use and one neuron has fewer inputs than the others. */
class FloatRowCovarianceTest {
  private static final int NEURONS = 13;
  private static final int LANES = LaneLayout.LANES;
  private static final int BEGIN = FloatPackedKernel.BEGIN;
  private static final float DECAY = 0.9355f;

  private final SplittableRandom random = new SplittableRandom(5);

  private static LaneLayout layout(int n) {
    int[] offsets = IntStream.rangeClosed(0, NEURONS).map(neuron -> neuron == 0 ? 0 : neuron * n - n / 2).toArray();
    NeuronRange range = new NeuronRange(0, NEURONS);
    int synapses = offsets[NEURONS];
    return new LaneLayout(new SynapseTable(range, offsets, new int[synapses], RealArray.allocate(Precision.FLOAT32, synapses)), range);
  }

  /** Sets P to 20 times the identity, less a constant. */
  private static <T extends GainState> T initialised(T solver, LaneLayout layout) {
    for (int neuron = 0; neuron < NEURONS; neuron++) {
      double[] triangle = new double[solver.length(neuron)];
      Arrays.fill(triangle, -0.125);
      IntStream.range(0, layout.inDegree(neuron)).forEach(row -> triangle[PackedTriangle.size(row) + row] += 20);
      solver.set(neuron, RealArray.copyOf(solver.precision(), triangle, triangle.length), 0, triangle.length);
    }
    return solver;
  }

  /** Lets all traces decay, and a twentieth of the inputs fire. */
  private void advance(float[] r, LaneLayout layout, float decay) {
    for (int neuron = 0; neuron < NEURONS; neuron++) {
      for (int input = 0; input < layout.inDegree(neuron); input++) {
        int at = BEGIN + layout.index(neuron, input);
        r[at] = r[at] * decay + (random.nextInt(20) == 0 ? random.nextFloat(0.01f, 0.02f) : 0);
      }
    }
  }

  private static double[] triangles(LearnedRows rows) {
    return IntStream.range(0, NEURONS).boxed().flatMapToDouble(neuron -> {
      RealArray copy = RealArray.allocate(rows.precision(), rows.length(neuron));
      rows.copy(neuron, copy, 0);
      return IntStream.range(0, copy.length()).mapToDouble(copy::get);
    }).toArray();
  }

  private static double[] widened(float[] values) {
    return IntStream.range(0, values.length).mapToDouble(i -> values[i]).toArray();
  }

  private static double distance(double[] values, double[] exact) {
    double squares = IntStream.range(0, exact.length).mapToDouble(i -> Math.pow(values[i] - exact[i], 2)).sum();
    return Math.sqrt(squares / Math.max(Double.MIN_NORMAL, Arrays.stream(exact).map(value -> value * value).sum()));
  }

  /** The second decay is not the one that the solver expects. */
  @ParameterizedTest
  @CsvSource({"21, 0.9355", "21, 0.8", "48, 0.9355"})
  void shouldAgreeWithWholeProductsInDoublePrecision(int n, float decay) {
    LaneLayout layout = layout(n);
    FloatRowCovariance rows = initialised(new FloatRowCovariance(layout, DECAY), layout);
    DoubleCovariance exact = initialised(new DoubleCovariance(layout, new DoubleScalarPackedKernel()), layout);
    float[] r = new float[FloatPackedKernel.vectorLength(n)];
    float[] k = new float[r.length];
    double[] wideR = new double[DoublePackedKernel.vectorLength(n)];
    double[] wideK = new double[wideR.length];
    for (int update = 1; update <= 70; update++) {
      advance(r, layout, decay);
      System.arraycopy(widened(r), BEGIN, wideR, DoublePackedKernel.BEGIN, n * LANES);
      rows.update(0, r, k);
      exact.update(0, wideR, wideK);
      double[] expected = Arrays.copyOfRange(wideK, DoublePackedKernel.BEGIN, wideK.length);
      assertThat(distance(Arrays.copyOfRange(widened(k), BEGIN, k.length), expected)).as("update %d", update).isLessThan(2e-6);
      if (update % 35 == 0) {
        rows.flush();
        exact.flush();
        assertThat(distance(triangles(rows), triangles(exact))).isLessThan(2e-6);
      }
    }
  }

  /** Each gain follows from the last one, so rounding errors could add up; most of all if traces decay slowly. */
  @ParameterizedTest
  @ValueSource(floats = {DECAY, 0.995f})
  void shouldStayAsAccurateAsWholeProductsInALongTraining(float decay) {
    LaneLayout layout = layout(48);
    List<FloatGainSolver> solvers =
        List.of(
            initialised(new FloatRowCovariance(layout, decay), layout),
            initialised(new FloatCovariance(layout, FloatPackedKernel.create()), layout));
    DoubleCovariance exact = initialised(new DoubleCovariance(layout, DoublePackedKernel.create()), layout);
    float[] r = new float[FloatPackedKernel.vectorLength(48)];
    float[] k = new float[r.length];
    double[] wideR = new double[DoublePackedKernel.vectorLength(48)];
    double[] wideK = new double[wideR.length];
    double[] errors = new double[2];
    for (int update = 0; update < 2000; update++) {
      advance(r, layout, decay);
      System.arraycopy(widened(r), BEGIN, wideR, DoublePackedKernel.BEGIN, 48 * LANES);
      exact.update(0, wideR, wideK);
      double[] expected = Arrays.copyOfRange(wideK, DoublePackedKernel.BEGIN, wideK.length);
      for (int i = 0; i < errors.length; i++) {
        solvers.get(i).update(0, r, k);
        errors[i] += distance(Arrays.copyOfRange(widened(k), BEGIN, k.length), expected);
      }
    }
    assertThat(errors[0]).isLessThan(2 * errors[1]);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 5, 16, 17, 35, 70})
  void shouldGiveTheSameBitsWithScalarAndVectorKernels(int n) {
    LaneLayout layout = layout(n);
    FloatRowCovariance scalar =
        initialised(new FloatRowCovariance(layout, DECAY, new FloatScalarRowKernel(n), true), layout);
    FloatRowCovariance vector =
        initialised(new FloatRowCovariance(layout, DECAY, new FloatVectorRowKernel(n), true), layout);
    float[] r = new float[FloatPackedKernel.vectorLength(n)];
    float[] expected = new float[r.length];
    float[] k = new float[r.length];
    for (int update = 0; update < 2 * FloatRowCovariance.DEPTH + 5; update++) {
      advance(r, layout, DECAY);
      scalar.update(0, r, expected);
      vector.update(0, r, k);
      assertThat(k).containsExactly(expected);
    }
    assertThat(lastColumns(vector, n)).containsExactly(lastColumns(scalar, n));
    scalar.flush();
    vector.flush();
    assertThat(triangles(vector)).containsExactly(triangles(scalar));
  }

  private static float[] lastColumns(FloatGainSolver solver, int n) {
    float[] columns = new float[n * FloatPackedKernel.WIDTH];
    Arrays.fill(columns, Float.NaN);
    solver.columns(0, (n - 1) / FloatPackedKernel.COLUMNS * FloatPackedKernel.COLUMNS, 0, n, columns);
    return columns;
  }

  @Test
  void shouldIncludePendingUpdatesInColumns() {
    LaneLayout layout = layout(21);
    FloatRowCovariance rows = initialised(new FloatRowCovariance(layout, DECAY), layout);
    float[] before = lastColumns(rows, 21);
    float[] r = new float[FloatPackedKernel.vectorLength(21)];
    for (int update = 0; update < 9; update++) {
      advance(r, layout, DECAY);
      rows.update(0, r, new float[r.length]);
    }
    float[] pending = lastColumns(rows, 21);
    rows.flush();
    assertThat(pending).containsExactly(lastColumns(rows, 21)).isNotEqualTo(before);
  }

  /** A checkpoint has the lower triangle alone. */
  @Test
  void shouldContinueFromItsTrianglesWithTheSameBits() {
    LaneLayout layout = layout(21);
    FloatRowCovariance rows = initialised(new FloatRowCovariance(layout, DECAY), layout);
    float[] r = new float[FloatPackedKernel.vectorLength(21)];
    float[] expected = new float[r.length];
    for (int update = 0; update < 20; update++) {
      advance(r, layout, DECAY);
      rows.update(0, r, expected);
    }
    rows.flush();
    LearnedRows copy = rows.allocateCopy();
    rows.copyTo(copy);
    FloatRowCovariance restored = new FloatRowCovariance(layout, DECAY);
    for (int neuron = 0; neuron < NEURONS; neuron++) {
      RealArray triangle = RealArray.allocate(Precision.FLOAT32, copy.length(neuron));
      copy.copy(neuron, triangle, 0);
      restored.set(neuron, triangle, 0, triangle.length());
    }
    float[] k = new float[r.length];
    for (int update = 0; update < 20; update++) {
      advance(r, layout, DECAY);
      rows.update(0, r, expected);
      restored.update(0, r, k);
      assertThat(k).containsExactly(expected);
    }
  }
}
