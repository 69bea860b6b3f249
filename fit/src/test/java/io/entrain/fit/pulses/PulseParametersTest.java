package io.entrain.fit.pulses;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.fit.data.RateTable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PulseParametersTest {
  @ParameterizedTest
  @CsvSource({"60, 2000, 512", "1000, 2000, 384", "16000, 2000, 256", "60, 20000, 768", "60, 51000, 2048"})
  void shouldChooseMoreHiddenNeuronsForLongTasksAndFewerForManyUnits(int units, double totalMs, int expected) {
    assertThat(PulseParameters.defaultHidden(units, totalMs, 100)).isEqualTo(expected);
  }

  @Test
  void shouldRefuseMoreActivityThanANetworkCanGenerate() {
    assertThatThrownBy(() -> PulseParameters.defaultHidden(10, 143_500, 100)).hasMessageContainingAll("143.5 s", "at most 51.2 s");
  }

  @Test
  void shouldMixNeighbouringConditionsButNotTheTwoOfAChoice() {
    double[] angles = {0, Math.PI, Math.PI / 2, 3 * Math.PI / 2};
    RateTable tuned = RateTable.of(angles.length, 2, 8, (condition, _, unit) -> 20 + 10 * Math.cos(angles[condition] - unit * Math.PI / 4));
    assertThat(PulseParameters.mixtures(tuned)).isEqualTo("1&3, 1&4, 2&3, 2&4");
    assertThat(PulseParameters.mixtures(tuned.firstConditions(2))).isEmpty();
  }
}
