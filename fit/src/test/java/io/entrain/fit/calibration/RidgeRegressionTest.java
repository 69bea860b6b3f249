package io.entrain.fit.calibration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;

class RidgeRegressionTest {
  @Test
  void shouldIgnoreSamplesAsIfTheyWereMissing() {
    double[][] samples = {{1, 2}, {0, 1}, {3, -1}, {2, 2}};
    double[] penalties = {0.5, 2};
    double[] expected = new RidgeRegression(new double[][] {samples[0], samples[2]}, penalties).weights(new double[] {4, -3});
    assertThat(new RidgeRegression(samples, penalties).without(new int[] {1, 3}).apply(new double[] {4, 100, -3, -50}))
        .containsExactly(expected, within(1e-9));
  }
}
