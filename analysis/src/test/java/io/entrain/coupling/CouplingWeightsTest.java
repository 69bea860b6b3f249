package io.entrain.coupling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.input.RicciardiTransfer;
import java.util.Collections;
import org.junit.jupiter.api.Test;

final class CouplingWeightsTest {
  private static final RicciardiTransfer CELL = new RicciardiTransfer(0.65, 10, 1, 0);

  private static double[][] weights(double... ratesHz) {
    double[][] incoming = new double[ratesHz.length][ratesHz.length];
    for (double[] row : incoming) {
      row[0] = 0.02;
    }
    RicciardiTransfer[] cells = Collections.nCopies(ratesHz.length, CELL).toArray(RicciardiTransfer[]::new);
    return CouplingWeights.of(new Couplings(40, incoming, new int[ratesHz.length], false, ratesHz, incoming, 0.01, 0.001), cells);
  }

  @Test
  void shouldGiveTheCurrentThatChangesTheRateAsTheCouplingDoes() {
    double weight = weights(10, 10, 10)[1][0];
    double trace = 0.05;
    double change = CELL.rate(CELL.meanInput(10) + weight * trace) - 10;
    assertThat(change).isCloseTo(0.02 * trace * 1000, within(0.05));
  }

  @Test
  void shouldLimitWeightsOntoNearlySilentNeurons() {
    double[][] weights = weights(10, 10, 10, 0.01, 0);
    double error = Math.sqrt(0.01 / 10);
    assertThat(weights[3][0] * error).isCloseTo(2 * weights[1][0], within(1e-9));
    assertThat(weights[4][0]).isFinite();
  }
}
