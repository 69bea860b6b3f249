package io.entrain.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.perturbation.Estimate;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The numbers are typical of the teachers that the cases name. */
class EvidenceTest {
  private static Evidence evidence(double predicted, double forward, double backward, double explained) {
    return new Evidence(
        6, predicted, new Estimate(forward, 0.1), new Estimate(backward, 0.1), new Estimate(explained, 0.02), explained / 4);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "relay, -2.5, -3.9, 1.4, 0.48, DIRECTED_INFLUENCE",
    "relay with the downstream area silenced, -0.06, 0.6, -2.5, -0.03, NO_INFLUENCE",
    "balanced with the downstream area silenced, 0.6, 0.9, -2.3, 0, REVERSE_INFLUENCE",
    "shared arousal, -1.7, -2.1, -1.7, 0.04, SHARED_INPUT",
    "attractor, -1.8, -2.7, -1.7, 0.5, SHARED_INPUT",
    "hidden driver, -3.2, -4.3, 1.1, 0.11, UNRECORDED_INPUTS",
    "a network that has lost a connection, -0.1, -3.9, 1.4, 0.48, LINEAR_MODEL_DISAGREES",
    "a network that has lost most of it, -0.9, -3.9, 1.4, 0.48, LINEAR_MODEL_DISAGREES",
    "a network with the wrong sign, 2.5, -3.9, 1.4, 0.48, LINEAR_MODEL_DISAGREES",
    "a linear model that asks for a negative rate, -2.5, -9, 3, 0.8, DIRECTED_INFLUENCE",
    "responses that do not vary, -2.5, -3.9, 1.4, NaN, UNRECORDED_INPUTS"
  })
  void shouldJudgeSilencing(String teacher, double predicted, double forward, double backward, double explained, Reason reason) {
    assertThat(evidence(predicted, forward, backward, explained).ofSilencing()).as(teacher).isEqualTo(reason);
  }

  @Test
  void shouldDoubtAnInfluenceThatOneDelayedSignalCouldHaveMade() {
    Evidence latency = new Evidence(6, -4.5, new Estimate(-5, 0.1), new Estimate(0.5, 0.1), new Estimate(0.6, 0.02), 0.01);
    assertThat(latency.ofSilencing()).isEqualTo(Reason.SHARED_INPUT);
  }

  @Test
  void shouldNotCallAnEffectAbsentIfFewRecordedNeuronsHintAtIt() {
    Evidence sparse = new Evidence(6, -0.1, new Estimate(-0.2, 0.03), new Estimate(0.05, 0.03), new Estimate(0.03, 0.01), 0.01);
    assertThat(sparse.ofSilencing()).isEqualTo(Reason.UNRECORDED_INPUTS);
  }

  @ParameterizedTest
  @CsvSource({
    "-2.1, -2.8, 0.2, CONFIRMED", "-2.7, 0.3, 0.3, CONTRADICTED", "-0.6, -2.8, 0.2, CONTRADICTED", "0.05, -0.1, 0.1, CONFIRMED",
    "-0.6, -0.5, 0.4,", "0.05, 0, 1,"
  })
  void shouldLetRecordedTrialsDecideIfTheyArePreciseEnough(double predicted, double recorded, double error, @Nullable Reason reason) {
    assertThat(Evidence.ofRecordedSilencing(6, predicted, new Estimate(recorded, error))).isEqualTo(Optional.ofNullable(reason));
  }

  @Test
  void shouldCompareOnlySignsOfDriving() {
    assertThat(Evidence.ofRecordedDriving(6, -0.9, new Estimate(-4, 0.3))).hasValue(Reason.SIGN_ONLY);
    assertThat(Evidence.ofRecordedDriving(6, -0.9, new Estimate(2, 0.3))).hasValue(Reason.CONTRADICTED);
    Evidence evidence = evidence(-0.9, -0.7, 0.5, 0);
    assertThat(evidence.showsLocalEffect()).isTrue();
    assertThat(evidence(0.44, 0.45, 0.36, 0.1).showsLocalEffect()).isFalse();
    assertThat(evidence.ofDrivingRemotely()).isEqualTo(Reason.UNRECORDED_INPUTS);
    assertThat(evidence(-0.9, -0.7, 0.2, 0.5).ofDrivingRemotely()).isEqualTo(Reason.SIGN_ONLY);
    assertThat(evidence(-0.05, 0, 0, 0.5).ofDrivingRemotely()).isEqualTo(Reason.LINEAR_MODEL_DISAGREES);
  }
}
