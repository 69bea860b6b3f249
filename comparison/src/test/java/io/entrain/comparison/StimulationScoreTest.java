package io.entrain.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StimulationScoreTest {
  private static String text(String direction, boolean paradoxical, double current) {
    return new StimulationScore("light", true, -4, -5, 0.3, 0.8, -5, 0.5, direction, 1, false, paradoxical, current).text();
  }

  @Test
  void shouldNameAParadoxicalResponseWithWhatTheNetworkPredicts() {
    assertThat(text("excite", true, 0.2)).endsWith("fire less. The network gives them a current of +0.20, and predicts only the others.");
    assertThat(text("inhibit", true, Double.NaN)).contains("paradoxical", "fire more", "does not predict the effect of a current");
    assertThat(text("excite", false, 0.2)).contains("gives the stimulated neurons a current").doesNotContain("paradoxical");
    assertThat(text("excite", false, Double.NaN)).endsWith("of a common factor for all rates.");
  }

  @Test
  void shouldPraiseNeitherANegativeScoreNorAnEffectWithinItsNoise() {
    assertThat(new StimulationScore("light", true, -1, -2.73, 3.01, -0.04, -2, -0.21, null, Double.NaN, false, false, Double.NaN).text())
        .contains("within its noise", "-0.04, worse than predicting no change", "-0.21").doesNotContain("better");
  }

  @Test
  void shouldCompareAClearEffectWithTheCommonFactor() {
    assertThat(new StimulationScore("light", true, -4, -5, 0.3, 0.8, -5, 0.5, null, Double.NaN, false, false, Double.NaN).text())
        .contains("-20 % in size", "better than the 0.50")
        .doesNotContain("noise");
  }
}
