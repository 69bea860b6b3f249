package io.entrain.perturbation;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.TimeConfig;
import io.entrain.perturbation.TimeBins.Period;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TimeBinsTest {
  /** A stimulus until 1000 ms and a training period of 2000 ms. */
  private static final TimeConfig TIME = new TimeConfig(0.1, 800, 1000, 2000, 10, 50, 100, 0.1, 0, 0);

  private static double[] edges(TimeBins bins, Period period) {
    return IntStream.rangeClosed(bins.begin(period), bins.end(period)).mapToDouble(bins::edgeMs).toArray();
  }

  @Test
  void shouldBeginAndEndBinsWithThePerturbation() {
    TimeBins bins = TimeBins.of(TIME, 15_101, 16_400); // 510 to 640 ms after the stimulus
    assertThat(edges(bins, Period.DURING)).hasSize(4).startsWith(510).endsWith(640);
    assertThat(edges(bins, Period.BEFORE)).hasSize(11).startsWith(0).endsWith(510);
    assertThat(edges(bins, Period.AFTER)).hasSize(28).startsWith(640).endsWith(2000);
  }

  @Test
  void shouldHaveNoBinsBeforeAndAfterAChangeOfTheWholeTrial() {
    TimeBins bins = TimeBins.of(TIME, 1, TIME.steps());
    assertThat(edges(bins, Period.DURING)).hasSize(41).startsWith(0).endsWith(2000);
    assertThat(bins.begin(Period.BEFORE)).isEqualTo(bins.end(Period.BEFORE));
    assertThat(bins.begin(Period.AFTER)).isEqualTo(bins.end(Period.AFTER));
  }

  @Test
  void shouldCountOnlyTheTrainingPeriodAsAfterAChangeInTheStimulus() {
    TimeBins bins = TimeBins.of(TIME, 8_001, 9_000);
    assertThat(edges(bins, Period.AFTER)).hasSize(41).startsWith(0).endsWith(2000);
    assertThat(bins.begin(Period.DURING)).isEqualTo(bins.end(Period.DURING));
  }

  @Test
  void shouldPutASpikeAtAnEdgeIntoTheEarlierPeriod() {
    TimeBins bins = TimeBins.of(TIME, 15_001, 16_000);
    assertThat(bins.period(5_000)).isEqualTo(Period.BEFORE);
    assertThat(bins.period(5_001)).isEqualTo(Period.DURING);
    assertThat(bins.period(6_000)).isEqualTo(Period.DURING);
    assertThat(bins.period(6_001)).isEqualTo(Period.AFTER);
  }
}
