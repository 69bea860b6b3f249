package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cli.output.ExitCode;
import java.nio.file.InvalidPathException;
import org.junit.jupiter.api.Test;

class FileNamesTest {
  private static final String DAMAGED = "donn\uFFFDes";

  @Test
  void shouldAcceptPlainNames() {
    assertThat(FileNames.problem("train", "data", "-n", "3")).isEmpty();
  }

  @Test
  void shouldRefuseANameThatTheJvmCannotRepresent() {
    CommandRun run = CommandRun.of("param", DAMAGED, "dt");
    assertThat(run.code()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(run.err().lines()).singleElement().asString().startsWith("entrain: '" + DAMAGED + "': ").contains("LC_ALL", "locale -a");
  }

  @Test
  void shouldSayWhyAFileNameIsInvalid() {
    assertThat(FileNames.refusal(new InvalidPathException("a\0b", "Nul character not allowed")))
        .isEqualTo("'a\0b': is not a valid file name: Nul character not allowed");
  }
}
