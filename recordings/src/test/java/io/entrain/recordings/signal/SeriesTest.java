package io.entrain.recordings.signal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.engine.linalg.Vectors;
import io.entrain.recordings.SignalLayout;
import io.entrain.recordings.signal.Series.Cause;
import io.entrain.recordings.signal.Series.Gap;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Random rows are compared with the definitions of their steps. The window goes from 1 s to 1.5 s. */
class SeriesTest {
  private static final int STEPS = 100 + 2 * SignalLayout.MARGIN;

  private final SplittableRandom random = new SplittableRandom(1);

  @Test
  void shouldAverageFastSamplesThatAreNotLost() {
    for (int example = 0; example < 20; example++) {
      double[] values = Vectors.of(6000, _ -> random.nextInt(20) == 0 ? Double.NaN : random.nextDouble());
      Track track = Track.atRate(random.nextDouble(0.5), random.nextDouble(900, 3000), List.of(values));
      double[] steps = new SmoothSeries(track, 0, 0).steps(1, STEPS);
      int step = random.nextInt(STEPS);
      double mean = IntStream.range(0, values.length).filter(row -> SignalLayout.step(track.timesS()[row] - 1) == step)
          .mapToDouble(row -> values[row]).filter(Double::isFinite).average().orElseThrow();
      assertThat(steps[step]).isCloseTo(mean, within(1e-12));
    }
  }

  @Test
  void shouldFollowATurningAngleInAnyRangeAndAtAnyRate() {
    for (int example = 0; example < 40; example++) {
      double lowest = -90 * random.nextInt(3);
      double rateHz = example % 2 == 0 ? random.nextDouble(20, 190) : 2000;
      double[] angles = Vectors.of((int) (2 * rateHz), row -> 700 * row / rateHz % 360 + lowest);
      double[] steps = new SmoothSeries(Track.atRate(0, rateHz, List.of(angles)), 0, 360).steps(1, STEPS);
      for (int step = 0; step < STEPS; step++) {
        assertThat(Math.IEEEremainder(steps[step] - lowest - 700 * (1 + SignalLayout.timeS(step)), 360)).isCloseTo(0, within(0.2));
        assertThat(steps[step]).isBetween(lowest, lowest + 360);
      }
    }
  }

  @Test
  void shouldKeepTheAreaUnderAHeldValue() {
    for (int example = 0; example < 50; example++) {
      double[] timesS = random.doubles(random.nextInt(2, 400), 0, 2).sorted().toArray();
      timesS[0] = 0;
      double[] values = random.doubles(timesS.length).toArray();
      double area = IntStream.range(0, timesS.length).mapToDouble(
          row -> values[row] * (Math.clamp(row + 1 < timesS.length ? timesS[row + 1] : 2, 0.7, 1.8) - Math.clamp(timesS[row], 0.7, 1.8)))
          .sum();
      double[] steps = new HeldSeries(Track.of(timesS, List.of(values)), 0).steps(1, STEPS);
      assertThat(Vectors.sum(steps) * SignalLayout.STEP_S).isCloseTo(area, within(1e-6));
    }
  }

  @Test
  void shouldBridgeOnlyShortRunsOfLostSamples() {
    for (int lost : new int[] {9, 12}) {
      double[] values = Vectors.of(200, row -> row);
      Arrays.fill(values, 120, 120 + lost, Double.NaN);
      Track track = Track.atRate(0, 100, List.of(values));
      for (Series series : List.of(new SmoothSeries(track, 0, 0), new HeldSeries(track, 0))) {
        assertThat(series.gap(1, 1.5).stream().map(Gap::cause)).isEqualTo(lost == 9 ? List.of() : List.of(Cause.LOST));
        assertThat(series.gap(1.8, 2.3).map(Gap::cause)).hasValue(Cause.OUTSIDE);
      }
    }
  }

  @Test
  void shouldNotReachAcrossAGapInAMargin() {
    double[] timesS = Vectors.of(150, row -> (row < 70 ? row : row + 28) / 100.0);
    double[] steps = new SmoothSeries(Track.of(timesS, List.of(timesS)), 0, 0).steps(1, STEPS);
    assertThat(steps[0]).isEqualTo(0.98);
    assertThat(steps[STEPS - 1]).isEqualTo(1.77);
  }
}
