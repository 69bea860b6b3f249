package io.entrain.random;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NormalTableTest {
  private static final RandomStream STREAM = RandomStream.of(3, "noise");

  private static float[] draw(int trial, int step, int from, int to) {
    float[] numbers = new float[to - from];
    new NormalTable(STREAM, trial, from, to).draw(step, numbers);
    return numbers;
  }

  @ParameterizedTest
  @CsvSource({"1, 0, 1e-12", "2, 1, 1e-4", "3, 0, 1e-12", "4, 3, 2e-3", "6, 15, 0.1"})
  void shouldHaveTheMomentsOfTheNormalDistribution(int power, double expected, double tolerance) {
    double moment = Arrays.stream(NormalTable.doubleNumbers(), 0, NormalTable.SIZE).map(z -> Math.pow(z, power)).average().orElseThrow();
    assertThat(moment).isCloseTo(expected, within(tolerance));
  }

  /** A new version of the library that computes the quantiles must not change them. */
  @Test
  void shouldKeepTheNumbersOfStoredNetworks() {
    assertThat(List.of(Arrays.hashCode(NormalTable.floatNumbers()), Arrays.hashCode(draw(5, 7, 0, 3000))))
        .containsExactly(-844603095, 811352869);
  }

  @Test
  void shouldGiveANeuronTheSameNumberInAnyRange() {
    assertThat(draw(1, 2, 1001, 2070)).isEqualTo(Arrays.copyOfRange(draw(1, 2, 0, 3000), 1001, 2070));
  }

  /** The standard error is 0.0005. Without the signs, the correlation of neighbours would be ten times as large. */
  @Test
  void shouldCorrelateNeitherNeighboursNorSuccessiveSteps() {
    int trials = 4000;
    int neurons = 1000;
    double[] correlations = new double[8];
    for (int trial = 0; trial < trials; trial++) {
      float[] now = draw(trial, 1, 0, neurons + correlations.length);
      float[] next = draw(trial, 2, 0, neurons);
      for (int distance = 0; distance < correlations.length; distance++) {
        for (int i = 0; i < neurons; i++) {
          correlations[distance] += (double) now[i] * (distance == 0 ? next[i] : now[i + distance]) / (trials * neurons);
        }
      }
    }
    assertThat(correlations).containsExactly(new double[correlations.length], within(0.002));
  }
}
