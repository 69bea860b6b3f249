package io.entrain.fit.teacher;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class CountMixtureTest {
  private static double bestShare(double optimism) {
    List<float[]> exaggerated = List.of(new float[] {9, 1, 100});
    return new CountMixture(List.of(new float[] {7, 3, Float.NaN}), List.of(new float[] {5, 5, 5}), exaggerated, optimism).bestShare();
  }

  @Test
  void shouldChooseTheShareThatPredictsTheObservedCountsBest() {
    assertThat(bestShare(0)).isEqualTo(0.5);
  }

  @Test
  void shouldTrustAGlmWithManyWeightsLess() {
    assertThat(bestShare(1)).isGreaterThan(0.5);
  }
}
