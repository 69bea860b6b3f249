package io.entrain.fit.calibration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CandidateNetworkTest {
  private final List<String> warnings = new ArrayList<>();

  private String choose(double slow, double fast, double coupled) {
    return CandidateNetwork.choose(
        List.of(
            new CandidateNetwork("slow", false, slow), new CandidateNetwork("fast", false, fast),
            new CandidateNetwork("coupled", true, coupled)),
        warnings::add).parameters();
  }

  @Test
  void shouldKeepCouplingsThatCostLittle() {
    assertThat(choose(0.2, 0.3, 0.21)).isEqualTo("coupled");
    assertThat(warnings).isEmpty();
  }

  @Test
  void shouldGiveUpCouplingsAndTakeAnotherTimeConstantOnlyIfItIsClearlyBetter() {
    assertThat(choose(0.2, 0.19, 1.5)).isEqualTo("slow");
    assertThat(warnings).singleElement().asString().contains("150 %", "20 %");
    assertThat(choose(0.2, 0.15, Double.NaN)).isEqualTo("fast");
  }
}
