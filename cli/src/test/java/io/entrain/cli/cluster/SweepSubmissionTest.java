package io.entrain.cli.cluster;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.config.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SweepSubmissionTest {
  @TempDir
  Path folder;

  @Test
  void shouldRefuseADirectoryThatIsNotTheRootOfTheNodes() throws IOException {
    assertThatThrownBy(() -> SweepSubmission.requireRootOfNodes(folder))
        .isInstanceOf(ConfigException.class)
        .hasMessageStartingWith("--root " + folder + ": must be the root directory of the nodes");
    Files.createDirectory(folder.resolve(".entrain"));
    assertThatCode(() -> SweepSubmission.requireRootOfNodes(folder)).doesNotThrowAnyException();
  }
}
