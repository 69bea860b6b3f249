package io.entrain.engine.learning;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class QuantizedKernelTest {
  private static final int LANES = LaneLayout.LANES;

  private static float[] floats(Random random, int size) {
    float[] values = new float[size];
    for (int i = 0; i < size; i++) {
      values[i] = random.nextFloat() - 0.5f;
    }
    return values;
  }

  private static double[] doubles(Random random, int size) {
    return random.doubles(size, -0.5, 0.5).toArray();
  }

  /** A triangle with integers from the whole range, so that a few sums exceed it. */
  private static short[] integers(Random random, int n) {
    short[] values = new short[FloatQuantizedKernel.index(n)];
    for (int i = 0; i < values.length; i++) {
      values[i] = (short) random.nextInt();
    }
    return values;
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 7, 16, 17, 58, 91})
  void shouldGiveTheSameBitsAsTheScalarKernelInSinglePrecision(int n) {
    Random random = new Random(n);
    float[] x = floats(random, FloatPackedKernel.vectorLength(n));
    float[][] bands = {floats(new Random(1), FloatPackedKernel.length(n)), floats(new Random(1), FloatPackedKernel.length(n))};
    float[][] products = {x.clone(), x.clone()};
    float[][] factors = new float[2][LANES];
    short[] integers = integers(random, n);
    short[][] triangles = {integers, integers.clone()};
    int[] saturated = new int[2];
    FloatQuantizedKernel[] kernels = {new FloatScalarQuantizedKernel(), new FloatVectorQuantizedKernel()};
    for (int i = 0; i < 2; i++) {
      kernels[i].multiply(bands[i], 0, n / 2, x, products[i]);
      kernels[i].multiply(bands[i], n / 2, n, x, products[i]);
      kernels[i].findFactors(n, x, products[i], 1638, factors[i]);
      kernels[i].addOuterProduct(bands[i], n / 2, n, x, factors[i]);
      saturated[i] = kernels[i].addRoundedOuterProduct(triangles[i], n, x, factors[i]);
    }
    assertThat(products[1]).isEqualTo(products[0]);
    assertThat(factors[1]).isEqualTo(factors[0]);
    assertThat(bands[1]).isEqualTo(bands[0]);
    assertThat(triangles[1]).isEqualTo(triangles[0]);
    assertThat(saturated[1]).isEqualTo(saturated[0]);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 4, 17, 58})
  void shouldGiveTheSameBitsAsTheScalarKernelInDoublePrecision(int n) {
    Random random = new Random(n);
    double[] x = doubles(random, DoublePackedKernel.vectorLength(n));
    double[][] bands = {doubles(new Random(1), DoublePackedKernel.length(n)), doubles(new Random(1), DoublePackedKernel.length(n))};
    double[][] products = {x.clone(), x.clone()};
    double[][] factors = new double[2][LANES];
    short[] integers = integers(random, n);
    short[][] triangles = {integers, integers.clone()};
    int[] saturated = new int[2];
    DoubleQuantizedKernel[] kernels = {new DoubleScalarQuantizedKernel(), new DoubleVectorQuantizedKernel()};
    for (int i = 0; i < 2; i++) {
      kernels[i].multiply(bands[i], 0, n / 2, x, products[i]);
      kernels[i].multiply(bands[i], n / 2, n, x, products[i]);
      kernels[i].findFactors(n, x, products[i], 1638, factors[i]);
      kernels[i].addOuterProduct(bands[i], n / 2, n, x, factors[i]);
      saturated[i] = kernels[i].addRoundedOuterProduct(triangles[i], n, x, factors[i]);
    }
    assertThat(products[1]).isEqualTo(products[0]);
    assertThat(factors[1]).isEqualTo(factors[0]);
    assertThat(bands[1]).isEqualTo(bands[0]);
    assertThat(triangles[1]).isEqualTo(triangles[0]);
    assertThat(saturated[1]).isEqualTo(saturated[0]);
  }

  @ParameterizedTest
  @CsvSource({"1, 0.5, 1, 0", "1, 1.5, 3, 0", "1, -2.5, -1, 0", "32766, 1, 32767, 0", "32767, 1, 32767, 1", "-32767, -1, -32768, 0",
    "-32768, -1, -32768, 1", "-32768, 65535, 32767, 0", "0, 65536, 32767, 1", "5, -25165824, -32768, 1", "5, 1e30, 32767, 1",
    "-5, -Infinity, -32768, 1", "5, NaN, 5, 0"})
  void shouldRoundTheChangeToEvenAndSaturate(short before, float change, short after, int saturated) {
    float[] ones = new float[FloatPackedKernel.vectorLength(1)];
    Arrays.fill(ones, 1);
    float[] factors = new float[LANES];
    Arrays.fill(factors, change);
    for (FloatQuantizedKernel kernel : List.of(new FloatScalarQuantizedKernel(), new FloatVectorQuantizedKernel())) {
      short[] p = new short[FloatQuantizedKernel.index(1)];
      Arrays.fill(p, before);
      assertThat(kernel.addRoundedOuterProduct(p, 1, ones, factors)).isEqualTo(saturated * LANES);
      assertThat(Arrays.copyOfRange(p, FloatQuantizedKernel.FIRST, p.length)).containsOnly(after);
    }
  }
}
