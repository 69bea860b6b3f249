package io.entrain.random;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.config.Precision;
import io.entrain.engine.linalg.RealArray;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class UniformFieldTest {
  private final UniformField field = new UniformField(RandomStream.of(1, "test"));

  private double[] draw(int trial, int step, int neurons) {
    double[] numbers = new double[neurons];
    field.draw(trial, step, numbers);
    return numbers;
  }

  @Test
  void shouldGiveANeuronTheSameNumberInANetworkOfAnySize() {
    assertThat(Arrays.copyOf(draw(3, 7, 20), 5)).isEqualTo(draw(3, 7, 5));
  }

  @Test
  void shouldDrawOtherNumbersInEveryStepAndTrial() {
    assertThat(draw(3, 7, 5)).doesNotContain(draw(3, 8, 5)).doesNotContain(draw(4, 7, 5));
  }

  @Test
  void shouldGiveTheNumbersOfTheCounterForAnySize() {
    int[] words = new int[4];
    for (int neurons : new int[] {1, 2, 15, 127, 128, 129, 300}) {
      double[] numbers = draw(3, 7, neurons);
      for (int neuron = 0; neuron < neurons; neuron++) {
        RandomStream.of(1, "test").block(neuron / 2, 7, 3, 0, words, 0);
        long high = Integer.toUnsignedLong(words[2 * (neuron % 2)]);
        long low = Integer.toUnsignedLong(words[2 * (neuron % 2) + 1]);
        assertThat(numbers[neuron]).isEqualTo(((high << 21) | (low >>> 11)) * 0x1p-53);
      }
    }
  }

  @Test
  void shouldFindTheNeuronsWhoseNumberIsBelowTheirLimit() {
    for (int neurons : new int[] {1, 2, 15, 16, 127, 128, 129, 300}) {
      double[] numbers = draw(3, 7, neurons);
      double[] rates = new double[neurons];
      for (int neuron = 0; neuron < neurons; neuron++) {
        rates[neuron] = switch (neuron % 5) {
          case 0 -> numbers[neuron];
          case 1 -> Math.nextUp(numbers[neuron]);
          case 2 -> 0;
          case 3 -> 1;
          default -> 0.3;
        };
      }
      UniformLimits limits = new UniformLimits(neurons, 1);
      limits.setRates(new RealArray.Float64(rates));
      int[] found = new int[neurons];
      int count = field.drawBelow(limits, 3, 7, found);
      assertThat(Arrays.copyOf(found, count)).isEqualTo(
          IntStream.range(0, neurons)
              .filter(neuron -> neuron % 5 == 1 || neuron % 5 == 3 || neuron % 5 == 4 && numbers[neuron] < 0.3).toArray());
    }
  }

  /** Each limit is within a rounding error of its number, where a comparison in single precision alone would often be wrong. */
  @ParameterizedTest
  @EnumSource(names = {"FLOAT32", "FLOAT64"})
  void shouldLoseNoNeuronByRounding(Precision precision) {
    double factor = 1e-4;
    double[] numbers = draw(3, 7, 10_001);
    RealArray rates = RealArray.copyOf(precision, Arrays.stream(numbers).map(u -> Math.nextUp(u / factor)).toArray(), numbers.length);
    UniformLimits limits = new UniformLimits(numbers.length, factor);
    limits.setRates(rates);
    int[] found = new int[numbers.length];

    int count = field.drawBelow(limits, 3, 7, found);

    assertThat(Arrays.copyOf(found, count)).isNotEmpty()
        .isEqualTo(IntStream.range(0, numbers.length).filter(neuron -> numbers[neuron] < rates.get(neuron) * factor).toArray());
  }

  @Test
  void shouldBeUniform() {
    double[] numbers = draw(1, 1, 100_000);
    assertThat(Arrays.stream(numbers).allMatch(number -> number >= 0 && number < 1)).isTrue();
    assertThat(Arrays.stream(numbers).average().orElseThrow()).isCloseTo(0.5, within(0.004));
    assertThat(Arrays.stream(numbers).filter(number -> number < 0.1).count()).isBetween(9_700L, 10_300L);
  }
}
