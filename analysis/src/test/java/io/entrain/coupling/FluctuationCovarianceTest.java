package io.entrain.coupling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class FluctuationCovarianceTest {
  private static final int NEURONS = 35;
  private static final double TAU_MS = 40;

  private final BinnedTrials trials = BinnedTrials.of(new PoissonNetwork(NEURONS).trials(60));
  private final ExpectedCounts expected = new ExpectedCounts(trials, all());
  private final FluctuationCovariance covariance = new FluctuationCovariance(expected, trials.bins());

  private boolean[] all() {
    boolean[] all = new boolean[trials.trials()];
    Arrays.fill(all, true);
    return all;
  }

  private double[][] fluctuations(int trial) {
    return IntStream.range(0, NEURONS).mapToObj(neuron -> expected.fluctuation(trial, neuron)).toArray(double[][]::new);
  }

  /** Sum of products over all bins, without use of the sparse spikes. */
  private double[][] products(boolean ofTraces) {
    double[][] sums = new double[NEURONS][NEURONS];
    for (int trial = 0; trial < trials.trials(); trial++) {
      double[][] counts = fluctuations(trial);
      double[][] traces = fluctuations(trial);
      new SpikeTrace(TAU_MS).apply(traces);
      for (int i = 0; i < NEURONS; i++) {
        for (int j = 0; j < NEURONS; j++) {
          for (int bin = 0; bin < trials.bins(); bin++) {
            sums[i][j] += (ofTraces ? traces[i][bin] : counts[i][bin] / SpikeCounts.BIN_MS) * traces[j][bin];
          }
        }
      }
    }
    return sums;
  }

  private void assertEqual(double[][] covariances, double[][] products) {
    for (int i = 0; i < NEURONS; i++) {
      for (int j = 0; j < NEURONS; j++) {
        assertThat(covariances[i][j] * expected.fluctuatingBins()).isCloseTo(products[i][j], within(1e-12));
      }
    }
  }

  @Test
  void shouldSumProductsOfTracesOverAllBins() {
    assertEqual(covariance.ofTraces(TAU_MS).ofTraces(), products(true));
  }

  @Test
  void shouldSumProductsOfRatesAndTracesOverAllBins() {
    assertEqual(covariance.ofTraces(TAU_MS).withRates(), products(false));
  }

  @Test
  void shouldGiveTheRowsOfSomeNeuronsAsThoseOfAll() {
    double[][] all = covariance.ofTraces(TAU_MS).withRates();
    double[][] some = covariance.ofCountsWithTraces(new int[] {NEURONS - 1, 1}, TAU_MS);
    assertThat(Arrays.stream(some[0]).map(value -> value / SpikeCounts.BIN_MS).toArray()).containsExactly(all[NEURONS - 1]);
    assertThat(Arrays.stream(some[1]).map(value -> value / SpikeCounts.BIN_MS).toArray()).containsExactly(all[1]);
  }
}
