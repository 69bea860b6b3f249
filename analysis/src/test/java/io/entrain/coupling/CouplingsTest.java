package io.entrain.coupling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CouplingsTest {
  /** The eigenvalues of two neurons are the positive and the negative root of the product of their couplings. */
  @ParameterizedTest
  @CsvSource({"0.9, 0.4, 0.6", "1.2, 1.2, 1.2", "-0.5, -0.5, 0.5", "0.9, 0, 0", "0, 0, 0"})
  void shouldHaveTheLoopGainOfTheLeadingEigenvalue(double forward, double backward, double gain) {
    double[][] incoming = {{0, backward}, {forward, 0}};
    Couplings couplings = new Couplings(40, incoming, new int[2], false, new double[] {5, 5}, incoming, 0.01, 0.001);
    assertThat(couplings.loopGain()).isCloseTo(gain, within(0.02));
  }
}
