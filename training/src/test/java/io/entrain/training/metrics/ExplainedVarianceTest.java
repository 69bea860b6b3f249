package io.entrain.training.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ExplainedVarianceTest {
  /** Three neurons: one is followed, one is not, and the variance of the last is so small that its share is far below all others. */
  private static final ExplainedVariance NEURONS =
      new ExplainedVariance(new double[] {0.1, 1, 0.01, Double.NaN}, new double[] {1, 1, 1e-6, 5});

  @Test
  void shouldNotLetANeuronOfSmallVarianceRuleTheShareOfAll() {
    assertThat(NEURONS.shares()).usingComparatorWithPrecision(1e-9).containsExactly(0.9, 0, -9999, Double.NaN);
    assertThat(NEURONS.share()).isCloseTo(1 - 1.11 / 2.000001, within(1e-12));
  }

  @Test
  void shouldNotLimitABadShare() {
    ExplainedSum sum = ExplainedSum.of(new ExplainedVariance(new double[] {300, 100}, new double[] {1, 1}), new double[2]);
    assertThat(sum.summary().mean()).isEqualTo(-199);
    assertThat(sum.summary().median()).isLessThan(-50);
  }

  @Test
  void shouldGiveTheSameBitsHoweverTheNetworkIsDivided() {
    double[] errors = IntStream.range(0, 1000).mapToDouble(i -> 1e-12 * Math.pow(1.03, i) / 3).toArray();
    double[] variances = IntStream.range(0, 1000).mapToDouble(i -> 1e-12 * Math.pow(1.03, i) / 7).toArray();
    Validation.Measure whole = ExplainedSum.of(new ExplainedVariance(errors, variances), errors).summary();
    ExplainedSum parts = ExplainedSum.NONE;
    for (int from : new int[] {992, 16, 0, 160}) {
      int to = from == 0 ? 16 : from == 16 ? 160 : from == 160 ? 992 : 1000;
      parts =
          parts.plus(
              ExplainedSum.of(
                  new ExplainedVariance(Arrays.copyOfRange(errors, from, to), Arrays.copyOfRange(variances, from, to)),
                  Arrays.copyOfRange(errors, from, to)));
    }
    assertThat(parts.summary()).isEqualTo(whole);
  }

  @Test
  void shouldFindTheQuartilesOfTheShares() {
    double[] errors = IntStream.rangeClosed(0, 1000).mapToDouble(i -> i / 500.0).toArray();
    double[] ones = Arrays.stream(errors).map(_ -> 1).toArray();
    Validation.Measure measure = ExplainedSum.of(new ExplainedVariance(errors, ones), ones).summary();
    assertThat(measure.lowerQuartile()).isCloseTo(-0.5, within(0.01));
    assertThat(measure.median()).isCloseTo(0, within(0.004));
    assertThat(measure.upperQuartile()).isCloseTo(0.5, within(0.004));
  }

  @Test
  void shouldScoreANeuronInTheConditionsInWhichItHasATarget() {
    ExplainedVariance undisturbed = new ExplainedVariance(new double[] {1, 1}, new double[] {4, 4});
    ExplainedVariance lit = new ExplainedVariance(new double[] {Double.NaN, 3}, new double[] {Double.NaN, 4});
    assertThat(ExplainedVariance.shareOver(List.of(undisturbed, lit), 0)).isEqualTo(0.75);
    assertThat(ExplainedVariance.shareOver(List.of(undisturbed, lit), 1)).isEqualTo(0.5);
  }
}
