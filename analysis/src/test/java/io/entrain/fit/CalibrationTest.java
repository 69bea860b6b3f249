package io.entrain.fit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CalibrationTest {
  /** Two rows of two neurons; only the first neuron has a bias. */
  @Test
  void shouldDoubleOnlyTheBiasOfEachNeuronForTheHalfStep() {
    assertThat(Calibration.withWholeBias(new float[] {3, 1, 1, -1}, new float[] {10, 30, 30, 30}, new double[] {0.1, 0}, 1))
        .containsExactly(4, 1, 4, -1);
  }
}
