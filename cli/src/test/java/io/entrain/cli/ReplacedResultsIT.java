package io.entrain.cli;

import static io.entrain.cli.CommandRun.succeed;
import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.files.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A result is replaced together with all of its files. */
class ReplacedResultsIT {
  @TempDir
  Path folder;

  private Path data;

  @BeforeEach
  void init() throws IOException {
    data = TinyNetwork.in(folder.resolve("data"), "sig = 0.3");
    succeed("init", data, "-t", 1);
  }

  private List<String> names(String pattern) {
    return Directories.names(data).stream().filter(name -> name.matches(pattern)).toList();
  }

  @Test
  void shouldLeaveNoFileOfAnEarlierPerturbationButThoseOfTheUser() throws IOException {
    succeed("perturb", data, "--silence", 1, "-n", 2, "-t", 1, "--spikes", "all", "--record", 2, "--format", "svg");
    Path stored = data.resolve("perturbations");
    Files.writeString(stored.resolve("silence-1.pdf"), "%PDF-1.4 mine");
    Files.writeString(stored.resolve("silence-1/spikes.npz"), "mine");
    succeed("perturb", data, "--silence", 1, "-n", 3, "-t", 1, "--no-plot");
    assertThat(Directories.names(stored))
        .containsExactlyInAnyOrder("silence-1", "silence-1.h5", "silence-1.json", "silence-1-verdicts.csv", "silence-1.pdf");
    assertThat(Directories.names(stored.resolve("silence-1"))).containsExactly("spikes.npz");
  }

  @Test
  void shouldRemoveTheListsOfScansAndComparisonsOfAReplacedPerturbation() throws IOException {
    Path table = Files.writeString(folder.resolve("two.csv"), "name,silence\nfirst,1\nsecond,2\n");
    succeed("perturb", data, "--perturbations", table, "-n", 2, "-t", 1, "--no-plot");
    Path stored = data.resolve("perturbations");
    Path other = Files.createDirectories(stored.resolve("first/comparisons/0123456789abcdef-bin20"));
    List<Path> comparisons = List.of(stored.resolve("first/comparison.csv"), other.resolve("comparison.csv"));
    for (Path file : comparisons) {
      Files.writeString(file, "neuron,model_hz,recorded_hz\n");
    }
    Files.writeString(other.resolve("comparison-areas.csv"), "mine");
    Files.writeString(stored.resolve("notes-scan.txt"), "to be repeated:\nfirst\n");
    Files.writeString(stored.resolve("unaffected-scan.txt"), "second\n");
    Files.writeString(stored.resolve("listed-scan.txt"), "first\nsecond\n");
    Path one = Files.writeString(folder.resolve("one.csv"), "name,silence\nfirst,1\n");
    succeed("perturb", data, "--perturbations", one, "-n", 3, "-t", 1, "--no-plot");
    assertThat(Directories.names(stored)).filteredOn(name -> name.endsWith("-scan.txt"))
        .containsExactly("notes-scan.txt", "unaffected-scan.txt");
    assertThat(comparisons).noneMatch(Files::exists);
    assertThat(other.resolve("comparison-areas.csv")).exists();
  }

  @Test
  void shouldKeepTheListOfAScanAsLongAsItsNumbersAndVerdictsAreTheSame() throws IOException {
    succeed("perturb", data, "--silence", 1, "-n", 2, "-t", 1, "--no-plot");
    Files.writeString(data.resolve("perturbations/one-scan.txt"), "silence-1\n");
    succeed("perturb", data, "--silence", 1, "-n", 2, "-t", 1, "--no-plot", "--spikes", "all");
    assertThat(data.resolve("perturbations/one-scan.txt")).exists();
    Files.writeString(data.resolve("perturbations/silence-1-verdicts.csv"), "perturbation,from_ms\nother,0\n");
    succeed("perturb", data, "--silence", 1, "-n", 2, "-t", 1, "--no-plot");
    assertThat(data.resolve("perturbations/one-scan.txt")).doesNotExist();
  }

  @Test
  void shouldStoreAScanInFilesThatDoNotGrowWithItsRows() throws IOException {
    Path table = Files.writeString(folder.resolve("dose.csv"), "drive\n1:5: 0.1\n1:5: 0.2\n1:5: 0.3\n");
    succeed("perturb", data, "--perturbations", table, "-n", 2, "-t", 1, "--format", "svg");
    assertThat(Directories.names(data.resolve("scans"))).containsExactlyInAnyOrder("dose.h5", "dose.csv", "dose.svg");
    assertThat(data.resolve("perturbations")).doesNotExist();
  }

