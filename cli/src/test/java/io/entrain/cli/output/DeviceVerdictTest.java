package io.entrain.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.training.DeviceCheck.Comparison;
import io.entrain.training.DeviceCheck.Network;
import io.entrain.training.DeviceEvidence;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeviceVerdictTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @TempDir
  Path folder;

  private boolean passes(Path evidence, Comparison... comparisons) {
    Screen screen = new Screen(new PrintWriter(out), new PrintWriter(err), false);
    return new DeviceVerdict(screen, new DeviceEvidence(evidence, screen::notice)).print(List.of(comparisons));
  }

  @Test
  void shouldPassEqualDigestsWithoutFilesOrFurtherRows() {
    assertThat(passes(folder, new Comparison(Network.FIT_LIKE, "gpu 0", 10, "cpu", 10, List.of()))).isTrue();
    assertThat(err.toString().lines()).containsExactly(
        "entrain: for a network like that of a fit, gpu 0 has the digest 000000000000000a, the same as cpu",
        "entrain: check passed: these digests are equal");
    assertThat(out.toString()).isEmpty();
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void shouldNotClaimACheckWithoutComparisons() {
    assertThat(passes(folder)).isTrue();
    assertThat(err.toString()).contains("no digests were compared").doesNotContain("passed");
  }

  @Test
  void shouldSuspectBothOfTwoGpusThatDiffer() {
    assertThat(passes(folder, new Comparison(Network.MEASURED, "gpu 1", 1, "gpu 0", 2, List.of()))).isFalse();
    assertThat(err.toString()).contains("Do not use gpu 0, gpu 1 ");
  }

  @Test
  void shouldGiveTheVerdictIfTheEvidenceCannotBeKept() throws IOException {
    Path file = Files.createFile(folder.resolve("file"));
    assertThat(passes(file, new Comparison(Network.MEASURED, "gpu 0", 1, "cpu", 2, List.of()))).isFalse();
    assertThat(err.toString()).contains("Do not use gpu 0 ", "evidence is not kept: " + file, "with this output");
  }
}
