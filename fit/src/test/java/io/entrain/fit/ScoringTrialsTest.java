package io.entrain.fit;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.fit.design.DesignOverrides;
import io.entrain.fit.design.FitDesign;
import io.entrain.fit.design.NetworkTraits;
import io.entrain.fit.design.TrialBudget;
import io.entrain.fit.method.FitMethod;
import io.entrain.fit.method.FitSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ScoringTrialsTest {
  private static final TrialBudget BUDGET =
      FitMethod.named("tiled").design(NetworkTraits.generated(true), FitSettings.parse("test_neuron_seconds=50000")).testTrials();

  @Test
  void shouldSimulateSixteenTrialsForEachScoredOne() {
    assertThat(ScoringTrials.of(22, 2, 61, 1, 1, BUDGET)).isEqualTo(176);
  }

  @Test
  void shouldSimulateFewerTrialsOfLargeRecordings() {
    assertThat(ScoringTrials.of(30, 2, 100, 2.5, 1, BUDGET)).isEqualTo(100);
  }

  @Test
  void shouldStayWithinItsBounds() {
    assertThat(ScoringTrials.of(60, 4, 10_000, 1, 1, BUDGET)).isEqualTo(50);
    assertThat(ScoringTrials.of(0, 1, 10, 1, 1, BUDGET)).isEqualTo(50);
    assertThat(ScoringTrials.of(1000, 1, 10, 1, 1, BUDGET)).isEqualTo(400);
  }

  @ParameterizedTest
  @CsvSource({"232, 463, 1.6, 696", "80, 10, 145, 80", "50, 10000, 4, 50"})
  void shouldTripleTheTrialsOfWeakResponsesUnlessTheyAreLongOrTheNetworkIsLarge(int usual, int neurons, double seconds, int trials) {
    FitDesign design = FitMethod.named("tiled").design(NetworkTraits.generated(true), DesignOverrides.NONE);
    assertThat(ScoringTrials.forWeakResponses(usual, neurons, seconds, design)).isEqualTo(trials);
  }
}
