package io.entrain.fit.pulses;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.fit.data.RateTable;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;

/** An interval of 40 bins, after which an event raises the rate of the only neuron by 10 Hz. */
class IntervalClockTest {
  private static final int END = 40;

  private static double[] readings(IntToDoubleFunction rateHz) {
    RateTable rates = RateTable.of(1, 2 * END, 1, (_, bin, _) -> rateHz.applyAsDouble(Math.min(bin, END - 1)) + (bin < END ? 0 : 10));
    return IntervalClock.readings(rates, _ -> 0, _ -> END);
  }

  @Test
  void shouldStandDuringAStationaryBaseline() {
    assertThat(readings(_ -> 5)).containsOnly(0);
  }

  @Test
  void shouldRunThroughATransientAndThenStand() {
    double[] readings = readings(bin -> bin < 10 ? 30 : 5);
    assertThat(readings[5]).isEqualTo(5);
    assertThat(readings[END - 1]).isEqualTo(readings[10]);
  }

  @Test
  void shouldRunThroughARampAndSlowDownAtItsEnd() {
    double[] readings = readings(bin -> bin);
    assertThat(readings[10]).isEqualTo(10);
    assertThat(readings[END - 1] - readings[END - 2]).isBetween(0.001, 0.1);
  }

  @Test
  void shouldRunThroughAQuietPeriodThatEndsInABurst() {
    assertThat(readings(bin -> bin >= 30 && bin < 35 ? 30 : 5)[30]).isEqualTo(30);
  }
}
