package io.entrain.fit.coupling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.engine.linalg.SparseMatrix;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class FluctuationCovarianceTest {
  private static final int NEURONS = 35;
  private static final double TAU_MS = 40;

  private final BinnedTrials trials = BinnedTrials.of(new PoissonNetwork(NEURONS).trials(60));
  private final ExpectedCounts expected = new ExpectedCounts(trials, _ -> true);
  private final FluctuationCovariance covariance = new FluctuationCovariance(expected);

  private FluctuationCovariance.OfTraces dense() {
    return covariance.ofTraces(TAU_MS, SparseMatrix.densePattern(NEURONS));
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
      Arrays.stream(traces).forEach(new SpikeTrace(TAU_MS)::apply);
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
    assertEqual(dense().ofTraces().toDense(), products(true));
  }

  @Test
  void shouldSumProductsOfRatesAndTracesOverAllBins() {
    assertEqual(dense().withRates().toDense(), products(false));
  }

  @Test
  void shouldGiveTheRowsOfSomeNeuronsAsThoseOfAll() {
    double[][] all = dense().withRates().toDense();
    SparseMatrix some = covariance.ofRatesWithTraces(TAU_MS, NeuronPairs.rows(new int[] {NEURONS - 1, 1}, NEURONS));
    assertThat(some.stored()).isEqualTo(2 * NEURONS);
    assertThat(some.row(NEURONS - 1)).containsExactly(all[NEURONS - 1]);
    assertThat(some.row(1)).containsExactly(all[1]);
  }

  @Test
  void shouldGiveSomePairsTheBitsThatTheyHaveAmongAll() {
    int[][] sets = IntStream.range(1, NEURONS).mapToObj(i -> IntStream.of(i, 1 + i * i % (NEURONS - 1)).distinct().sorted().toArray())
        .toArray(int[][]::new);
    int[][] pairs = NeuronPairs.within(sets, NEURONS);
    FluctuationCovariance.OfTraces some = covariance.ofTraces(TAU_MS, pairs);
    assertThat(some.ofTraces().stored()).isLessThan(3 * NEURONS);
    assertThat(some.ofTraces().values()).isDeepEqualTo(dense().ofTraces().select(pairs).values());
    assertThat(covariance.errors(some, pairs).coincidence().values())
        .isDeepEqualTo(covariance.errors(dense(), SparseMatrix.densePattern(NEURONS)).coincidence().select(pairs).values());
  }
}
