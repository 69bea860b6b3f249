package io.entrain.engine.learning;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.Precision;
import io.entrain.engine.linalg.RealArray;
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

  /** No two synapses come from the same neuron. */
  private static FloatPlasticSynapses synapses(int n) {
    int[] offsets = IntStream.rangeClosed(0, NEURONS).map(neuron -> neuron == 0 ? 0 : neuron * n - n / 2).toArray();
    NeuronRange range = new NeuronRange(0, NEURONS);
    int count = offsets[NEURONS];
    int[] partners = IntStream.range(0, count).toArray();
    SynapseTable table = new SynapseTable(range, offsets, partners, RealArray.allocate(Precision.FLOAT32, count));
    return new FloatPlasticSynapses(table, new LaneLayout(table, range), count);
  }

  private static FloatRowCovariance rows(FloatPlasticSynapses synapses, FloatRowKernel kernel) {
    LaneLayout layout = synapses.layout();
    return initialised(new FloatRowCovariance(layout, new FloatChangedTraces(synapses, DECAY), kernel, true), layout);
  }

  /** Updates the batch from the traces of all presynaptic neurons. Returns those of its inputs. */
  private static float[] update(FloatGainSolver solver, FloatPlasticSynapses synapses, float[] traces, float[] k) {
    FloatInputTraces inputs = solver.inputs(synapses);
    inputs.begin(traces);
    float[] r = inputs.of(0);
    solver.update(0, r, k);
    return r;
  }

  /** The gain of a solver in double precision. */
  private static double[] exactGain(DoubleCovariance exact, float[] r, int n) {
    double[] wideR = new double[DoublePackedKernel.vectorLength(n)];
    double[] wideK = new double[wideR.length];
    System.arraycopy(widened(r), BEGIN, wideR, DoublePackedKernel.BEGIN, n * LANES);
    exact.update(0, wideR, wideK);
    return Arrays.copyOfRange(wideK, DoublePackedKernel.BEGIN, wideK.length);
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
  private void advance(float[] traces, float decay) {
    for (int neuron = 0; neuron < traces.length - 1; neuron++) {
      traces[neuron] = traces[neuron] * decay + (random.nextInt(20) == 0 ? random.nextFloat(0.01f, 0.02f) : 0);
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
    FloatPlasticSynapses synapses = synapses(n);
    LaneLayout layout = synapses.layout();
    FloatRowCovariance rows = initialised(new FloatRowCovariance(synapses, DECAY), layout);
    DoubleCovariance exact = initialised(new DoubleCovariance(layout, new DoubleScalarPackedKernel()), layout);
    float[] traces = new float[synapses.presynaptic() + 1];
    float[] k = new float[FloatPackedKernel.vectorLength(n)];
    for (int update = 1; update <= 70; update++) {
      advance(traces, decay);
      double[] expected = exactGain(exact, update(rows, synapses, traces, k), n);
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
    FloatPlasticSynapses synapses = synapses(48);
    LaneLayout layout = synapses.layout();
    List<FloatGainSolver> solvers =
        List.of(
            initialised(new FloatRowCovariance(synapses, decay), layout),
            initialised(new FloatCovariance(layout, FloatPackedKernel.create()), layout));
    DoubleCovariance exact = initialised(new DoubleCovariance(layout, DoublePackedKernel.create()), layout);
    float[] traces = new float[synapses.presynaptic() + 1];
    float[] k = new float[FloatPackedKernel.vectorLength(48)];
    double[] errors = new double[2];
    for (int update = 0; update < 2000; update++) {
      advance(traces, decay);
      FloatInputTraces gathered = new FloatGatheredTraces(synapses);
      gathered.begin(traces);
      double[] expected = exactGain(exact, gathered.of(0), 48);
      for (int i = 0; i < errors.length; i++) {
        update(solvers.get(i), synapses, traces, k);
        errors[i] += distance(Arrays.copyOfRange(widened(k), BEGIN, k.length), expected);
      }
    }
    assertThat(errors[0]).isLessThan(2 * errors[1]);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 5, 16, 17, 35, 70})
  void shouldGiveTheSameBitsWithScalarAndVectorKernels(int n) {
    FloatPlasticSynapses synapses = synapses(n);
    FloatRowCovariance scalar = rows(synapses, new FloatScalarRowKernel(n));
    FloatRowCovariance vector = rows(synapses, new FloatVectorRowKernel(n));
    float[] traces = new float[synapses.presynaptic() + 1];
    float[] expected = new float[FloatPackedKernel.vectorLength(n)];
    float[] k = new float[expected.length];
    for (int update = 0; update < 2 * FloatRowCovariance.DEPTH + 5; update++) {
      advance(traces, DECAY);
      update(scalar, synapses, traces, expected);
      update(vector, synapses, traces, k);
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
    FloatPlasticSynapses synapses = synapses(21);
    LaneLayout layout = synapses.layout();
    FloatRowCovariance rows = initialised(new FloatRowCovariance(synapses, DECAY), layout);
    float[] before = lastColumns(rows, 21);
    float[] traces = new float[synapses.presynaptic() + 1];
    for (int update = 0; update < 9; update++) {
      advance(traces, DECAY);
      update(rows, synapses, traces, new float[FloatPackedKernel.vectorLength(21)]);
    }
    float[] pending = lastColumns(rows, 21);
    rows.flush();
    assertThat(pending).containsExactly(lastColumns(rows, 21)).isNotEqualTo(before);
  }

  /** A checkpoint has the lower triangle alone. */
  @Test
  void shouldRepeatTheCovarianceOfAnEarlierNeuron() {
    FloatPlasticSynapses synapses = synapses(21);
    FloatRowCovariance rows = initialised(new FloatRowCovariance(synapses, DECAY), synapses.layout());
    int earlier = NEURONS - 1;
    int later = IntStream.range(0, earlier).filter(neuron -> rows.length(neuron) == rows.length(earlier)).findFirst().orElseThrow();
    float[] expected = new float[rows.length(earlier)];
    for (int i = 0; i < expected.length; i++) {
      expected[i] = i + 1;
    }
    rows.setAll(new int[] {earlier, later}, new RealArray.Float32(expected));
    float[] repeated = new float[expected.length];
    rows.copy(later, new RealArray.Float32(repeated), 0);
    assertThat(repeated).containsExactly(expected);
  }

  @Test
  void shouldContinueFromItsTrianglesWithTheSameBits() {
    FloatPlasticSynapses synapses = synapses(21);
    LaneLayout layout = synapses.layout();
    FloatRowCovariance rows = initialised(new FloatRowCovariance(synapses, DECAY), layout);
    float[] traces = new float[synapses.presynaptic() + 1];
    float[] expected = new float[FloatPackedKernel.vectorLength(21)];
    for (int update = 0; update < 20; update++) {
      advance(traces, DECAY);
      update(rows, synapses, traces, expected);
    }
    rows.flush();
    LearnedRows copy = rows.allocateCopy();
    rows.copyTo(copy);
    FloatRowCovariance restored = new FloatRowCovariance(synapses, DECAY);
    for (int neuron = 0; neuron < NEURONS; neuron++) {
      RealArray triangle = RealArray.allocate(Precision.FLOAT32, copy.length(neuron));
      copy.copy(neuron, triangle, 0);
      restored.set(neuron, triangle, 0, triangle.length());
    }
    float[] k = new float[expected.length];
    for (int update = 0; update < 20; update++) {
      advance(traces, DECAY);
      update(rows, synapses, traces, expected);
      update(restored, synapses, traces, k);
      assertThat(k).containsExactly(expected);
    }
  }
}
