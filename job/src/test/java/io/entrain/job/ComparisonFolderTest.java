package io.entrain.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.files.Directories;
import io.entrain.result.provenance.ResultInputs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a comparison leaves if it ends while it writes its tables. */
class ComparisonFolderTest {
  private static final ResultInputs EARLIER = new ResultInputs(4, "weights", "recording", 1, 2);

  @TempDir
  Path folder;

  @BeforeEach
  void writeEarlier() throws IOException {
    EARLIER.writeForComparison(folder, 20);
    Files.writeString(folder.resolve("comparison-variance.csv"), "trials,neurons,explainable\n");
    Files.writeString(folder.resolve("comparison-areas.csv"), "mine");
  }

  private void interrupt(ResultInputs inputs, boolean repeatsFit) {
    assertThatThrownBy(() -> ComparisonFolder.replace(folder, inputs, 20, repeatsFit, () -> {
      throw new CancellationException();
    })).isInstanceOf(CancellationException.class);
  }

  @Test
  void shouldLeaveNoFileOfTheEarlierComparisonButThoseOfTheUser() {
    ResultInputs inputs = new ResultInputs(4, "weights", "recording", 1, 8);
    interrupt(inputs, false);
    assertThat(Directories.names(folder)).containsExactlyInAnyOrder("comparison-areas.csv", "comparison.json");
    assertThat(ResultInputs.ofComparison(folder)).contains(inputs);
  }

  @Test
  void shouldKeepTheScoreOfAFit() {
    interrupt(EARLIER, true);
    assertThat(folder.resolve("comparison-variance.csv")).exists();
  }
}
