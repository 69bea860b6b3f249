package io.entrain.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.cluster.transfer.FileTree;
import io.entrain.files.Directories;
import io.entrain.files.Json;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5Writer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A fetch takes all files of a result from one side. */
class FetchDestinationTest implements TransferListener {
  private static final String PERTURBATION = "perturbations/p.h5";
  private static final Map<String, String> FIRST = Map.of(
      "test.h5", "first", "test-explained.csv", "task,neurons,explained\n", PERTURBATION, "first", "perturbations/dose-scan.txt", "p\n",
      "perturbations/p/comparison.csv", "neuron,model_hz,recorded_hz\n");
  private static final Map<String, String> SECOND = Map.of("test.h5", "second", PERTURBATION, "second");

  @TempDir
  Path folder;

  @Override
  public void advanced(String phase, long done, long total) {}

  @Override
  public void notice(String text) {}

  @BeforeEach
  void fetchFirst() throws IOException {
    fetch(FIRST, false);
  }

  private void fetch(Map<String, String> files, boolean replace) throws IOException {
    try (FetchDestination destination = FetchDestination.open(folder, Json.of(Map.of("identity", Map.of())), this)) {
      for (Map.Entry<String, String> file : files.entrySet()) {
        Files.createDirectories(Directories.of(destination.staged(file.getKey())));
        Files.writeString(destination.staged(file.getKey()), file.getValue());
      }
      destination.publish(files.keySet().stream().sorted().toList(), replace);
    }
  }

  private List<String> names() {
    return FileTree.of(folder).files().stream().map(FileTree.Entry::name).toList();
  }

  @Test
  void shouldLeaveNoFileOfAReplacedResultButThoseOfTheUser() throws IOException {
    Files.writeString(folder.resolve("spikes.npz"), "mine");
    fetch(SECOND, false);
    assertThat(names()).containsExactly(PERTURBATION, "spikes.npz", "test.h5");
    assertThat(folder.resolve("test.h5")).hasContent("second");
  }

  @Test
  void shouldRemoveTheReadoutOfAFitThatNoLongerHasOne() throws IOException {
    fetch(Map.of("fit.json", "with a readout"), false);
    new Hdf5Writer(FileHeader.current("digest")).doubles("readout_weights", new double[1]).write(folder.resolve("readout.h5"));
    fetch(Map.of("fit.json", "without"), false);
    assertThat(names()).contains("fit.json").doesNotContain("readout.h5");
  }

  @Test
  void shouldKeepTheLocalFilesOfAResultThatStays() throws IOException {
    fetch(Map.of("test.h5", "first", PERTURBATION, "first"), true);
    assertThat(names()).containsExactlyInAnyOrderElementsOf(FIRST.keySet());
  }

  @Test
  void shouldNotAddFilesOfTheClusterToAResultThatWasReplacedHere() throws IOException {
    FIRST.keySet().forEach(name -> Directories.remove(folder.resolve(name)));
    Files.writeString(folder.resolve("test.h5"), "local");
    Files.writeString(folder.resolve(PERTURBATION), "local");
    fetch(FIRST, false);
    assertThat(names()).containsExactly(PERTURBATION, "test.h5");
    assertThat(folder.resolve("test.h5")).hasContent("local");
  }

  @Test
  void shouldDeleteNothingIfItRefuses() throws IOException {
    Files.writeString(folder.resolve("test.h5"), "local");
    assertThatThrownBy(() -> fetch(SECOND, false)).hasMessageContaining("--replace");
    assertThat(names()).containsExactlyInAnyOrderElementsOf(FIRST.keySet());
  }
}
