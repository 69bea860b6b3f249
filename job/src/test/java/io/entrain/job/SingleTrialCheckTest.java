package io.entrain.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SingleTrialCheckTest {
  @Test
  void shouldCountTheSessionsOfEachReason() {
    assertThat(SingleTrialCheck.describe(List.of("it has few trials", "it has a single neuron", "it has a single neuron"), 4))
        .isEqualTo("in 2 of 4 checked sessions, it has a single neuron; in 1 of 4 checked sessions, it has few trials");
  }
}
