package io.entrain.engine.learning;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares vector kernels with scalar kernels bit by bit, and neurons that share a lane with neurons that do not. */
class BoundsKernelTest {
  private static final int LANES = LaneLayout.LANES;
  private static final int WIDTH = FloatPackedKernel.WIDTH;
  private static final int COLUMNS = FloatBoundsKernel.COLUMNS;
  private static final int INPUTS = 40;
  private static final int BLOCK = 1;

  private final Random random = new Random(3);

  /** Columns of P for all inputs. The first one has no variance in some lanes. Equal in all lanes if {@code alike}. */
  private float[] p(boolean alike) {
    float[] p = numbers(INPUTS * WIDTH, alike);
    for (int i = 0; i < p.length; i++) {
      p[i] = Math.abs(p[i]);
    }
    Arrays.fill(p, 0, alike ? LANES : 3, 0);
    return p;
  }

  /** Lowest weights up to 0, and highest ones from 0 on. */
  private float[] limits(boolean alike) {
    float[] limits = numbers(2 * INPUTS * LANES, alike);
    for (int i = 0; i < limits.length; i++) {
      limits[i] = i / LANES % 2 == 0 ? Math.min(limits[i], 0) : Math.max(limits[i], 0);
    }
    return limits;
  }

  private float[] numbers(int size, boolean alike) {
    float[] numbers = new float[size];
    for (int i = 0; i < size; i++) {
      numbers[i] = alike && i % LANES != 0 ? numbers[i - 1] : (float) random.nextGaussian();
    }
    return numbers;
  }

  private static BoundedMatrix matrix(int columns, int lane) {
    return new BoundedMatrix(columns, lane, 5, 0, 7);
  }

  /** Weights, multipliers and changes after all inputs of a block got new multipliers, and all weights were changed. */
  private static float[][] sweep(
      FloatBoundsKernel kernel, BoundedMatrix matrix, int input, int count, float[] p, float[] limits, float[] weights,
      float[] multipliers) {
    float[][] results = {weights.clone(), multipliers.clone(), new float[matrix.changes() + 2 * COLUMNS * matrix.columns()]};
    kernel.solve(p, matrix, input, count, limits, results[0], results[1], results[2], BLOCK);
    kernel.add(p, matrix, 0, INPUTS, results[2], BLOCK, results[0]);
    return results;
  }

  @ParameterizedTest
  @CsvSource({"16, -1, 0, 8", "16, -1, 32, 5", "16, 3, 0, 8", "48, 0, 8, 8", "32, 15, 32, 1"})
  void shouldGiveTheSameBitsAsTheScalarKernel(int columns, int lane, int input, int count) {
    BoundedMatrix matrix = matrix(columns, lane);
    float[] p = p(false);
    float[] limits = limits(false);
    float[] weights = numbers(matrix.weightsOf(INPUTS), false);
    float[] multipliers = numbers(weights.length, false);
    float[][] expected = sweep(new FloatScalarBoundsKernel(), matrix, input, count, p, limits, weights, multipliers);
    assertThat(sweep(new FloatVectorBoundsKernel(), matrix, input, count, p, limits, weights, multipliers)).isDeepEqualTo(expected);
    assertThat(expected[0]).isNotEqualTo(weights);
    assertThat(expected[1]).isNotEqualTo(multipliers);
  }

  @ParameterizedTest
  @CsvSource({"0, 8", "32, 5"})
  void shouldGiveNeuronsThatShareALaneTheSameBitsAsOthers(int input, int count) {
    float[] p = p(true);
    float[] limits = limits(true);
    float[] weights = numbers(matrix(LANES, -1).weightsOf(INPUTS), false);
    float[] multipliers = numbers(weights.length, false);
    FloatBoundsKernel kernel = new FloatVectorBoundsKernel();
    assertThat(sweep(kernel, matrix(LANES, 4), input, count, p, limits, weights, multipliers))
        .isDeepEqualTo(sweep(kernel, matrix(LANES, -1), input, count, p, limits, weights, multipliers));
  }

  @ParameterizedTest
  @CsvSource({"16, -1", "32, 2"})
  void shouldGiveTheSameBitsAsTheScalarKernelInDoublePrecision(int columns, int lane) {
    BoundedMatrix matrix = matrix(columns, lane);
    double[] p = random.doubles((long) INPUTS * WIDTH, -1, 1).toArray();
    double[] limits = random.doubles(2L * INPUTS * LANES, 0, 1).toArray();
    double[] weights = random.doubles(matrix.weightsOf(INPUTS), -1, 1).toArray();
    DoubleBoundsKernel[] kernels = {new DoubleScalarBoundsKernel(), new DoubleVectorBoundsKernel()};
    double[][] results = IntStream.range(0, 2).mapToObj(i -> {
      double[] changed = weights.clone();
      double[] changes = new double[matrix.changes() + COLUMNS * columns];
      kernels[i].solve(p, matrix, 0, COLUMNS, limits, changed, weights.clone(), changes, 0);
      kernels[i].add(p, matrix, 0, INPUTS, changes, 0, changed);
      return changed;
    }).toArray(double[][]::new);
    assertThat(results[1]).isEqualTo(results[0]).isNotEqualTo(weights);
  }
}
