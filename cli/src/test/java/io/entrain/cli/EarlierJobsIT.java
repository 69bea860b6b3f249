package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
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
 * Continues fits, a sweep and trainings that commit 3b7f51d1 stored, with the commands that began them. The recordings are synthetic. Each
 * file NAME.expected has loop, task and digest of the next three loops, as that commit computed them.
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
    assertThat(loops).isEqualTo(Files.readAllLines(stored.resolve(name + ".expected")));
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
}
