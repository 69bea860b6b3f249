package io.entrain.fit.coupling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.comparison.SpikeTrains;
import io.entrain.fit.coupling.CouplingEstimate.Determined;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

final class HeldOutTrialsTest {
  private static final int FOLD = 2;
  private static final PoissonNetwork NETWORK = new PoissonNetwork(10);

  private static HeldOutTrials heldOut;
  private static Couplings estimated;

  @BeforeAll
  static void record() {
    for (int to = 1; to < 10; to++) {
      NETWORK.couplings[to][to - 1] = 0.4;
    }
    SpikeTrains recorded = NETWORK.trials(200);
    heldOut = new HeldOutTrials(recorded, FOLD);
    estimated = ((Determined) CouplingEstimatorTest.estimate(recorded.select(trial -> trial.fold() != FOLD - 1))).couplings();
  }

  private static SingleTrialScore score(double[][] weights) {
    return heldOut.score(estimated.tauMs(), estimated.incoming(), List.of(new SynapticWeights(PoissonNetwork.TAU_MS, weights)));
  }

  @Test
  void shouldGiveTheTrueWeightsAboutTheBestScore() {
    SingleTrialScore score = score(NETWORK.couplings);
    assertThat(score.couplings()).isGreaterThan(0.03);
    assertThat(score.network()).isCloseTo(score.couplings(), within(0.01));
    assertThat(score.isDetermined()).isTrue();
  }

  @Test
  void shouldNotDependOnTheScaleOfTheWeights() {
    double[][] scaled = Arrays.stream(NETWORK.couplings).map(row -> Arrays.stream(row).map(w -> 30 * w).toArray()).toArray(double[][]::new);
    assertThat(score(scaled).network()).isCloseTo(score(NETWORK.couplings).network(), within(1e-12));
  }

  @Test
  void shouldGiveOtherWeightsThatExplainTheSameMeansNoScore() {
    double[][] other = new double[10][10];
    for (int to = 0; to < 10; to++) {
      other[to][(to + 5) % 10] = 1;
    }
    SingleTrialScore score = score(other);
    assertThat(score.network()).isCloseTo(0, within(0.02));
    assertThat(score.isDetermined()).isFalse();
  }

  @Test
  void shouldSayThatNoTrialsWereHeldOut() {
    assertThat(heldOut.exist()).isTrue();
    assertThat(new HeldOutTrials(NETWORK.trials(4), 6).exist()).isFalse();
  }
}
