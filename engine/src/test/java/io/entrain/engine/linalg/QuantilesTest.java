package io.entrain.engine.linalg;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class QuantilesTest {
  @Test
  void shouldInterpolateBetweenDefinedValues() {
    Quantiles quantiles = Quantiles.of(new double[] {4, Double.NaN, 1, 2, 3});
    assertThat(quantiles.count()).isEqualTo(4);
    assertThat(quantiles.median()).isEqualTo(2.5);
    assertThat(quantiles.at(0.25)).isEqualTo(1.75);
    assertThat(quantiles.at(1)).isEqualTo(4);
    assertThat(Quantiles.of(new double[] {Double.NaN}).median()).isNaN();
  }
}
