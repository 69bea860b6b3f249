package io.entrain.engine.learning;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FloatCovarianceMatrixTest {
  private static final int INPUTS = 403;

  private final Random random = new Random(5);

  private float[] draw(double silent) {
    float[] values = new float[INPUTS];
    for (int i = 0; i < INPUTS; i++) {
      values[i] = random.nextDouble() < silent ? 0 : random.nextFloat(-1, 1);
    }
    return values;
  }

  private static float[] product(float[][] rows, float[] x) {
    float[] y = new float[x.length];
    for (int row = 0; row < x.length; row++) {
      for (int column = 0; column < x.length; column++) {
        y[column] = Math.fma(rows[row][column], x[row], y[column]);
      }
    }
    return y;
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 7})
  void shouldComputeEachColumnOnceForAnyNumberOfPartitions(int partitions) {
    FloatCovarianceMatrix matrix = new FloatCovarianceMatrix(INPUTS);
    int[] ranks = IntStream.range(0, partitions).map(_ -> matrix.join()).toArray();
    Arrays.setAll(matrix.rows, _ -> draw(0));
    float[][] expected = Arrays.stream(matrix.rows).map(float[]::clone).toArray(float[][]::new);
    float[][] pending = {draw(0), draw(0), draw(0), draw(0)};
    float[] x = draw(0.6);

    Arrays.stream(ranks).forEach(rank -> matrix.multiply(rank, x, new float[INPUTS], new int[INPUTS]));
    assertThat(matrix.product).isEqualTo(product(expected, x));

    Arrays.stream(ranks).forEach(rank -> matrix.applyAndMultiply(rank, pending, x, new float[INPUTS]));
    for (float[] q : pending) {
      IntStream.range(0, INPUTS).forEach(row -> FloatCovarianceMatrix.add(q, -q[row], expected[row], 0, INPUTS));
    }
    assertThat(Arrays.deepEquals(matrix.rows, expected)).isTrue();
    assertThat(matrix.product).isEqualTo(product(expected, x));
  }

  @Test
  void shouldKeepTheSignOfAZeroThatASilentInputDecides() {
    FloatCovarianceMatrix matrix = new FloatCovarianceMatrix(2);
    matrix.rows[0] = new float[] {-1e-30f, -1e-30f};
    matrix.rows[1] = new float[] {-1e-30f, 1};

    matrix.multiply(matrix.join(), new float[] {1e-30f, 0}, new float[2], new int[2]);

    assertThat(matrix.product).isEqualTo(new float[] {-0f, 0f});
  }
}