  @Test
  void shouldReplaceAScanWithItsFigureAndItsList() throws IOException {
    succeed("perturb", data, "--silence", 1, "-n", 2, "-t", 1, "--no-plot");
    Path list = Files.writeString(data.resolve("perturbations/one-scan.txt"), "silence-1\n");
    Path table = Files.writeString(folder.resolve("one.csv"), "silence\n2\n");
    succeed("perturb", data, "--perturbations", table, "-n", 2, "-t", 1, "--format", "svg");
    succeed("perturb", data, "--perturbations", table, "-n", 3, "-t", 1, "--no-plot");
    assertThat(Directories.names(data.resolve("scans"))).containsExactlyInAnyOrder("one.h5", "one.csv");
    assertThat(list).doesNotExist();
  }

  @Test
  void shouldReplaceTheFilesThatARowOfAScanHasAlready() throws IOException {
    Path table = Files.writeString(folder.resolve("two.csv"), "silence\n1\n2\n");
    succeed("perturb", data, "--perturbations", table, "-n", 2, "-t", 1, "--no-plot", "--spikes", "all");
    Files.writeString(table, "silence\n1\n3\n");
    succeed("perturb", data, "--perturbations", table, "-n", 3, "-t", 1, "--no-plot");
    Path stored = data.resolve("perturbations");
    assertThat(data.resolve("scans/two.csv")).content().contains(Files.readAllLines(stored.resolve("silence-1-verdicts.csv")).getLast());
    assertThat(List.of("silence-1/spikes.h5", "silence-2/spikes.h5", "silence-3.h5"))
        .filteredOn(name -> Files.exists(stored.resolve(name))).containsExactly("silence-2/spikes.h5");
  }

  @Test
  void shouldKeepTheEarlierScanWholeIfALaterOneIsInterrupted() throws IOException {
    Path table = Files.writeString(folder.resolve("two.csv"), "name,silence\nfirst,1\nsecond,2\n");
    succeed("perturb", data, "--perturbations", table, "-n", 2, "-t", 1, "--no-plot");
    byte[] earlier = Files.readAllBytes(data.resolve("scans/two.h5"));
    Files.writeString(data.resolve("perturbations/second"), "is in the way of the folder for the spikes");
    assertThat(CommandRun.of("perturb", data, "--perturbations", table, "-n", 3, "-t", 1, "--no-plot", "--spikes", "all").code())
        .isNotZero();
    assertThat(data.resolve("perturbations/first/spikes.h5")).exists();
    assertThat(data.resolve("scans/two.h5")).hasBinaryContent(earlier);
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(strings = {"pdf", "svg", "png"})
  void shouldKeepOnlyTheSpikesForComparisonsOfAnEarlierTest(String format) {
    succeed("test", data, "-t", 1, "--spikes", "all", "--no-plot");
    succeed("test", data, "-t", 1, "--spikes", "all", "--spikes-format", "npz", "--record", 1, "--format", format);
    assertThat(names("test-.*")).contains("test-psth-task1." + format, "test-psth-task1.csv");
    succeed("test", data, "-n", 2, "-t", 1, "--no-plot");
    assertThat(names("(test|spikes|intracellular).*")).containsExactly("spikes.h5", "test.h5");
  }

  @Test
  @Tag("slow")
  void shouldLeaveNoPageOfAnEarlierFigure() {
    succeed("test", data, "-t", 1, "-i", "1:40", "--format", "svg");
    assertThat(names(".*-page.*")).isNotEmpty();
    succeed("plot", data, "-i", 1, "--format", "svg");
    assertThat(names(".*-page.*")).isEmpty();
  }

  @Test
  @Tag("slow")
  void shouldLeaveNoFileOfAnEarlierAnalysis() throws IOException {
    Path other = TinyNetwork.in(folder.resolve("other"), "sig = 0.3\nseed = 2");
    succeed("init", other, "-t", 1);
    List.of(data, other).forEach(network -> succeed("train", network, "-n", 2, "-t", 1));
    succeed("analyse", data, other, "-n", 2, "-t", 1);
    assertThat(names(".*")).contains("analysis.pdf", "agreement.csv");
    succeed("analyse", data, "-n", 4, "-t", 1, "--format", "svg");
    assertThat(names(".*")).contains("analysis.svg").noneMatch(name -> name.endsWith(".pdf") || name.startsWith("agreement"));
  }
}
