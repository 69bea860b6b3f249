package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.provenance.NetworkReleases;
import io.entrain.provenance.Release;
import io.entrain.provenance.ResultInputs;
import io.entrain.provenance.StoredResult;
import io.entrain.provenance.StoredResults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Continues the fits and the cross-validation that the commit 8520b745 stored with their plans. The recording is synthetic, and each file
 * NAME.expected has what that commit computed. The fits have fold 2, seed 5 and 38 loops, which only their plans say.
 */
class EarlierFitPlansIT {
  @TempDir
  Path stored;

  @BeforeEach
  void unpack() throws IOException {
    StoredRelease.unpack(StoredRelease.FOLDER.resolve("jobs/8520b745.zip"), stored);
  }

  /** Only the first columns are compared, because more may be appended. */
  private List<List<String>> columns(String file, int count) throws IOException {
    return Files.readAllLines(stored.resolve(file)).stream().map(row -> List.of(row.split(",", -1)).subList(0, count)).toList();
  }

  private void assertLastLoops(String name) throws IOException {
    assertThat(StoredRelease.lastLoops(stored.resolve(name), 3)).isEqualTo(Files.readAllLines(stored.resolve(name + ".expected")));
  }

  private String fit(String name) {
    return CommandRun.succeed("fit", stored.resolve(name), stored.resolve("session.h5"), "-t", 1, "--format", "svg");
  }

  @Test
  void shouldRepeatTheScoresOfACompleteFitAndTrainItOn() throws IOException {
    Files.delete(stored.resolve("fitted/comparison-variance.csv"));
    CommandRun.succeed("compare", stored.resolve("fitted"), stored.resolve("session.h5"), "--format", "svg");
    assertThat(columns("fitted/comparison-variance.csv", 9)).isEqualTo(columns("scores.expected", 9));
    CommandRun.succeed("train", stored.resolve("fitted"), "-n", 3, "-t", 1, "-r", "latest");
    assertLastLoops("fitted");
  }

  @Test
  void shouldNotTakeItsComparisonWithAnotherRecordingForTheScoreOfTheFit() {
    Path fit = stored.resolve("fitted");
    assertThat(StoredResults.in(fit).comparison().orElseThrow().state()).isEqualTo(StoredResult.State.CURRENT);
    ResultInputs own = ResultInputs.ofComparison(fit).orElseThrow();
    new ResultInputs(own.checkpointLoop(), own.weightsDigest(), "0".repeat(16), own.fold(), own.simulatedTrials())
        .writeForComparison(fit, 50);
    assertThat(StoredResults.in(fit).comparison().orElseThrow().state()).isEqualTo(StoredResult.State.STALE);
  }

  @Test
  void shouldReachTheSameWeightsAfterTheCalibration() throws IOException {
    fit("calibrated");
    assertThat(NetworkReleases.of(stored.resolve("calibrated"))).isEqualTo("0.5.0+" + Release.version());
    assertLastLoops("calibrated");
  }

  /** The method of the calibration may change. The undisturbed fit explained 62.4 %. */
  @Test
  void shouldCompleteAFitThatWasNotYetCalibrated() throws IOException {
    assertThat(fit("estimated")).contains("fold 2)");
    assertThat(NetworkReleases.of(stored.resolve("estimated"))).isEqualTo("0.5.0+" + Release.version());
    assertThat(Double.parseDouble(columns("estimated/comparison-variance.csv", 5).getLast().getLast())).isGreaterThan(55);
  }

  @Test
  void shouldRepeatTheScoresOfACrossValidation() throws IOException {
    Files.delete(stored.resolve("study/cross-validation.csv"));
    CommandRun.succeed("cross-validate", stored.resolve("study"), stored.resolve("session.h5"), "-n", 38, "-t", 1);
    assertThat(columns("study/cross-validation.csv", 10)).isEqualTo(columns("study.expected", 10));
    assertThat(Files.readAllLines(stored.resolve("study/cross-validation.csv")).subList(1, 4)).allMatch(row -> row.endsWith(",0.5.0"));
    assertThat(stored.resolve("study/cross-validation.json")).content().doesNotContain("Several releases");
  }

  /** The paragraph would describe the methods of today, which that release did not use. */
  @Test
  void shouldReportACrossValidationWithoutAMethodsParagraph() throws IOException {
    CommandRun.succeed("report", stored.resolve("study"));
    assertThat(stored.resolve("study/report.html")).content().contains("\"directory\":\"fold1-seed5\"", "\"directory\":\"fold2-seed5\"")
        .contains("\"release\":\"0.5.0\"").doesNotContain("Several releases", "\"score\":null", "\"methods\":");
  }
}
