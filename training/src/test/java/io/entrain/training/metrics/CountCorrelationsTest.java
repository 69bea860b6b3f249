package io.entrain.training.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Random;
import org.junit.jupiter.api.Test;

class CountCorrelationsTest {
  private static final int TRIALS = 6;
  private static final int NEURONS = 9;

  /** Neuron 6 is not trained, neuron 7 always has the same number of spikes, neuron 8 is alone. */
  private static final int[] GROUPS = {0, 1, 0, 1, 1, 0, -1, 0, 2};

  private final int[][] counts = counts();

  private static int[][] counts() {
    Random random = new Random(5);
    int[][] counts = new int[TRIALS][NEURONS];
    for (int[] trial : counts) {
      int common = random.nextInt(5);
      for (int neuron = 0; neuron < NEURONS; neuron++) {
        trial[neuron] = neuron == 7 ? 4 : random.nextInt(8) + (neuron % 2) * common;
      }
    }
    return counts;
  }

  private double correlation(int a, int b) {
    double meanA = 0;
    double meanB = 0;
    for (int[] trial : counts) {
      meanA += (double) trial[a] / TRIALS;
      meanB += (double) trial[b] / TRIALS;
    }
    double products = 0;
    double squaresA = 0;
    double squaresB = 0;
    for (int[] trial : counts) {
      products += (trial[a] - meanA) * (trial[b] - meanB);
      squaresA += (trial[a] - meanA) * (trial[a] - meanA);
      squaresB += (trial[b] - meanB) * (trial[b] - meanB);
    }
    return products / Math.sqrt(squaresA * squaresB);
  }

  /** Mean over all pairs of neurons 0 to 5 and 8 that are, or are not, in one group. */
  private double mean(boolean sameGroup) {
    double sum = 0;
    int pairs = 0;
    for (int a = 0; a < NEURONS; a++) {
      for (int b = 0; b < a; b++) {
        boolean counted = a != 6 && a != 7 && b != 6 && b != 7;
        if (counted && (GROUPS[a] == GROUPS[b]) == sameGroup) {
          sum += correlation(a, b);
          pairs++;
        }
      }
    }
    return sum / pairs;
  }

  @Test
  void shouldAverageTheCorrelationsOfPairsWithinAndAcrossGroups() {
    CountCorrelations correlations = CountCorrelations.of(counts, GROUPS);
    assertThat(correlations.within()).isCloseTo(mean(true), within(1e-12));
    assertThat(correlations.across()).isCloseTo(mean(false), within(1e-12));
  }

  @Test
  void shouldHaveNoMeanWithoutPairs() {
    CountCorrelations correlations = CountCorrelations.of(counts, new int[] {0, -1, 1, -1, -1, -1, -1, -1, 2});
    assertThat(correlations.within()).isNaN();
    assertThat(correlations.across()).isCloseTo((correlation(0, 2) + correlation(0, 8) + correlation(2, 8)) / 3, within(1e-12));
  }
}
