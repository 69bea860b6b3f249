package io.entrain.engine.learning;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.CovarianceConfig;
import io.entrain.config.CovarianceFormat;
import io.entrain.config.Precision;
import io.entrain.engine.linalg.HalfPrecision;
import io.entrain.engine.linalg.RealArray;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuantizedCovarianceTest {
  /** A covariance of one neuron with random elements. */
  private static FloatQuantizedCovariance random(CovarianceFormat format, int inputs, double size, Random random) {
    NeuronRange range = new NeuronRange(0, 1);
    SynapseTable table =
        new SynapseTable(range, new int[] {0, inputs}, new int[inputs], RealArray.allocate(Precision.FLOAT32, inputs));
    FloatQuantizedCovariance covariance =
        new FloatQuantizedCovariance(new LaneLayout(table, range), FloatPackedKernel.create(), new CovarianceConfig.Stored(format, 1));
    double[] triangle = random.doubles(PackedTriangle.size(inputs), -size, size).toArray();
    covariance.set(0, RealArray.copyOf(covariance.precision(), triangle, triangle.length), 0, triangle.length);
    return covariance;
  }

  private static double[] elements(FloatQuantizedCovariance covariance, int inputs) {
    RealArray copy = RealArray.allocate(covariance.precision(), PackedTriangle.size(inputs));
    covariance.copy(0, copy, 0);
    double[] elements = new double[copy.length()];
    Arrays.setAll(elements, copy::get);
    return elements;
  }

  @ParameterizedTest
  @CsvSource({"INT16, 1", "INT16, 58", "INT32, 23", "FLOAT16, 58", "FLOAT16, 131"})
  void shouldMultiplyInBandsAsInOnePass(CovarianceFormat format, int inputs) {
    Random random = new Random(inputs);
    FloatQuantizedCovariance covariance = random(format, inputs, 100, random);
    double[] elements = elements(covariance, inputs);
    float[] p = new float[FloatPackedKernel.length(inputs)];
    float[] r = new float[FloatPackedKernel.vectorLength(inputs)];
    for (int row = 0, i = 0; row < inputs; row++) {
      r[FloatPackedKernel.BEGIN + row * LaneLayout.LANES] = random.nextFloat();
      for (int column = 0; column <= row; column++, i++) {
        p[FloatPackedKernel.index(inputs, row, column)] = (float) elements[i];
      }
    }
    float[] expected = new float[r.length];
    new FloatScalarPackedKernel().multiply(p, 0, inputs, r, expected);
    float[] k = new float[r.length];
    covariance.update(0, r, k);
    assertThat(k).isEqualTo(expected);
  }

  /** With the largest sizes, some sums exceed the format. 33 inputs need several bands. */
  @ParameterizedTest
  @CsvSource({"INT16, 7, 100", "INT16, 7, 32000", "INT16, 33, 32000", "INT32, 7, 100", "INT32, 7, 2e9", "INT32, 33, 2e9", "FLOAT16, 7, 10",
    "FLOAT16, 33, 10"})
  void shouldRoundEachChangeOnce(CovarianceFormat format, int inputs, double size) {
    Random random = new Random(1);
    long total = 0;
    for (int update = 0; update < 200; update++) {
      FloatQuantizedCovariance covariance = random(format, inputs, size, random);
      double[] before = elements(covariance, inputs);
      long exceeding = 0;
      float[] r = new float[FloatPackedKernel.vectorLength(inputs)];
      float[] k = new float[r.length];
      float sum = 1;
      for (int i = 0; i < inputs; i++) {
        r[FloatPackedKernel.BEGIN + i * LaneLayout.LANES] = random.nextFloat();
      }
      covariance.update(0, r, k);
      for (int i = FloatPackedKernel.BEGIN; i < k.length; i += LaneLayout.LANES) {
        sum = Math.fma(r[i], k[i], sum);
      }
      double[] after = elements(covariance, inputs);
      for (int row = 0, i = 0; row < inputs; row++) {
        for (int column = 0; column <= row; column++, i++) {
          float factor = -1 / sum * k[FloatPackedKernel.BEGIN + row * LaneLayout.LANES];
          float other = k[FloatPackedKernel.BEGIN + column * LaneLayout.LANES];
          double exact = before[i] + Math.rint(factor * other);
          double expected = switch (format) {
            case FLOAT16 -> HalfPrecision.value(HalfPrecision.round(Math.fma(factor, other, (float) before[i])));
            case INT16 -> Math.clamp(exact, Short.MIN_VALUE, Short.MAX_VALUE);
            default -> Math.clamp(exact, Integer.MIN_VALUE, Integer.MAX_VALUE);
          };
          assertThat(after[i]).isEqualTo(expected);
          exceeding += format != CovarianceFormat.FLOAT16 && exact != expected ? 1 : 0;
        }
      }
      assertThat(covariance.takeSaturated()).isEqualTo(exceeding);
      total += exceeding;
    }
    assertThat(total > 0).isEqualTo(size > 30_000);
  }
}
