package io.entrain.cli;

import static io.entrain.cli.CommandRun.succeed;
import static io.entrain.cli.StoredTables.columns;
import static io.entrain.cli.StoredTables.effects;
import static io.entrain.cli.StoredTables.select;
import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.comparison.SpikeTrains;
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
 * Continues the fits that the commit 8458bc76 stored: two with pulses and hidden neurons, and one each with decaying trial currents, with
 * stimulations, and of imaged activity. The recordings are synthetic, and each file NAME.expected has what that commit computed.
 */
class EarlierPulseFitsIT {
  @TempDir
  Path stored;

  @BeforeEach
  void unpack() throws IOException {
    StoredRelease.unpack(StoredRelease.FOLDER.resolve("jobs/8458bc76.zip"), stored);
  }

  private List<String> expected(String name) throws IOException {
    return Files.readAllLines(stored.resolve(name + ".expected"));
  }

  private void testAndCompare(Path fit, String recording) {
    succeed("test", fit, "-n", 12, "--spikes", "all", "--no-plot", "-t", 1);
    succeed("compare", fit, stored.resolve(recording), "--format", "svg");
  }

  @Test
  void shouldReportTheResultsAndTheHiddenNeurons() {
    Path fit = stored.resolve("generated");
    assertThat(StoredResults.in(fit).all()).hasSize(5).allMatch(result -> result.state() == StoredResult.State.CURRENT);
    succeed("report", fit);
    assertThat(fit.resolve("report.html")).content(StandardCharsets.UTF_8).contains("96 of the neurons were hidden neurons");
  }

  @Test
  void shouldPredictTheSameEffectAndRecovery() throws IOException {
    Path fit = stored.resolve("generated");
    Directories.remove(fit.resolve("perturbations"));
    succeed("perturb", fit, "--silence", "area == 'A'", "--from=0.05s", "--to=0.15s", "-n", 8, "-t", 1, "--format", "svg");
    assertThat(effects(fit)).isEqualTo(expected("effects"));
    Path recovery = fit.resolve("perturbations/silence-area-A-from-cue-plus-0.05s-to-cue-plus-0.15s-recovery.csv");
    assertThat(columns(recovery, 0, 3)).isEqualTo(expected("recovery"));
  }

  @Test
  void shouldBeginTheTableOfABriefResultWithTheLargestChange() {
    Path fit = stored.resolve("generated");
    assertThat(succeed("perturb", fit, "--silence", "50%", "--from=0.1s", "--to=0.2s", "-n", 8, "-t", 1, "--no-plot", "-o", "brief"))
        .startsWith("The largest change, in B, is").containsSubsequence("VERDICT\nB (", "\nA (");
  }

  @Test
  void shouldGiveTheRecoveryOfEachPerturbationInABriefResult() throws IOException {
    Path table = Files.writeString(stored.resolve("times.csv"), "name,silence,from,to\nearly,50%,0s,0.1s\nlate,50%,0.1s,0.2s\n");
    assertThat(succeed("perturb", stored.resolve("generated"), "--perturbations", table, "-n", 8, "-t", 1, "--no-plot", "-o", "brief"))
        .startsWith("Of the effects of 2 perturbations")
        .containsSubsequence("Recovery after silence 50%, 0 to 0.1 s: ", "Recovery after silence 50%, 0.1 to 0.2 s: ");
  }

  @Test
  void shouldWarnThatTheNetworkWasNotTrainedWithShiftedEvents() {
    assertThat(succeed("perturb", stored.resolve("generated"), "--shift", "cue: 40ms", "-n", 2, "-t", 1, "--no-plot", "-o", "json"))
        .contains("untrained_input", "at fixed times");
  }

  @Test
  void shouldDrawTheSameTrialsAndGiveThemTheSameScore() throws IOException {
    Path fit = stored.resolve("fitted");
    List.of("spikes.h5", "comparison.csv", "comparison-variance.csv").forEach(name -> Directories.remove(fit.resolve(name)));
    testAndCompare(fit, "day1.h5");
    assertThat(select(fit.resolve("comparison.csv"), 0, 1, 3, 5)).isEqualTo(expected("rates"));
    assertThat(columns(fit.resolve("comparison-variance.csv"), 0, 6)).isEqualTo(expected("score"));
  }

  @Test
  void shouldKeepALearnedAndAPredictedStimulation() throws IOException {
    Path table = stored.resolve("stimulated/comparison-stimulations.csv");
    Files.delete(table);
    testAndCompare(stored.resolve("stimulated"), "light.h5");
    assertThat(select(table, 0, 1, 2, 6, 7)).isEqualTo(expected("light"));
  }

  @Test
  void shouldAcceptTracesThatAreConvertedAgain() throws IOException {
    Path again = stored.resolve("again.h5");
    Path fit = stored.resolve("imaged");
    succeed(
        "convert", stored.resolve("traces.npy"), again, "--trials", stored.resolve("imaged-trials.csv"), "--mean-rate=4",
        "--values=deconvolved", "--sampling-rate=20", "--by=direction", "--folds=3");
    succeed("perturb", fit, "--recording", again, "--silence=20%", "--from=0.2s", "--to=0.6s", "-n", 4, "-t", 1, "--no-plot");
    assertThat(effects(fit)).isEqualTo(expected("cells"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"generated", "fitted", "stimulated"})
  void shouldTrainOnWithTheSameResults(String name) throws IOException {
    succeed("train", stored.resolve(name), "-n", 3, "-t", 1, "-r", "latest");
    assertThat(StoredRelease.lastLoops(stored.resolve(name), 3)).isEqualTo(expected(name));
  }

  @Test
  void shouldCompleteAnInterruptedFitWithoutItsOptions() throws IOException {
    Path fit = stored.resolve("interrupted");
    succeed("fit", fit, stored.resolve("day1.h5"), "-t", 1, "--format", "svg");
    assertThat(StoredRelease.lastLoops(fit, 3)).isEqualTo(expected("interrupted"));
    assertThat(ProvenanceFile.read(fit).heldOutFold()).isEqualTo(3);
  }

  @Test
  void shouldWarnOfAntitheticPairsUnlessIndependentTrialsAreAskedFor() {
    Path fit = stored.resolve("fitted");
    assertThat(succeed("test", fit, "-n", 4, "--no-plot", "-o", "json")).contains("not independent");
    assertThat(succeed("test", fit, "-n", 4, "--spikes", "all", "--no-plot", "-o", "json", "--independent"))
        .doesNotContain("not independent");
    assertThat(SpikeTrains.read(fit.resolve("spikes.h5")).antithetic()).isFalse();
  }
}
