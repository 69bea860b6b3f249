package io.entrain.fit.coupling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.comparison.VarianceShare.Share;
import org.junit.jupiter.api.Test;

final class PredictionTest {
  /** Two trials of one neuron: a good prediction and a bad one. */
  private static final Prediction MIXED =
      new Prediction(new double[][] {{10}, {10}}, new double[][] {{4}, {4}}, new double[][] {{4}, {1}}, new double[2][1], 1);
  private static final Prediction NONE =
      new Prediction(new double[][] {{10}, {10}}, new double[2][1], new double[2][1], new double[2][1], 1);

  @Test
  void shouldGiveTheExplainedShareWithItsError() {
    Share explained = MIXED.explained();
    assertThat(explained.value()).isCloseTo((4.0 - 2) / 20, within(1e-12));
    // shares of 0.4 and -0.2 in the two trials: the standard error of their mean is 0.3
    assertThat(explained.error()).isCloseTo(0.3, within(1e-12));
  }

  @Test
  void shouldCompareTwoPredictionsTrialByTrial() {
    assertThat(MIXED.gainOver(NONE)).isEqualTo(MIXED.explained());
    assertThat(MIXED.gainOver(MIXED)).isEqualTo(new Share(0, 0));
  }
}
