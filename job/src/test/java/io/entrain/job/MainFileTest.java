package io.entrain.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.files.HeldResults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MainFileTest {
  @TempDir
  Path folder;

  private HeldResults.Name held(String file) {
    return new MainFile(folder.resolve(file)).heldName();
  }

  @Test
  void shouldTakeNoOtherResultThatIsCalledTestForATest() {
    assertThat(held("test.h5")).isEqualTo(HeldResults.Name.resultsIn(folder));
    assertThat(held("perturbations/test.h5")).isEqualTo(PerturbJob.heldName(folder, "test"));
    assertThat(held("screens/test.h5")).isEqualTo(ScreenJob.heldName(folder, "test"));
    assertThat(held("scans/test.h5")).isEqualTo(HeldResults.Name.of(folder.resolve("scans/test.h5")));
  }

  @Test
  void shouldFindTheTestOfADataDirectoryThatIsCalledScans() throws IOException {
    Path network = Files.createDirectory(folder.resolve("scans"));
    Files.createFile(network.resolve("entrain.conf"));
    assertThat(held("scans/test.h5")).isEqualTo(HeldResults.Name.resultsIn(network));
  }
}
