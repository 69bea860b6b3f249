package io.entrain.comparison;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.comparison.SpikeTrains.Trial;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Binned responses with a variance of 1/2. Half of the neurons fire more and more during the session, and the others less and less. */
class DriftTest {
  private static final int NEURONS = 10;
  private static final int BINS = 8;
  private static final double BIN_MS = 50;
  private static final int TRIALS = 100;

  private static int interleaved(int trial) {
    return trial / 2 % 5;
  }

  private static int contiguous(int trial) {
    return trial * 5 / TRIALS;
  }

  /** {@code change}: that of a count from the first trial to the last. {@code sharedNoise}: its standard deviation for all neurons. */
  private static Drift drift(int seed, double change, double noise, double sharedNoise, IntUnaryOperator fold) {
    SplittableRandom random = new SplittableRandom(seed);
    double[] timesMs = IntStream.range(0, BINS * NEURONS).mapToDouble(i -> (Math.floorDiv(i, NEURONS) + 0.5) * BIN_MS).toArray();
    int[] neurons = IntStream.range(0, BINS * NEURONS).map(i -> i % NEURONS).toArray();
    List<Trial> trials = new ArrayList<>();
    for (int trial = 0; trial < TRIALS; trial++) {
      double shared = sharedNoise * random.nextGaussian();
      double[] counts = new double[neurons.length];
      for (int i = 0; i < counts.length; i++) {
        double response = Math.sin(2 * Math.PI * (timesMs[i] / (BINS * BIN_MS) + 0.618 * neurons[i] + 0.5 * (trial % 2)));
        counts[i] = 20 + response + (neurons[i] % 2 == 0 ? change : -change) * trial / TRIALS + shared + noise * random.nextGaussian();
      }
      trials.add(new Trial(trial % 2, fold.applyAsInt(trial), timesMs, neurons, counts));
    }
    return Drift.of(new SpikeTrains(NEURONS, BINS * BIN_MS, BIN_MS, trials), 1, BINS, BIN_MS);
  }

  /** The means of the five blocks differ from those of the others by 0, 1/4 and 1/2 of the change: by 1/8 of its square on average. */
  @Test
  void shouldGiveTheScoreThatAKnownDriftLeavesToContiguousFolds() {
    Drift drift = drift(1, 4, 0.2, 0, DriftTest::interleaved);
    assertThat(drift.isEvident()).isTrue();
    assertThat(drift.contiguous().score()).isCloseTo(1 - 4 * 4 / 8.0 / 0.5, within(0.15));
    assertThat(drift.interleaved().score()).isCloseTo(1, within(0.1));
  }

  @ParameterizedTest
  @CsvSource({"4, 0", "1, 2"})
  void shouldNotTakeNoiseForDrift(double noise, double sharedNoise) {
    assertThat(IntStream.range(0, 60).mapToObj(seed -> drift(seed, 0, noise, sharedNoise, DriftTest::contiguous)))
        .noneMatch(Drift::isEvident);
  }

  @Test
  void shouldNotMentionADriftThatHardlyLowersTheScore() {
    assertThat(drift(1, 0.4, 0.1, 0, DriftTest::contiguous).isEvident()).isFalse();
  }

  @Test
  void shouldExplainALowBaselineOnlyInABlockOfTrials() {
    assertThat(drift(1, 4, 1, 0, DriftTest::contiguous).explains(-2)).isTrue();
    assertThat(drift(1, 4, 1, 0, DriftTest::contiguous).explains(0.9)).isFalse();
    assertThat(drift(1, 4, 1, 0, DriftTest::interleaved).explains(-2)).isFalse();
  }

  @Test
  void shouldAverageTheScoresOfPooledSessions() {
    Drift drifting = drift(1, 4, 0.2, 0, DriftTest::interleaved);
    Drift pooled = Drift.join(List.of(drifting, drift(2, 0, 0.2, 0, DriftTest::interleaved)));
    assertThat(pooled.isEvident()).isTrue();
    assertThat(pooled.contiguous().score()).isCloseTo((drifting.contiguous().score() + 1) / 2, within(0.1));
  }
}
