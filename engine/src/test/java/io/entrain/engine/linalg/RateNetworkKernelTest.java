package io.entrain.engine.linalg;

import static io.entrain.engine.linalg.RateNetworkKernel.TRIALS;
import static io.entrain.engine.linalg.RateNetworkKernel.UNITS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RateNetworkKernelTest {
  private static final List<RateNetworkKernel> KERNELS = List.of(new ScalarRateNetworkKernel(), new VectorRateNetworkKernel());

  private static DenseRows random(long seed, int rows, int columns) {
    Random random = new Random(seed);
    DenseRows matrix = new DenseRows(rows, columns);
    for (int i = 0; i < rows * columns; i++) {
      matrix.set(i / columns, i % columns, random.nextGaussian());
    }
    return matrix;
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 17, 64, 130})
  void shouldMultiplyWithTheBitsOfAnAscendingSum(int columns) {
    DenseRows a = random(1, 8, 150);
    DenseRows b = random(2, 150, columns);
    DenseRows expected = random(3, 6, columns);
    for (int i = 0; i < TRIALS * columns; i++) {
      int row = i / columns;
      for (int k = 5; k < 140; k++) {
        expected.set(1 + row, i % columns, Math.fma(a.get(4 + row, k), b.get(k, i % columns), expected.get(1 + row, i % columns)));
      }
    }

    for (RateNetworkKernel kernel : KERNELS) {
      DenseRows sums = random(3, 6, columns);
      kernel.addProduct(a, 4, 5, 140, b, sums, 1);
      assertThat(sums.values()).as(kernel.getClass().getSimpleName()).isEqualTo(expected.values());
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 17, 64, 130})
  void shouldMultiplyByATransposeWithTheBitsOfAnAscendingSum(int columns) {
    DenseRows a = random(1, 20, 72);
    DenseRows b = random(2, 20, columns);
    DenseRows expected = random(3, 72, columns);
    for (int i = 4 * columns; i < 72 * columns; i++) {
      int row = i / columns;
      for (int k = 3; k < 18; k++) {
        expected.set(row, i % columns, Math.fma(a.get(k, row), b.get(k, i % columns), expected.get(row, i % columns)));
      }
    }

    for (RateNetworkKernel kernel : KERNELS) {
      DenseRows sums = random(3, 72, columns);
      kernel.addTransposedProduct(a, 4, 70, 3, 18, b, sums);
      assertThat(sums.values()).as(kernel.getClass().getSimpleName()).isEqualTo(expected.values());
    }
  }

  @Test
  void shouldStepWithTheSameBitsAlsoBeyondTheTable() {
    assertThat(stepped(KERNELS.getLast())).isDeepEqualTo(stepped(KERNELS.getFirst()));
  }

  private static float[][] stepped(RateNetworkKernel kernel) {
    float[] roots = new float[100];
    for (int i = 0; i < roots.length; i++) {
      roots[i] = i * i / 3000f;
    }
    RateNetworkKernel.Units units = new RateNetworkKernel.Units(roots, 30, 50, 0.9f, 0.7f, random(1, 10, UNITS).values());
    DenseRows currents = random(2, TRIALS, UNITS);
    currents.set(0, 0, Float.NaN);
    currents.set(0, 1, Float.POSITIVE_INFINITY);
    currents.set(0, 2, 0);
    DenseRows states = random(3, 3 * TRIALS, 70);
    DenseRows slopes = random(4, 3 * TRIALS, UNITS);
    DenseRows rateSums = random(5, TRIALS, UNITS);
    DenseRows errors = random(6, TRIALS, UNITS);
    kernel.advance(units, 21, currents, states, slopes, TRIALS, rateSums);
    kernel.retreat(units.kept(), errors, random(7, 1, UNITS), slopes, TRIALS);
    return new float[][] {currents.values(), states.values(), slopes.values(), rateSums.values(), errors.values()};
  }
}
