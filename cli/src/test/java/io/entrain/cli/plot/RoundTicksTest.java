package io.entrain.cli.plot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.result.Axis;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RoundTicksTest {
  @ParameterizedTest
  @CsvSource({"0, 1, 4, 0.5", "0, 2, 4, 1", "-1.06, 1.06, 4, 1", "0, 19, 4, 5", "0.61, 0.69, 4, 0.02", "0, 7000, 4, 2000",
    "-0.1, 0.85, 4, 0.2", "0, 9, 4, 2"})
  void shouldChooseTheFinestRoundStepThatGivesFewTicks(double lower, double upper, int most, double step) {
    assertThat(RoundTicks.of(Axis.of("", lower, upper), most).getSize()).isCloseTo(step, within(1e-12 * step));
  }

  @Test
  void shouldLeaveRoomAroundTheData() {
    Axis range = Axis.around("", new double[] {-1, 1});
    assertThat(range.lower()).isBetween(-1.2, -1.05);
    assertThat(range.upper()).isBetween(1.05, 1.2);
  }

  @Test
  void shouldGiveARangeToConstantAndMissingData() {
    assertThat(Axis.around("", new double[] {3, 3})).isEqualTo(Axis.of("", 2.5, 3.5));
    assertThat(Axis.around("", new double[] {Double.NaN})).isEqualTo(Axis.of("", 0, 1));
    assertThat(Axis.fromZero("", new double[] {0})).isEqualTo(Axis.of("", 0, 1));
  }

  @Test
  void shouldCountInWholeNumbers() {
    assertThat(RoundTicks.of(Axis.rows("", 3), 5).getSize()).isEqualTo(1);
    assertThat(Axis.rows("", 1)).extracting(Axis::lower, Axis::upper).containsExactly(0.5, 1.5);
    assertThat(RoundTicks.of(Axis.rows("", 100), 5).getSize()).isEqualTo(20);
  }

  @Test
  void shouldLabelTicksWithTrueMinusSignsAndNoMinusZero() {
    RoundTicks ticks = new RoundTicks(0.25);
    assertThat(ticks.valueToString(-0.5)).isEqualTo("\u22120.50");
    assertThat(ticks.valueToString(-1e-17)).isEqualTo("0.00");
    assertThat(new RoundTicks(20).valueToString(40)).isEqualTo("40");
  }
}
