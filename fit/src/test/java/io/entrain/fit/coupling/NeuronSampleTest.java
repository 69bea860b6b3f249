package io.entrain.fit.coupling;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NeuronSampleTest {
  @ParameterizedTest
  @ValueSource(doubles = {20, 40, 160})
  void shouldHaveTheTargetsAndTheirInputsButFewOthers(double tauMs) {
    PoissonNetwork network = new PoissonNetwork(60);
    Arrays.fill(network.tausMs, tauMs);
    network.couplings[50][3] = 0.6;
    network.couplings[50][41] = -0.6;
    network.couplings[7][22] = 0.6;
    network.couplings[30][31] = 0.6;
    BinnedTrials trials = BinnedTrials.of(network.trials(300));
    assertThat(NeuronSample.of(trials, new ExpectedCounts(trials, _ -> true), new int[] {7, 50}))
        .contains(3, 7, 22, 41, 50).isSorted().hasSizeLessThan(12);
  }
}
