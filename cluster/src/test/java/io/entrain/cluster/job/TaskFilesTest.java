package io.entrain.cluster.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.files.Directories;
import io.entrain.files.RunLock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TaskFilesTest {
  @TempDir
  Path directory;

  private Path result(String folder) throws IOException {
    return Files.createFile(Files.createDirectories(directory.resolve(folder).resolve("batch")).resolve("result-1"));
  }

  @Test
  void shouldRemoveTheTasksOfAJobAndOfItsFoldsButNotThoseOfOtherRuns() throws IOException {
    List<Path> own = List.of(result(".trials"), result(".tasks"), result("fold1-seed1/.calibration/draft/.trials"));
    List<Path> others = List.of(result("other/.trials"), result("other/.job"), result("perturbations"));
    TaskFiles.removeAll(directory);
    assertThat(own).noneMatch(Files::exists);
    assertThat(others).allMatch(Files::exists);
    assertThat(Directories.names(directory)).containsExactly("fold1-seed1", "other", "perturbations");
  }

  @Test
  void shouldKeepTheSessionsOfAJobThatMayContinue() throws IOException {
    Path trials = result(".trials");
    Path sessions = result(".tasks");
    TaskFiles.removeTrials(directory);
    assertThat(trials).doesNotExist();
    assertThat(sessions).exists();
  }

  @Test
  void shouldKeepTheTasksOfACommandThatWorksInTheDirectory() throws IOException {
    Path sessions = result(".tasks");
    try (RunLock _ = RunLock.forCommand(directory, _ -> {})) {
      TaskFiles.removeAll(directory);
    }
    assertThat(sessions).exists();
  }
}
