package io.entrain.training.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.config.Precision;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.simulation.ConditionSums;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class TestCorrelationsTest {
  private static final double[] TARGET = {1, 2, 3, 4};
  private static final NeuronRange BOTH = new NeuronRange(0, 2);

  @Test
  void shouldDistinguishSingleTrialsFromTheirMean() {
    NeuronTable targets = targets(1);
    ConditionSums.Builder sums = new ConditionSums.Builder(targets);
    sums.add(currents(2, 1, 4, 3));
    sums.add(currents(0, 3, 2, 5));
    TestCorrelations correlations = TestCorrelations.of(List.of(sums.build()), targets, _ -> true, Optional.empty());
    assertThat(correlations.singleTrials()[0]).isCloseTo((0.6 + 7 / Math.sqrt(65)) / 2, within(1e-12));
    assertThat(correlations.meanOfTrials()[0]).isCloseTo(1, within(1e-9));
  }

  @Test
  void shouldMeasureCurrentsOfAnyUnit() {
    NeuronTable targets = targets(1e-12);
    ConditionSums.Builder sums = new ConditionSums.Builder(targets);
    sums.add(currents(1e-12, 2e-12, 4e-12, 3e-12));
    sums.add(currents(1e-12, 2e-12, 4e-12, 3e-12));
    TestCorrelations correlations = TestCorrelations.of(List.of(sums.build()), targets, _ -> true, Optional.empty());
    assertThat(correlations.meanOfTrials()[0]).isCloseTo(0.8, within(1e-9));
    assertThat(correlations.explained().orElseThrow().shares()[0]).isCloseTo(1 - 2 / 5.0, within(1e-6));
  }

  /** The noise of the trials, 1 in each row, is not part of the error. */
  @Test
  void shouldTakeTheNoiseOfTrialsOutOfTheExplainedVariance() {
    NeuronTable targets = targets(1);
    ConditionSums.Builder sums = new ConditionSums.Builder(targets);
    sums.add(currents(2, 1, 4, 3));
    sums.add(currents(0, 3, 2, 5));
    assertThat(TestCorrelations.of(List.of(sums.build()), targets, _ -> true, Optional.empty()).explained().orElseThrow().errors()[0])
        .isCloseTo(-1, within(1e-6));
  }

  /** The noise of each half cancels, and leaves the error of 1 in each row. Taken as independent, the trials would give 1 - 4 / 3. */
  @Test
  void shouldNotSubtractNoiseThatAntitheticPairsHaveCancelled() {
    NeuronTable targets = targets(1);
    ConditionSums.Builder half = new ConditionSums.Builder(targets);
    half.add(currents(4, 1, 6, 3));
    half.add(currents(0, 5, 2, 7));
    TestCorrelations correlations = TestCorrelations.of(List.of(half.build(), half.build()), targets, _ -> true, Optional.empty());
    assertThat(correlations.explained().orElseThrow().errors()[0]).isCloseTo(1, within(1e-6));
  }

  @Test
  void shouldNotKnowTheExplainedVarianceAfterOneTrial() {
    NeuronTable targets = targets(1);
    ConditionSums.Builder sums = new ConditionSums.Builder(targets);
    sums.add(currents(1, 2, 3, 4));
    assertThat(TestCorrelations.of(List.of(sums.build()), targets, _ -> true, Optional.empty()).explained()).isEmpty();
  }

  @Test
  void shouldLeaveOutNeuronsThatAreNotTrainedOrConstant() {
    NeuronTable targets = targets(1);
    ConditionSums.Builder sums = new ConditionSums.Builder(targets);
    sums.add(currents(2, 1, 4, 3));
    assertThat(TestCorrelations.of(List.of(sums.build()), targets, neuron -> neuron > 0, Optional.empty()).singleTrials())
        .containsOnly(Double.NaN);
    assertThat(TestCorrelations.of(List.of(sums.build()), targets, neuron -> neuron > 0, Optional.empty()).meanOfTrials())
        .containsOnly(Double.NaN);
  }

  @Test
  void shouldInterpolateQuartilesOverNeuronsWithACorrelation() {
    assertThat(TestCorrelations.Summary.of(new double[] {0.5, Double.NaN, 0.125, 0.25, 1}))
        .isEqualTo(new TestCorrelations.Summary(4, 0.46875, 0.21875, 0.375, 0.625));
    assertThat(TestCorrelations.Summary.of(new double[] {Double.NaN}).neurons()).isZero();
  }

  /** Targets of two neurons. */
  private static NeuronTable targets(double scale) {
    RealArray[] rows = new RealArray[TARGET.length];
    for (int row = 0; row < rows.length; row++) {
      rows[row] = RealArray.copyOf(Precision.FLOAT64, new double[] {scale * TARGET[row], scale * TARGET[row]}, 2);
    }
    return new NeuronTable(BOTH, rows);
  }

  /** Currents of the first neuron; the second one has a constant current. */
  private static double[][] currents(double... rows) {
    double[][] table = new double[rows.length][];
    for (int row = 0; row < rows.length; row++) {
      table[row] = new double[] {rows[row], 0.5};
    }
    return table;
  }
}
