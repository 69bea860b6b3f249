package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cli.DeterminedWeights.OfCheckpoint;
import io.entrain.coupling.SingleTrialScore;
import io.entrain.experiment.ExperimentFiles;
import io.entrain.experiment.ExperimentIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DeterminedWeightsTest {
  @TempDir
  private Path directory;

  @BeforeEach
  void learnRecording() throws IOException {
    Files.createFile(directory.resolve(ExperimentFiles.RATES));
    ExperimentIdentity.create(directory);
  }

  private void judge(double network) {
    new DeterminedWeights(List.of(new OfCheckpoint(50, new SingleTrialScore(network, 0.001, 0.1))), "").write(directory);
  }

  @Test
  void shouldWarnIfTheScoreIsBelowHalfOfTheBest() {
    judge(0.03);
    assertThat(DeterminedWeights.warning(directory, 50)).hasValueSatisfying(
        warning -> assertThat(warning).contains("does not determine", "0.03", "0.10"));
  }

  @Test
  void shouldNotWarnIfTheRecordingDeterminesTheWeights() {
    judge(0.08);
    assertThat(DeterminedWeights.warning(directory, 50)).isEmpty();
  }

  @Test
  void shouldSayThatAnotherCheckpointWasNotCompared() {
    judge(0.08);
    assertThat(DeterminedWeights.warning(directory, 60))
        .hasValueSatisfying(warning -> assertThat(warning).contains("Nothing shows", "loop 60"));
  }

  @Test
  void shouldSayWhyThereIsNoScore() {
    DeterminedWeights.unknown("it is a test").write(directory);
    assertThat(DeterminedWeights.warning(directory, 50)).get().asString().endsWith(": it is a test. Do not rely on such effects.");
  }

  @Test
  void shouldForgetTheScoreAfterANewInitialisation() {
    judge(0.08);
    ExperimentIdentity.create(directory);
    assertThat(DeterminedWeights.warning(directory, 50)).hasValueSatisfying(warning -> assertThat(warning).contains("not compared"));
  }

  @Test
  void shouldNotWarnAboutNetworksThatHaveNotLearnedARecording() throws IOException {
    Files.delete(directory.resolve(ExperimentFiles.RATES));
    assertThat(DeterminedWeights.warning(directory, 50)).isEmpty();
  }

  @Test
  void shouldNotFailIfTheFileIsDamaged() throws IOException {
    Files.writeString(directory.resolve(DeterminedWeights.FILE), "{");
    assertThat(DeterminedWeights.warning(directory, 50))
        .hasValueSatisfying(warning -> assertThat(warning).contains("Nothing shows", "damaged"));
  }
}
