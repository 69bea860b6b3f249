package io.entrain.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.perturbation.Estimate;
import java.util.List;
import org.junit.jupiter.api.Test;

class EffectChecksTest {
  /** Single trials show the predicted change, and only forward in time. */
  private static final Evidence CLEAR = new Evidence(10, 2, new Estimate(2, 0.1), new Estimate(0, 0.1), new Estimate(0.8, 0.05), 0.2);

  @Test
  void shouldNotDoubtTheSignOfDrivingIfTheRecordingShowsTheLocalLoop() {
    assertThat(EffectChecks.ofDriving(List.of(CLEAR, CLEAR, CLEAR), group -> group < 2)).containsOnly(Reason.SIGN_ONLY);
  }

  @Test
  void shouldDoubtTheEffectsOfDrivingAWholeArea() {
    assertThat(EffectChecks.ofDriving(List.of(CLEAR, CLEAR), group -> group == 0))
        .containsExactly(Reason.UNKNOWN_FEEDBACK, Reason.UNKNOWN_FEEDBACK);
  }
}
