package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Continues fits, a sweep and trainings that the commits 3b7f51d1 and b5276534 stored, with the commands that began them. The recordings
 * are synthetic. Each file NAME.expected has what that commit computed; for a directory, these are loop, task and digest of the next three
 * loops.
 */
class EarlierJobsIT {
  @TempDir
  static Path stored;

  @BeforeAll
  static void unpack() throws IOException {
    StoredRelease.unpack(StoredRelease.FOLDER.resolve("jobs/3b7f51d1.zip"), stored);
  }

  private static void assertLastLoops(String name, String... directories) throws IOException {
    List<String> loops = new ArrayList<>();
    for (String directory : directories) {
      loops.addAll(StoredRelease.lastLoops(stored.resolve(directory), 3));
    }
    assertThat(loops).isEqualTo(expected(stored, name));
  }

  /** {@code plain}: two tasks with noise; {@code rows}: {@code PCompute = rows} with a synaptic delay. */
  @ParameterizedTest
  @ValueSource(strings = {"plain", "rows"})
  void shouldContinueTraining(String name) throws IOException {
    CommandRun.succeed("train", stored.resolve(name), "-n", 3, "-t", 1, "-r", "latest");
    assertLastLoops(name, name);
  }

  @Test
  void shouldContinueAFitWithCouplings() throws IOException {
    CommandRun.succeed("fit", stored.resolve("couplings"), stored.resolve("session.h5"), "-n", 9, "-t", 1);
    assertLastLoops("couplings", "couplings");
    assertThat(CommandRun.of("compare", stored.resolve("couplings"), stored.resolve("session.h5"), "--fold", 2).err())
        .contains("was made with fold 1 held out");
  }

  @Test
  void shouldContinueASweep() throws IOException {
    CommandRun.succeed("sweep", stored.resolve("swept"), "--seeds", 2, "--set", "penlambda = 0.05, 0.5", "-n", 6, "--ntrials", 2, "-t", 1);
    String network = "swept/sweep/penlambda=";
    assertLastLoops("swept", network + "0.05,seed=1", network + "0.05,seed=2", network + "0.5,seed=1", network + "0.5,seed=2");
  }

  @Test
  void shouldInitialiseFromAConvertedRecording(@TempDir Path directory) {
    CommandRun.succeed("init", directory, "--rates", stored.resolve("session.h5"), "--fold", 2, "-t", 1);
    assertThat(directory.resolve("utarg.h5")).isNotEmptyFile();
  }

  /** The network has learned the stimulation A, and only predicts B. */
  @Test
  void shouldContinueAndCompareAFitWithStimulations() throws IOException {
    Path network = stored.resolve("stimulated");
    CommandRun.succeed("train", network, "-n", 3, "-t", 1, "-r", "latest");
    assertLastLoops("stimulated", "stimulated");
    CommandRun.succeed("test", network, "-n", 4, "-t", 1, "--no-plot", "--spikes", "all");
    assertThat(CommandRun.succeed("compare", network, stored.resolve("stimulated.h5"), "--fold", 1)).contains("B (not learned)");
  }

  /**
   * Unpacks a fit of b5276534 with couplings, six loops and a perturbation, and returns its directory. Its provenance names the held-out
   * fold 2 and the recording, in which one unit was not observed all the time. Its figures and the files {@code test*} were removed.
   */
  private static Path fitWithProvenance(Path folder) throws IOException {
    StoredRelease.unpack(StoredRelease.FOLDER.resolve("jobs/b5276534.zip"), folder);
    return folder.resolve("fitted");
  }

  private static List<String> expected(Path folder, String name) throws IOException {
    return Files.readAllLines(folder.resolve(name + ".expected"));
  }

  @Test
  void shouldReportTheStoredPerturbation(@TempDir Path folder) throws IOException {
    Path network = fitWithProvenance(folder);
    CommandRun.succeed("report", network);
    assertThat(network.resolve("report.html")).content(StandardCharsets.UTF_8).contains("shared input would look the same");
  }

  /** In that release, the reason sign_only needed no trials with a perturbation. */
  @Test
  void shouldNotReportAnEffectAsSupportedByEarlierRules(@TempDir Path folder) throws IOException {
    Path network = fitWithProvenance(folder);
    Files.writeString(network.resolve("perturbations/driven-verdicts.csv"), """
        perturbation,from_ms,to_ms,checkpoint_loop,group,neurons,rate_hz,change_hz,low_hz,high_hz,verdict,reason,explanation
        drive 1:3: 0.3,-200,400,6,A,7,13.4,-0.8,-1.5,-0.1,supported,sign_only,"the sign only, not the size"
        """);
    CommandRun.succeed("report", network);
    assertThat(network.resolve("report.html")).content(StandardCharsets.UTF_8)
        .contains("\"verdict\":[\"unchecked\"]", "so repeat the perturbation").doesNotContain("\"verdict\":[\"supported\"]");
  }

  /** The scores need the observed time and the held-out fold. Only the first nine columns are compared, because more may be appended. */
  @Test
  void shouldGiveTheSameScores(@TempDir Path folder) throws IOException {
    Path network = fitWithProvenance(folder);
    Path scores = network.resolve("comparison-variance.csv");
    Files.delete(scores);
    CommandRun.succeed("compare", network, folder.resolve("session.h5"), "--format", "svg");
    assertThat(Files.readAllLines(scores)).map(row -> String.join(",", List.of(row.split(",", -1)).subList(0, 9)))
        .isEqualTo(expected(folder, "scores"));
  }

  /** The verdicts need the recording, which only the provenance names. */
  @Test
  void shouldGiveTheSameVerdicts(@TempDir Path folder) throws IOException {
    Path network = fitWithProvenance(folder);
    String neurons = "area == \"A\" && type == \"exc\"";
    String table =
        CommandRun.succeed("perturb", network, "--silence", neurons, "--from", "0.1s", "--to", "0.3s", "-n", 4, "-t", 1, "--no-plot");
    assertThat(table.lines().filter(line -> line.matches("[AB] \\(.*")).map(line -> line.replaceAll(" +", " ")))
        .containsExactlyElementsOf(expected(folder, "verdicts"));
  }

  @Test
  void shouldTrainOnWithTheSameDigests(@TempDir Path folder) throws IOException {
    Path network = fitWithProvenance(folder);
    CommandRun.succeed("train", network, "-n", 3, "-t", 1, "-r", "latest");
    assertThat(StoredRelease.lastLoops(network, 3)).isEqualTo(expected(folder, "fitted"));
  }

  @Test
  void shouldContinueTheFitWithTheSameDigests(@TempDir Path folder) throws IOException {
    Path network = fitWithProvenance(folder);
    CommandRun.succeed("fit", network, folder.resolve("session.h5"), "-n", 9, "-t", 1);
    assertThat(StoredRelease.lastLoops(network, 3)).isEqualTo(expected(folder, "fitted"));
  }
}
