package io.entrain.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StimulationScoreTest {
  @Test
  void shouldPraiseNeitherANegativeScoreNorAnEffectWithinItsNoise() {
    assertThat(new StimulationScore("light", true, -1, -2.73, 3.01, -0.04, -2, -0.21).text())
        .contains("within its noise", "-0.04, worse than predicting no change", "-0.21").doesNotContain("better");
  }

  @Test
  void shouldCompareAClearEffectWithTheCommonFactor() {
    assertThat(new StimulationScore("light", true, -4, -5, 0.3, 0.8, -5, 0.5).text()).contains("-20 % in size", "better than the 0.50")
        .doesNotContain("noise");
  }
}
