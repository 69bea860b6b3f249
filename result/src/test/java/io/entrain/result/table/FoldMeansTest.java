package io.entrain.result.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.attributes.AttributeTable;
import java.util.List;
import org.junit.jupiter.api.Test;

class FoldMeansTest {
  /** All shares are in per cent, and the explainable one has an error of 4. */
  private static FoldMeans.Row row(int fold, double explainable, double explained) {
    AttributeTable table = AttributeTable.ofRows(1).with("explainable", new double[] {explainable})
        .with("explainable_error", new double[] {4}).with("explained", new double[] {explained});
    return new FoldMeans.Row(fold, table, 0);
  }

  @Test
  void shouldSumTheVariancesOfAllFoldsAlsoOfThoseWithoutAClearSignal() {
    FoldMeans means = new FoldMeans(List.of(row(1, 12, 50), row(2, 6, 100), row(3, 2, 300)));
    assertThat(means.explained().mean()).isCloseTo(18.0 / 20, within(1e-12));
  }

  @Test
  void shouldAverageTheSeedsOfAFoldBeforeItComputesTheError() {
    FoldMeans means = new FoldMeans(List.of(row(1, 20, 40), row(1, 20, 80), row(2, 20, 70), row(2, 20, 90)));
    assertThat(means.explained().mean()).isCloseTo(0.7, within(1e-12));
    assertThat(means.explained().error()).isCloseTo(0.1, within(1e-12));
  }

  @Test
  void shouldCancelWhatTwoScoresShareInTheErrorOfTheirDifference() {
    FoldMeans own = new FoldMeans(List.of(row(1, 20, 40), row(1, 20, 44), row(2, 20, 94)));
    FoldMeans other = new FoldMeans(List.of(row(1, 20, 40), row(2, 20, 90)));
    assertThat(own.hasSameTrials(other)).isTrue();
    assertThat(own.minus(other).mean()).isCloseTo(0.03, within(1e-12));
    assertThat(own.minus(other).error()).isCloseTo(0.01, within(1e-12));
    assertThat(own.pairs(other).getFirst().difference()).isCloseTo(0.02, within(1e-12));
  }

  @Test
  void shouldGiveNoPairOfScoresForAFoldWithoutAClearSignal() {
    FoldMeans means = new FoldMeans(List.of(row(1, 22, 50), row(2, 2, 300)));
    assertThat(means.pairs(means)).extracting(FoldMeans.Pair::difference).containsExactly(0.0, Double.NaN);
  }

  @Test
  void shouldKnowScoresOfOtherTrials() {
    FoldMeans own = new FoldMeans(List.of(row(1, 20, 40), row(2, 20, 90)));
    assertThat(own.hasSameTrials(new FoldMeans(List.of(row(1, 20, 40), row(2, 21, 90))))).isFalse();
    assertThat(own.hasSameTrials(new FoldMeans(List.of(row(1, 20, 40))))).isFalse();
  }

  @Test
  void shouldHaveNoMeanWithoutASignal() {
    assertThat(new FoldMeans(List.of(row(1, 9, 50), row(2, 1, 400))).explained().mean()).isNaN();
  }

  @Test
  void shouldIncludeAFoldWithoutExplainableVariance() {
    AttributeTable hidden = row(2, -2, Double.NaN).table().with("explained_of_total", new double[] {2});
    FoldMeans means = new FoldMeans(List.of(row(1, 22, 50), new FoldMeans.Row(2, hidden, 0)));
    assertThat(means.explained().mean()).isCloseTo(13.0 / 20, within(1e-12));
  }

  @Test
  void shouldLeaveOutAFoldWithTooFewTrialsToEstimateItsNoise() {
    FoldMeans means = new FoldMeans(List.of(row(1, 20, 50), row(2, Double.NaN, Double.NaN)));
    assertThat(means.fits()).isOne();
    assertThat(means.explained().mean()).isCloseTo(0.5, within(1e-12));
  }
}
