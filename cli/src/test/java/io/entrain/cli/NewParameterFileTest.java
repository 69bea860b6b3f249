package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cli.output.ExitCode;
import io.entrain.config.loading.ConfigTemplate;
import io.entrain.job.NewParameterFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NewParameterFileTest {
  @TempDir
  Path temporary;

  @Test
  void shouldBeWrittenIntoAnEmptyDirectory() {
    assertThat(NewParameterFile.writeIfMissing(temporary, ConfigTemplate.DEFAULTS)).isTrue();
    assertThat(temporary.resolve("entrain.conf")).isNotEmptyFile();
  }

  @Test
  void shouldNotBeWrittenBesideOtherFiles() throws IOException {
    Files.writeString(temporary.resolve("thesis.tex"), "");
    CommandRun run = CommandRun.of("init", temporary);
    assertThat(run.code()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(run.err()).startsWith("entrain: " + temporary + ": contains other files, but no entrain.conf");
    assertThat(temporary.resolve("entrain.conf")).doesNotExist();
  }

  @Test
  void shouldBeWrittenWithAllMissingDirectories() {
    assertThat(NewParameterFile.writeIfMissing(temporary.resolve("a/b/c"), ConfigTemplate.DEFAULTS)).isTrue();
    assertThat(temporary.resolve("a/b/c/entrain.conf")).isNotEmptyFile();
  }
}
