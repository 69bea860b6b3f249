package io.entrain.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.loading.ConfigLoader;
import io.entrain.fit.coupling.SingleTrialScore;
import io.entrain.job.Identifiability.CheckpointScore;
import io.entrain.result.provenance.ResultInputs;
import io.entrain.result.provenance.StoredNetwork;
import io.entrain.training.LearningCurveFile;
import io.entrain.training.LoopSummary;
import io.entrain.training.checkpoint.TaskCorrelations;
import io.entrain.training.experiment.ExperimentFiles;
import io.entrain.training.experiment.ExperimentIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class IdentifiabilityTest {
  @TempDir
  private Path directory;

  @BeforeEach
  void learnRecording() throws IOException {
    Files.createFile(directory.resolve(ExperimentFiles.RATES));
    Files.createFile(directory.resolve(ConfigLoader.FILE_NAME));
    ExperimentIdentity.create(directory);
    trainTo(1);
  }

  /** Lets the directory have weights with this digest in 60 loops. */
  private void trainTo(long digest) {
    try (LearningCurveFile curve = LearningCurveFile.open(directory, 0, "")) {
      IntStream.rangeClosed(1, 60).forEach(loop -> curve.append(new LoopSummary(loop, 0, 1, 5, TaskCorrelations.single(0.5), 0, digest)));
    }
  }

  private static CheckpointScore score(int loop, SingleTrialScore score, boolean poorFit) {
    return new CheckpointScore(new ResultInputs(loop, "0000000000000001", "", 1, 50), score, poorFit);
  }

  private void judge(double network) {
    new Identifiability(List.of(score(50, new SingleTrialScore(network, 0.001, 0.1, 0, 0, 0.002), false)), "").write(directory);
  }

  private Optional<Warning> warning(int loop) {
    return Identifiability.warning(StoredNetwork.in(directory), loop);
  }

  @Test
  void shouldWarnIfTheScoreIsBelowHalfOfTheBest() {
    judge(0.03);
    assertThat(warning(50)).hasValueSatisfying(
        warning -> assertThat(warning.message()).contains("does not determine", "0.03", "0.10"));
  }

  @Test
  void shouldNotWarnIfTheRecordingDeterminesTheWeights() {
    judge(0.08);
    assertThat(warning(50)).isEmpty();
  }

  @Test
  void shouldWarnIfTheScoreIsWithinTwoStandardErrorsOfTheThreshold() {
    judge(0.053);
    assertThat(warning(50).orElseThrow().message()).contains("r = 0.053", "not clearly above the threshold of 0.050");
    judge(0.055);
    assertThat(warning(50)).isEmpty();
  }

  @Test
  void shouldSayThatAnotherCheckpointWasNotCompared() {
    judge(0.08);
    assertThat(warning(60))
        .hasValueSatisfying(warning -> assertThat(warning.message()).contains("Nothing shows", "loop 60"));
  }

  @Test
  void shouldForgetTheScoreOfOtherWeightsOfTheSameLoop() {
    judge(0.08);
    trainTo(2);
    assertThat(warning(50).orElseThrow().message()).contains("not compared");
  }

  @Test
  void shouldKeepTheScoreAndTheFitOfEachCheckpoint() {
    judge(0.08);
    Identifiability.read(StoredNetwork.in(directory))
        .with(score(60, new SingleTrialScore(0.01, 0.001, 0.1, Double.NaN, Double.NaN, Double.NaN), true))
        .write(directory);
    Identifiability known = Identifiability.read(StoredNetwork.in(directory));
    assertThat(List.of(known.isDetermined(50), known.scores().getLast().poorFit())).containsExactly(true, false);
    assertThat(List.of(known.isDetermined(60), known.scores().getFirst().poorFit())).containsExactly(false, true);
  }

  @Test
  void shouldSayWhyThereIsNoScore() {
    new Identifiability(List.of(), "it is a test").write(directory);
    assertThat(warning(50).orElseThrow().message()).isEqualTo("Nothing shows that the recording determines the weights: it is a test.");
  }

  @Test
  void shouldForgetTheScoreAfterANewInitialisation() {
    judge(0.08);
    ExperimentIdentity.create(directory);
    assertThat(warning(50))
        .hasValueSatisfying(warning -> assertThat(warning.message()).contains("not compared"));
  }

  @Test
  void shouldNotWarnAboutNetworksThatHaveNotLearnedARecording() throws IOException {
    Files.delete(directory.resolve(ExperimentFiles.RATES));
    assertThat(warning(50)).isEmpty();
  }

  @Test
  void shouldNotFailIfTheFileIsDamaged() throws IOException {
    Files.writeString(directory.resolve(Identifiability.FILE), "{");
    assertThat(warning(50))
        .hasValueSatisfying(warning -> assertThat(warning.message()).contains("Nothing shows", "damaged"));
  }

  /** So it is for independent neurons that share one gain. */
  @Test
  void shouldWarnIfShuffledWeightsPredictAsWell() {
    new Identifiability(List.of(score(50, new SingleTrialScore(0.06, 0.055, 0.06, Double.NaN, Double.NaN, Double.NaN), false)), "")
        .write(directory);
    assertThat(warning(50).orElseThrow().message()).contains("shuffled ones with 0.055");
  }

  @Test
  void shouldWarnIfSharedFactorsPredictAboutAsWell() {
    new Identifiability(List.of(score(50, new SingleTrialScore(0.06, 0.001, 0.06, 0.058, Double.NaN, Double.NaN), false)), "")
        .write(directory);

    assertThat(warning(50).orElseThrow().message()).contains("any connection reach 0.058");
  }

  @Test
  void shouldWarnIfJitteredSpikesArePredictedAboutAsWell() {
    new Identifiability(List.of(score(50, new SingleTrialScore(0.06, 0.001, 0.06, 0.01, 0.055, 0.001), false)), "").write(directory);
    assertThat(warning(50).orElseThrow().message()).contains("0.055 remains with jittered spikes");
  }

  @ParameterizedTest
  @CsvSource({"0.002, 'below it, so more trials could change the result.'", "0.001, below it."})
  void shouldGiveTheRuleAndTheUncertainty(double error, String conclusion) {
    assertThat(new SingleTrialScore(0.132, 0.05, 0.14, 0.123, 0.1, error).rule())
        .contains("more than r = 0.135", "1.1 times the factor control", "0.003 \u00b1 " + error).endsWith(conclusion);
  }
}
