package io.entrain.engine.learning;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WeightKernelTest {
  private static final int LANE = 3;

  private final Random random = new Random(2);

  private float[] draw(int count) {
    float[] values = new float[count];
    IntStream.range(0, count).forEach(i -> values[i] = random.nextFloat(-1, 1));
    return values;
  }

  @ParameterizedTest
  @CsvSource({"7, 16", "3, 64", "8, 64", "39, 208"})
  void shouldGiveTheScalarBitsInNarrowAndWideMatrices(int inputs, int columns) {
    float[] initial = draw(FloatPackedKernel.BEGIN + inputs * columns);
    float[] traces = draw(FloatPackedKernel.vectorLength(inputs));
    float[] currents = draw(columns);

    List<float[]> results = Stream.of(new FloatScalarWeightKernel(), new FloatVectorWeightKernel()).map(kernel -> {
      float[] weights = initial.clone();
      float[] errors = currents.clone();
      kernel.addOutput(weights, FloatPackedKernel.BEGIN, inputs, columns, traces, LANE, errors);
      kernel.correct(weights, FloatPackedKernel.BEGIN, inputs, columns, traces, LANE, errors);
      return weights;
    }).toList();

    assertThat(results.getLast()).isEqualTo(results.getFirst()).isNotEqualTo(initial);
  }
}
