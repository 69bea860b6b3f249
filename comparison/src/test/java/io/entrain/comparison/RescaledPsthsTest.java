package io.entrain.comparison;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RescaledPsthsTest {
  private static final int NEURONS = 200;
  private static final SpikeTrains RECORDED = poisson(1, 60, 10, 50);

  /** Trials of 400 ms, with one rate in the first half and another in the second. */
  private static SpikeTrains poisson(int seed, int trials, double earlyHz, double lateHz) {
    SplittableRandom random = new SplittableRandom(seed);
    return new SpikeTrains(NEURONS, 400, Stream.generate(() -> {
      int[] fired =
          IntStream.range(0, 400 * NEURONS).filter(i -> 1000 * random.nextDouble() < (i < 200 * NEURONS ? earlyHz : lateHz)).toArray();
      return new SpikeTrains.Trial(
          0, 0, Arrays.stream(fired).map(i -> i / NEURONS).asDoubleStream().toArray(),
          Arrays.stream(fired).map(i -> i % NEURONS).toArray());
    }).limit(trials).toList());
  }

  @ParameterizedTest
  @CsvSource({"10, 50, 1", "4, 20, 1", "40, 80, 0.75", "12, 12, 0", "0, 0, 0", "40, 20, -1.25"})
  void shouldScoreTheShapeOfFewTrialsWhateverTheirMeanRate(double earlyHz, double lateHz, double expected) {
    double[] ratesPerMs = new double[NEURONS];
    Arrays.fill(ratesPerMs, 0.03);
    RescaledPsths psths = new RescaledPsths(poisson(2, 12, earlyHz, lateHz), ratesPerMs, 50);
    assertThat(psths.score(List.of(SessionTrials.of(RECORDED)), 0)).isCloseTo(expected, within(0.06));
  }
}
