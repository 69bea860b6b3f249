package io.entrain.perturbation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import org.junit.jupiter.api.Test;

class UnitAgreementTest {
  @Test
  void shouldAverageTheCorrelationsOfAllPairsOfFits() {
    UnitAgreement agreement =
        UnitAgreement.of("", List.of(new double[] {1, 2, 3}, new double[] {12, 14, 16}, new double[] {3, 2, 1})).orElseThrow();
    assertThat(new double[] {agreement.correlation(), agreement.lowest(), agreement.highest()})
        .containsExactly(new double[] {-1.0 / 3, -1, 1}, within(1e-12));
  }

  @Test
  void shouldNotCountAFactorThatAllUnitsShare() {
    double[] ratesHz = {9, 19, 99, 199};
    double[] first = UnitAgreement.logFactors(ratesHz, new double[] {-4, -12, -40, -120});
    double[] second = UnitAgreement.logFactors(ratesHz, new double[] {-4, -8, -60, -120});
    assertThat(UnitAgreement.of("", List.of(first, second)).orElseThrow().correlation()).isCloseTo(0, within(1e-9));
  }

  @Test
  void shouldBeEmptyWithoutEffects() {
    assertThat(UnitAgreement.of("", List.of(new double[3], new double[] {1, 2, 3}))).isEmpty();
  }
}
