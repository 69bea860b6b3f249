package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cli.output.ExitCode;
import io.entrain.config.loading.ConfigTemplate;
import io.entrain.job.NewParameterFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QuickstartIT {
  @TempDir
  Path temporary;

  @Test
  @Tag("slow")
  void shouldTrainAndDrawAndContinueWhenRunAgain() {
    Path directory = temporary.resolve("first steps");
    CommandRun run = CommandRun.of("quickstart", directory, "-n", 1, "--format", "svg");
    assertThat(run.code()).as(run.err()).isZero();
    assertThat(directory.resolve("test-syninput-task1.svg")).isNotEmptyFile();
    assertThat(run.out()).contains("Figures:", "entrain train \"" + directory + "\" -n 50 -r latest");
    CommandRun again = CommandRun.of("quickstart", directory, "-n", 2, "--format", "svg");
    assertThat(again.code()).as(again.err()).isZero();
    assertThat(again.out()).contains("Found a checkpoint of loop 1.").containsPattern("(?m)^ +2 +1 ");
    String brief = CommandRun.succeed("quickstart", directory, "-n", 2, "--format", "svg", "--output", "brief");
    assertThat(brief).startsWith("After 2 loops, the mean currents follow their targets with r = ").contains("quickstart.log");
    assertThat(directory.resolve("quickstart.log")).content().contains("Found a checkpoint of loop 2.", "Next steps:");
  }

  @Test
  void shouldRefuseADirectoryWithOtherContent() throws IOException {
    Path file = Files.writeString(temporary.resolve("thesis.tex"), "");
    CommandRun run = CommandRun.of("quickstart", temporary);
    assertThat(run.code()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(run.err()).contains(temporary + ": is not an unchanged quickstart directory");
    assertThat(temporary).isDirectoryContaining(file::equals).isDirectoryNotContaining("glob:**.conf");
  }

  @Test
  void shouldRefuseParametersThatWereChanged() throws IOException {
    TinyNetwork.in(temporary, "");
    assertThat(CommandRun.of("quickstart", temporary).code()).isEqualTo(ExitCode.BAD_INPUT);
  }

  @Test
  void shouldRefuseAFormOfOutputThatItWouldIgnore() {
    assertThat(CommandRun.of("quickstart", temporary, "--output", "json").err()).contains("--output json: must be brief or text");
    assertThat(CommandRun.of("fit", temporary, "session.h5", "--submit", "--output", "brief").err())
        .contains("--output brief: cannot be combined with --submit");
    assertThat(temporary).isEmptyDirectory();
  }

  @Test
  void shouldRefuseAFile() throws IOException {
    Path file = Files.writeString(temporary.resolve("file"), "");
    CommandRun run = CommandRun.of("quickstart", file);
    assertThat(run.code()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(run.err()).contains("is not a directory");
  }

  @Test
  void shouldReplaceNoFileWithTheExampleRecording() throws IOException {
    Path file = Files.writeString(temporary.resolve("session.h5"), "mine");
    CommandRun run = CommandRun.of("example", file);
    assertThat(run.code()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(run.err()).contains(file + ": exists already");
    assertThat(file).hasContent("mine");
  }

  @Test
  void shouldWriteAMissingParameterFileForInit() throws IOException {
    assertThat(NewParameterFile.writeIfMissing(temporary.resolve("new"), ConfigTemplate.DEFAULTS)).isTrue();
    CommandRun parameters = CommandRun.of("param", temporary.resolve("new"));
    assertThat(parameters.code()).as(parameters.err()).isZero();
    assertThat(parameters.out().lines()).filteredOn(line -> line.startsWith("Ncells")).allMatch(line -> line.endsWith("# default"));
    Path kept = Files.writeString(temporary.resolve("entrain.conf"), "seed = 5");
    assertThat(NewParameterFile.writeIfMissing(temporary, ConfigTemplate.DEFAULTS)).isFalse();
    assertThat(kept).hasContent("seed = 5");
  }
}
