package io.entrain.result.figure;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.perturbation.PerturbationChoice.Change;
import org.junit.jupiter.api.Test;

class PerturbationFiguresTest {
  @Test
  void shouldSayWhoseRatesAreShown() {
    assertThat(PerturbationFigures.captions(Change.parse("silence", "25%"), false))
        .containsExactly("silence 25%: effect on the other neurons");
    assertThat(PerturbationFigures.captions(Change.parse("cut", "from.neuron < 5"), false)).containsExactly("cut from.neuron < 5");
  }

  @Test
  void shouldWarnOfEffectsThatTheRecordingMayNotDetermine() {
    assertThat(PerturbationFigures.captions(Change.parse("silence", "25%"), true).getLast()).startsWith("Do not rely on it");
  }
}
