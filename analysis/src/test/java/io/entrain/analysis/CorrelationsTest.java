package io.entrain.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class CorrelationsTest {
  @Test
  void shouldGiveEqualValuesTheirMeanRank() {
    assertThat(Correlations.ranks(new double[] {2, -0.0, -1, 2, 0, 2, -3})).containsExactly(5, 2.5, 1, 5, 2.5, 5, 0);
  }

  @Test
  void shouldRankValuesOfAnySignAndSizeAndThoseThatDifferInTheLastBit() {
    Random random = new Random(1);
    double[] values = new double[600];
    for (int i = 0; i < values.length; i += 2) {
      values[i] = Math.scalb(random.nextGaussian(), random.nextInt(-300, 300));
      values[i + 1] = Math.nextDown(values[i]);
    }
    double[] smaller = Arrays.stream(values).map(value -> Arrays.stream(values).filter(other -> other < value).count()).toArray();
    assertThat(Correlations.ranks(values)).containsExactly(smaller);
  }

  @Test
  void shouldCorrelateOnlyWhereBothHaveAValue() {
    assertThat(Correlations.pearson(new double[] {1, 2, Double.NaN, 3, 9}, new double[] {6, 4, 9, 2, Double.NaN})).isEqualTo(-1);
  }
}
