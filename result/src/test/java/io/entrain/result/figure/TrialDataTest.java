package io.entrain.result.figure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.training.metrics.SyntheticResults;
import io.entrain.training.metrics.TestResults;
import io.entrain.training.metrics.TrialData;
import org.junit.jupiter.api.Test;

final class TrialDataTest {
  @Test
  void shouldInterpolateBetweenTrials() {
    TestResults results = SyntheticResults.of(2, 4, 1);
    float[] currents = {4, 1, 3, 2};
    for (int trial = 0; trial < 4; trial++) {
      results.tasks().get(0).trials().get(trial).currents()[7][1] = currents[trial];
    }
    TrialData.Quartiles quartiles = TrialData.Quartiles.of(results, 0, 1);
    assertThat(quartiles.lower()[7]).isCloseTo(1.75, within(1e-12));
    assertThat(quartiles.median()[7]).isCloseTo(2.5, within(1e-12));
    assertThat(quartiles.upper()[7]).isCloseTo(3.25, within(1e-12));
  }

  @Test
  void shouldEqualTheTrialIfThereIsOnlyOne() {
    TestResults results = SyntheticResults.of(1, 1, 1);
    TrialData.Quartiles quartiles = TrialData.Quartiles.of(results, 0, 0);
    assertThat(quartiles.median()).containsExactly(results.tasks().get(0).trials().get(0).current(0));
    assertThat(quartiles.lower()).containsExactly(quartiles.upper());
  }

  @Test
  void shouldSkipTrialsWithoutAValueAndBeNaNIfNoneHasOne() {
    TestResults results = SyntheticResults.of(1, 2, 1);
    results.tasks().get(0).trials().get(0).currents()[3][0] = Float.NaN;
    results.tasks().get(0).trials().get(0).currents()[4][0] = Float.NaN;
    results.tasks().get(0).trials().get(1).currents()[4][0] = Float.NaN;
    TrialData.Quartiles quartiles = TrialData.Quartiles.of(results, 0, 0);
    assertThat(quartiles.median()[3]).isEqualTo(results.tasks().get(0).trials().get(1).currents()[3][0]);
    assertThat(quartiles.median()[4]).isNaN();
  }
}
