package io.entrain.training.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.input.TargetCorrelation;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;

class HeldOutCorrelationsTest {
  @Test
  void shouldCompareWithTheOwnRateAndWithThoseOfOthers() {
    double[][] currents = {{1, 2, 3, 4}, {1, 1, 5, 1}, {2, 2, 2, 2}};
    double[][] rates = {{10, 20, 30, 40}, {40, 30, 20, 10}, {0, 1, 1, 0}};
    HeldOutCorrelations correlations = HeldOutCorrelations.of(new int[] {4, 1, 2}, currents, rates, 5);
    assertThat(correlations.own()[4]).isCloseTo(1, Offset.offset(1e-12));
    assertThat(correlations.others()[4]).isCloseTo((-1 + 0) / 2.0, Offset.offset(1e-12));
    assertThat(correlations.own()[1])
        .isCloseTo(TargetCorrelation.of(new double[] {1, 1, 5, 1}, new double[] {4, 3, 2, 1}), Offset.offset(1e-12));
    assertThat(correlations.own()[2]).isNaN();
    assertThat(correlations.own()[0]).isNaN();
  }
}
