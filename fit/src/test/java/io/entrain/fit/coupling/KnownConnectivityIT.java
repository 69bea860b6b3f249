package io.entrain.fit.coupling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.comparison.SpikeTrains;
import io.entrain.engine.linalg.SparseMatrix;
import io.entrain.fit.coupling.SimulatedSession.Drift;
import io.entrain.fit.coupling.SimulatedSession.Folds;
import io.entrain.fit.coupling.SimulatedSession.Spacing;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** From the conversion to the connectivity check, for a network whose weights are the estimated couplings. */
class KnownConnectivityIT {
  private static final int TRIALS = 150;
  private static final int SEEDS = 20;

  @TempDir
  Path folder;

  private SpikeTrains convert(SimulatedSession session, Folds folds) {
    return session.convert(folds, folder.resolve("session.h5"));
  }

  /** Empty if there are no couplings. */
  private static Optional<SingleTrialScore> check(SpikeTrains trials, int fold) {
    return CouplingEstimatorTest.estimate(trials.withoutFold(fold)).ifDetermined().map(
        found -> new HeldOutTrials(trials, fold)
            .score(found.tauMs(), found.incoming(), List.of(new SynapticWeights(found.tauMs(), found.incoming().toDense()))));
  }

  private long passes(Folds folds, IntFunction<SimulatedSession> ofSeed) {
    return IntStream.range(0, SEEDS)
        .filter(seed -> check(convert(ofSeed.apply(seed), folds), seed % 5 + 1).filter(SingleTrialScore::isDetermined).isPresent()).count();
  }

  @ParameterizedTest
  @CsvSource({"REGULAR_OVERLAP, NONE", "IRREGULAR_OVERLAP, NONE", "APART, SHARED_WALK"})
  void shouldFindNoCouplingsBetweenUnconnectedUnits(Spacing spacing, Drift drift) {
    assertThat(check(convert(new SimulatedSession(1, 3 * TRIALS, spacing, drift), Folds.INTERLEAVED), 1)).isEmpty();
  }

  /** Early trials respond to the events of their neighbours much more strongly than the PSTH says. */
  @Test
  void shouldFindNoCouplingsIfOverlappingResponsesFade() {
    SimulatedSession session = new SimulatedSession(1, TRIALS, Spacing.IRREGULAR_OVERLAP, Drift.FADING_RESPONSES);
    assertThat(check(convert(session, Folds.CONTIGUOUS), 2)).isEmpty();
  }

  @Test
  void shouldNotSeeTheCouplingsOfTheTrainingTrialsInAHeldOutBlock() {
    SimulatedSession session = new SimulatedSession(1, TRIALS, Spacing.APART, Drift.NONE).coupled(0.5, trial -> trial >= TRIALS / 4);
    SingleTrialScore score = check(convert(session, Folds.CONTIGUOUS), 1).orElseThrow();
    assertThat(score.network()).isCloseTo(0, within(0.02));
    assertThat(score.isDetermined()).isFalse();
  }

  /** Each unit excites all others, which predicts much if all rates drift together. */
  @Test
  void shouldAscribeWhatDriftPredictsToTheJitterControl() {
    SpikeTrains trials = convert(new SimulatedSession(1, TRIALS, Spacing.APART, Drift.SHARED_WALK), Folds.INTERLEAVED);
    double[][] weights = IntStream.range(0, trials.neurons())
        .mapToObj(to -> IntStream.range(0, trials.neurons()).mapToDouble(from -> from == to ? 0 : 1).toArray()).toArray(double[][]::new);
    SingleTrialScore score = new HeldOutTrials(trials, 1)
        .score(40, SparseMatrix.zeros(new int[trials.neurons()][0]), List.of(new SynapticWeights(40, weights)));
    assertThat(score.network()).isGreaterThan(0.03);
    assertThat(score.jitter()).isCloseTo(score.network(), within(0.015));
  }

  @Test
  void shouldPassConnectedUnitsInOverlappingWindows() {
    SimulatedSession session = new SimulatedSession(1, 3 * TRIALS, Spacing.REGULAR_OVERLAP, Drift.LINEAR).coupled(0.5, _ -> true);
    assertThat(check(convert(session, Folds.INTERLEAVED), 1).orElseThrow().isDetermined()).isTrue();
  }

  @Tag("slow")
  @ParameterizedTest
  @EnumSource
  void shouldPassUnconnectedUnitsInAtMostOneOfTwentySeeds(Spacing spacing) {
    for (Folds folds : Folds.values()) {
      for (Drift drift : Drift.values()) {
        assertThat(passes(folds, seed -> new SimulatedSession(seed, TRIALS, spacing, drift))).as("%s, %s", folds, drift)
            .isLessThanOrEqualTo(1);
      }
    }
  }

  /** Each session lasts about two minutes. With irregular overlap, the responses to other events hide couplings of this strength. */
  @Tag("slow")
  @ParameterizedTest
  @CsvSource({"APART, 170", "SLIGHT_OVERLAP, 200", "REGULAR_OVERLAP, 750"})
  void shouldPassConnectedUnitsInMostSeeds(Spacing spacing, int trials) {
    for (Folds folds : Folds.values()) {
      long passed = passes(folds, seed -> new SimulatedSession(seed, trials, spacing, Drift.LINEAR).coupled(0.5, _ -> true));
      assertThat(passed).as("%s", folds).isGreaterThanOrEqualTo(17);
    }
  }

  @Test
  @Tag("slow")
  void shouldFindFewCouplingsAmongAThousandNeurons() {
    CouplingEstimatorTest.assertFindsOneInputOfEach(500);
  }
}
