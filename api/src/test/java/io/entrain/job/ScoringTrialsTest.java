package io.entrain.job;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ScoringTrialsTest {
  @Test
  void shouldSimulateSixteenTrialsForEachScoredOne() {
    assertThat(ScoringTrials.of(22, 2, 61, 1, 50_000)).isEqualTo(176);
  }

  @Test
  void shouldSimulateFewerTrialsOfLargeRecordings() {
    assertThat(ScoringTrials.of(30, 2, 100, 2.5, 50_000)).isEqualTo(100);
  }

  @Test
  void shouldStayWithinItsBounds() {
    assertThat(ScoringTrials.of(60, 4, 10_000, 1, 50_000)).isEqualTo(50);
    assertThat(ScoringTrials.of(0, 1, 10, 1, 50_000)).isEqualTo(50);
    assertThat(ScoringTrials.of(1000, 1, 10, 1, 50_000)).isEqualTo(400);
  }
}
