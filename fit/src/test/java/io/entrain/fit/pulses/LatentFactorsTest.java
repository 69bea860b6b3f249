package io.entrain.fit.pulses;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.fit.data.RateTable;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class LatentFactorsTest {
  @Test
  void shouldFindNoFactorInAnAreaThatRespondsOnlyToAStimulation() {
    RateTable rates = RateTable.of(2, 100, 30, (condition, bin, unit) -> (1.3 + unit) * (condition == 1 && bin > 30 ? 0.5 : 1));
    double[][][] factors = LatentFactors.of(rates, 1, 12);
    assertThat(Arrays.stream(factors).flatMap(Arrays::stream).flatMapToDouble(Arrays::stream).map(Math::abs).max()).hasValue(0);
  }
}
