package io.entrain.fit.calibration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;

class LearnedStimulationTest {
  private static final double[] MEASURED_HZ = {2, 1, 3};
  private static final double[] EXPECTED_HZ = {10, 20, 30};

  @Test
  void shouldTakeOnlyTheMeanFromFewSpikes() {
    assertThat(LearnedStimulation.shrink(MEASURED_HZ, EXPECTED_HZ, 1)).containsExactly(new double[] {1, 2, 3}, within(1e-9));
  }

  @Test
  void shouldBelieveManySpikes() {
    assertThat(LearnedStimulation.shrink(MEASURED_HZ, EXPECTED_HZ, 1000)).containsExactly(MEASURED_HZ, within(0.01));
  }

  @Test
  void shouldLeaveASilentAreaSilent() {
    assertThat(LearnedStimulation.shrink(new double[3], EXPECTED_HZ, 1)).containsOnly(0);
  }
}
