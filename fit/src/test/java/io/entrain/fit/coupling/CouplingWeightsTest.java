package io.entrain.fit.coupling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.engine.linalg.SparseMatrix;
import io.entrain.input.RicciardiTransfer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Two neurons, whose traces have a standard deviation of 10 Hz. */
final class CouplingWeightsTest {
  private static final RicciardiTransfer CELL = new RicciardiTransfer(0.65, 10, 1, 0);
  private static final double TRACE_DEVIATION = 0.01;

  private final List<String> warnings = new ArrayList<>();
  private RicciardiTransfer cell = CELL;

  private double[][] weights(double forward, double backward, double secondHz, double coincidence) {
    SparseMatrix incoming = new SparseMatrix(new int[][] {{1}, {0}}, new double[][] {{backward}, {forward}});
    Couplings couplings = new Couplings(
        40, incoming, new int[2], false, new double[] {10, secondHz}, incoming.map((_, _, _) -> coincidence),
        new double[] {1000 * TRACE_DEVIATION * backward, 1000 * TRACE_DEVIATION * forward}, Optional.of(incoming), 0.01, 0.001);
    return CouplingWeights.of(couplings, new RicciardiTransfer[] {cell, cell}, new CouplingWeights.MaxLoopGain(0.6, 1), warnings::add)
        .toDense();
  }

  /** By how much the rate of a cell changes with a small current, per Hz of the trace. */
  private static double gain(double weight, double rateHz) {
    double traceHz = 0.01;
    return (CELL.rate(CELL.meanInput(rateHz) + weight * traceHz / 1000) - rateHz) / traceHz;
  }

  @Test
  void shouldGiveTheCurrentThatChangesTheRateAsTheCouplingDoes() {
    assertThat(gain(weights(0.5, 0.2, 10, 1)[1][0], 10)).isCloseTo(0.5, within(0.005));
    assertThat(warnings).isEmpty();
  }

  /** The coupling would make the rate of 0.2 Hz fluctuate by 5 Hz. */
  @Test
  void shouldNotLetANearlySilentNeuronFluctuateByMoreThanItsRate() {
    assertThat(1000 * TRACE_DEVIATION * gain(weights(0.5, 0, 0.2, 1)[1][0], 0.2)).isCloseTo(0.2, within(0.01));
  }

  @Test
  void shouldGiveASilentNeuronNoInputs() {
    assertThat(weights(0.1, 0.1, 0, 1)[1]).containsOnly(0);
  }

  /** The loop has a gain of 0.5 at the mean rates, but its neurons fire together at 40 Hz. */
  @Test
  void shouldWeakenALoopThatIsUnstableWhileItsNeuronsFireTogether() {
    assertThat(gain(weights(0.5, 0.5, 10, 4)[1][0], 40)).isCloseTo(0.6, within(0.02));
    assertThat(warnings).singleElement().asString().contains("among 2 of the 2 neurons", "to 0.6", "too small");
  }

  /** The loop has a gain of 0.3 at the recorded rates, but the slopes of its cells are several times as steep in a burst. */
  @Test
  void shouldWeakenALoopThatWouldRunAwayAtHighRates() {
    double[][] weights = weights(0.1, 0.9, 1, 1);
    assertThat(Math.sqrt(gain(weights[1][0], 150) * gain(weights[0][1], 150))).isCloseTo(1, within(0.03));
    assertThat(warnings).hasSize(1);
  }

  @Test
  void shouldAcceptBurstsThatAreFasterThanTheRefractoryPeriodPermits() {
    cell = new RicciardiTransfer(0.65, 10, 1, 0, 10);
    assertThat(weights(0.5, 0.5, 10, 50)[1][0]).isPositive();
  }

  @Test
  void shouldKeepACouplingOutsideOfLoopsHoweverItsNeuronsFireTogether() {
    assertThat(weights(0.9, 0, 10, 4)).isDeepEqualTo(weights(0.9, 0, 10, 1));
  }
}
