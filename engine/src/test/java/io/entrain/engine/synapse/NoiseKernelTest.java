package io.entrain.engine.synapse;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Compares the vector kernels with the scalar ones. */
class NoiseKernelTest {
  private static final int AT = 28;
  private static final int SIZE = 112;

  private final Random random = new Random(1);

  private float[] singles() {
    float[] values = new float[AT + SIZE + 5];
    for (int i = 0; i < values.length; i++) {
      values[i] = (float) random.nextGaussian();
    }
    return values;
  }

  private double[] doubles() {
    return random.doubles(AT + SIZE + 5, -3, 3).toArray();
  }

  @Test
  void shouldGiveTheSameBitsInSinglePrecision() {
    float[] normals = singles();
    float[] amplitude = singles();
    float[] start = singles();
    float[][] targets = {start.clone(), start.clone()};
    FloatNoiseKernel[] kernels = {new FloatScalarNoiseKernel(), new FloatVectorNoiseKernel()};
    for (int i = 0; i < 2; i++) {
      kernels[i].add(0.65f, normals, targets[i], AT, SIZE);
      kernels[i].add(amplitude, normals, 0, targets[i], AT, SIZE);
    }
    assertThat(targets[1]).isEqualTo(targets[0]).isNotEqualTo(start);
    for (int i = 0; i < 2; i++) {
      kernels[i].set(amplitude, normals, 0, targets[i], AT, SIZE);
    }
    assertThat(targets[1]).isEqualTo(targets[0]).startsWith(Arrays.copyOf(start, AT)).endsWith(start[AT + SIZE + 4]);
  }

  @Test
  void shouldGiveTheSameBitsInDoublePrecision() {
    double[] normals = doubles();
    double[] amplitude = doubles();
    double[] start = doubles();
    double[][] targets = {start.clone(), start.clone()};
    DoubleNoiseKernel[] kernels = {new DoubleScalarNoiseKernel(), new DoubleVectorNoiseKernel()};
    for (int i = 0; i < 2; i++) {
      kernels[i].add(0.65, normals, targets[i], AT, SIZE);
      kernels[i].add(amplitude, normals, 0, targets[i], AT, SIZE);
    }
    assertThat(targets[1]).isEqualTo(targets[0]).isNotEqualTo(start);
  }
}
