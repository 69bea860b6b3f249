package io.entrain.cli;

import static io.entrain.cli.CommandRun.succeed;
import static io.entrain.cli.StoredTables.columns;
import static io.entrain.cli.StoredTables.effects;
import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.files.Directories;
import io.entrain.provenance.ProvenanceFile;
import io.entrain.provenance.StoredResult;
import io.entrain.provenance.StoredResults;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Continues the fits that the commit 98a61585 stored: two of a pooled recording with couplings and trial currents, and one with cues. The
 * recording is synthetic, and each file NAME.expected has what that commit computed. Verdicts and denoised baselines may change.
 */
class EarlierPooledFitsIT {
  @TempDir
  Path stored;

  private Path fitted;

  @BeforeEach
  void unpack() throws IOException {
    StoredRelease.unpack(StoredRelease.FOLDER.resolve("jobs/98a61585.zip"), stored);
    fitted = stored.resolve("fitted");
  }

  private List<String> expected(String name) throws IOException {
    return Files.readAllLines(stored.resolve(name + ".expected"));
  }

  @Test
  void shouldReportTheResultsAndTheMethodsOfACompleteFit() {
    assertThat(StoredResults.in(fitted).all()).hasSize(5).allMatch(result -> result.state() == StoredResult.State.CURRENT);
    succeed("report", fitted);
    assertThat(fitted.resolve("report.html")).content(StandardCharsets.UTF_8).containsPattern("day2.{1,6}[1-3]-[1-4]")
        .contains("errors of pilot runs", "feedback loops were weakened", "initialised by ridge regression");
  }

  @Test
  void shouldDrawTheSameTrialCurrents() throws IOException {
    Files.delete(fitted.resolve("spikes.h5"));
    Files.delete(fitted.resolve("comparison-sessions.csv"));
    succeed("test", fitted, "-n", 20, "--spikes", "all", "--no-plot", "-t", 1);
    succeed("compare", fitted, stored.resolve("pooled.h5"), "--format", "svg");
    assertThat(columns(fitted.resolve("comparison-sessions.csv"), 0, 6)).isEqualTo(expected("sessions"));
  }

  @Test
  void shouldAcceptARecordingThatIsConvertedAgainAndPredictTheSameEffects() throws IOException {
    Directories.remove(fitted.resolve("perturbations"));
    Path again = stored.resolve("again.h5");
    succeed("convert", "--sessions", stored.resolve("sessions.csv"), again, "--align=cue", "--window=-0.1s:0.4s", "--by=side", "--folds=3");
    succeed(
        "perturb", fitted, "--recording", again, "--silence", "id == 'day2/1-2' || animal == 'm1' && tetrode == 1", "--from=0.1s",
        "--to=0.3s", "-n", 4, "-t", 1, "--no-plot");
    assertThat(effects(fitted)).isEqualTo(expected("effects"));
  }

  @Test
  void shouldPredictTheSameEffectOfALaterCue() throws IOException {
    succeed("perturb", stored.resolve("cues"), "--shift", "cue: 60ms", "-n", 4, "-t", 1, "--no-plot");
    assertThat(effects(stored.resolve("cues"))).isEqualTo(expected("shifted"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"fitted", "cues"})
  void shouldTrainOnWithTheSameResults(String name) throws IOException {
    succeed("train", stored.resolve(name), "-n", 3, "-t", 1, "-r", "latest");
    assertThat(StoredRelease.lastLoops(stored.resolve(name), 3)).isEqualTo(expected(name));
  }

  /** The method of the calibration may change. The undisturbed fit explained 57.6 %. */
  @Test
  void shouldCompleteAFitThatWasKilledInItsPilotRun() throws IOException {
    Path piloted = stored.resolve("piloted");
    assertThat(succeed("fit", piloted, stored.resolve("pooled.h5"), "-t", 1, "--format", "svg")).contains("fold 2)");
    assertThat(ProvenanceFile.read(piloted).seed()).isEqualTo(5);
    assertThat(Double.parseDouble(columns(piloted.resolve("comparison-variance.csv"), 4, 5).getLast())).isGreaterThan(45);
    succeed("report", piloted);
    assertThat(piloted.resolve("report.html")).content(StandardCharsets.UTF_8).contains("feedback loops were weakened");
  }
}
