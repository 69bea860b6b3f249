package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AccessCommandTest {
  @Test
  void shouldWriteNothingBesideTheTokenIfTheListIsElsewhere(@TempDir Path folder, @TempDir Path secrets) {
    Path list = folder.resolve("new/list");
    CommandRun.succeed("access", "anna", "--people", list, "--token", secrets.resolve("token"));
    assertThat(list).content().startsWith("anna own ");
    CommandRun.succeed("access", "anna", "--remove", "--people", list, "--token", secrets.resolve("token"));
    assertThat(list).isEmptyFile();
    assertThat(secrets).isEmptyDirectory();
  }
}
