package io.entrain.perturbation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.engine.linalg.Vectors;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SignificanceTest {
  @ParameterizedTest
  @CsvSource({"2, 4.550026e-2", "3, 2.699796e-3", "5, 5.733031e-7", "8, 1.244192e-15"})
  void shouldBeJustAboveTheTailsOfTheNormalDistribution(double score, double tails) {
    assertThat(Significance.ofScore(score)).isBetween(tails, 1.004 * tails);
  }

  @Test
  void shouldAdjustPValuesByTheirRankAmongTheTests() {
    double[][] qValues = Significance.qValues(new double[][] {{0.01, Double.NaN, 0.04}, {0.03, 0.5, 0.01}});
    assertThat(qValues[0][1]).isNaN();
    assertThat(new double[] {qValues[0][0], qValues[0][2]}).containsExactly(new double[] {0.025, 0.05}, within(1e-12));
    assertThat(qValues[1]).containsExactly(new double[] {0.05, 0.5, 0.025}, within(1e-12));
  }

  /** All rows share their undisturbed trials, as in a screen. Half of the units fire so rarely that few pairs differ. */
  private static List<CountDifferences> rowsWithoutEffects(int rows, int units, int pairs) {
    SplittableRandom random = new SplittableRandom(1);
    Supplier<TrialResponse> trial = () -> {
      short[][] counts = new short[1][units];
      for (int unit = 0; unit < units; unit++) {
        double probability = unit % 2 == 0 ? 0.3 : 0.01;
        counts[0][unit] = (short) random.doubles(6).filter(draw -> draw < probability).count();
      }
      return new TrialResponse(counts, Map.of());
    };
    List<TrialResponse> alone = Stream.generate(trial).limit(pairs).toList();
    TimeBins bins = new TimeBins(1, new int[] {0, 100}, 0, 1);
    return Stream.generate(() -> new TrialPairs(bins, alone, Stream.generate(trial).limit(pairs).toList(), true).differences(0, 1))
        .limit(rows)
        .toList();
  }

  @Test
  void shouldFindNothingWhereManyChangesExceedTheirErrorsByChance() {
    List<CountDifferences> rows = rowsWithoutEffects(150, 200, 40);
    double[][] pValues =
        rows.stream().map(row -> Vectors.of(200, unit -> CountDifferences.pValue(List.of(row), unit))).toArray(double[][]::new);

    assertThat(rows.stream().map(CountDifferences::rateChange).flatMap(row -> IntStream.range(0, 200).mapToObj(row::of)))
        .filteredOn(Estimate::isBeyondErrors).hasSizeGreaterThan(30);
    assertThat(Stream.of(Significance.qValues(pValues)).flatMapToDouble(Arrays::stream))
        .allMatch(q -> q > ScreenResults.FALSE_DISCOVERY_RATE);
  }

  @ParameterizedTest
  @CsvSource({"2", "4", "9", "20"})
  void shouldNotTrustPairsThatAllDifferByOneSpikeMoreThanTheSignTestDoes(int pairs) {
    CountDifferences differences = new CountDifferences(pairs, new long[1], new long[] {pairs}, new long[] {pairs}, 1);
    assertThat(differences.rateChange().errorHz()).containsExactly(0);
    assertThat(CountDifferences.pValue(List.of(differences), 0)).isGreaterThan(0.95 * 2 * StrictMath.pow(0.5, pairs));
  }
}
