package io.entrain.result.figure;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.perturbation.PerturbationChoice.Change;
import org.junit.jupiter.api.Test;

class PerturbationFiguresTest {
  @Test
  void shouldSayWhoseRatesAreShown() {
    assertThat(PerturbationFigures.captions(Change.parse("silence", "25%"), "silence 25%, 0 to 1 s", false))
        .containsExactly("silence 25%, 0 to 1 s: effect on the other neurons");
    assertThat(PerturbationFigures.captions(Change.parse("cut", "from.neuron < 5"), "cut from.neuron < 5, 0 to 1 s", false))
        .containsExactly("cut from.neuron < 5, 0 to 1 s");
  }

  @Test
  void shouldWarnOfEffectsThatTheRecordingMayNotDetermine() {
    assertThat(PerturbationFigures.captions(Change.parse("silence", "25%"), "silence 25%, 0 to 1 s", true).getLast())
        .startsWith("Do not rely on it");
  }
}
