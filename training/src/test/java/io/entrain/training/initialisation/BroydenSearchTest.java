package io.entrain.training.initialisation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;

class BroydenSearchTest {
  @Test
  void shouldFindTheTargetsIfMoreInputLowersTheRateOfInhibitoryNeurons() {
    BroydenSearch search = new BroydenSearch();
    double excitatory = 0;
    double inhibitory = 0;
    double[] errors = {};
    for (int round = 0; round < 8; round++) {
      errors = new double[] {0.4 + 2.5 * excitatory - 2 * inhibitory, 0.6 + 2 * excitatory - 0.5 * inhibitory};
      if (Math.abs(errors[0]) + Math.abs(errors[1]) < 0.01) {
        break;
      }
      double[] steps = search.step(errors);
      excitatory += steps[0];
      inhibitory += steps[1];
    }
    assertThat(errors).containsExactly(new double[] {0, 0}, within(0.01));
  }

  @Test
  void shouldKeepItsDirectionIfNoiseHasRaisedTheError() {
    BroydenSearch search = new BroydenSearch();
    assertThat(search.step(0.3)[0]).isNegative();
    assertThat(search.step(0.4)[0]).isNegative();
  }

  @Test
  void shouldLimitItsStepIfTheLastOneHadHardlyAnyEffect() {
    BroydenSearch search = new BroydenSearch();
    assertThat(search.step(0.3)).containsExactly(new double[] {-0.2}, within(1e-9));
    assertThat(search.step(0.299)).containsExactly(new double[] {-1.5 * 0.299}, within(1e-9));
  }
}
