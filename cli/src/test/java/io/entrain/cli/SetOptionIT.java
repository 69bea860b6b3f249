package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cli.output.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SetOptionIT {
  @TempDir
  Path temporary;
  private Path data;

  @BeforeEach
  void write() throws IOException {
    data = TinyNetwork.in(temporary.resolve("data"), "");
  }

  private static void succeed(Object... command) {
    CommandRun run = CommandRun.of(command);
    assertThat(run.code()).as(run.err()).isZero();
  }

  @Test
  void shouldShowWhatAParameterWouldBe() {
    assertThat(CommandRun.of("param", data, "L", "--set", "L = 6").out()).isEqualTo("6\n");
    assertThat(CommandRun.of("param", data, "L").out()).isEqualTo("4\n");
  }

  @Test
  void shouldNameTheOptionInAnError() {
    CommandRun run = CommandRun.of("init", data, "--set", "wid = 5 Hz");
    assertThat(run.code()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(run.err()).startsWith("entrain: wid = 5 Hz: must be a time").endsWith("(--set)\n");
  }

  @Test
  void shouldRefuseAnUnknownParameterBeforeItCreatesTheDirectory() throws IOException {
    Path spikes = Files.writeString(temporary.resolve("spikes.csv"), "unit,time\n1,0.5\n2,0.7\n1,0.9\n");
    Path recording = temporary.resolve("session.h5");
    succeed("convert", spikes, recording);
    Path created = temporary.resolve("new");
    assertThat(CommandRun.of("init", created, "--set", "lambda=1").err()).contains("did you mean penlambda?");
    assertThat(CommandRun.of("fit", created, recording, "--set", "lambda=1").err()).contains("did you mean penlambda?");
    assertThat(created).doesNotExist();
  }

  @Test
  void shouldKeepTheSettingsOfAnInitialisation() {
    succeed("init", data, "--set", "L = 6", "--set", "wid = 60 ms", "--threads", 1);
    assertThat(CommandRun.of("param", data, "L", "--output", "json").out()).contains("\"value\":6").contains("init-set.conf:2");
    succeed("train", data, "-n", 1, "--threads", 1);
  }

  @Test
  void shouldNotKeepThemInTheNextInitialisation() {
    succeed("init", data, "--set", "L = 6", "--threads", 1);
    succeed("init", data, "--set", "wid = 60 ms", "--threads", 1);
    assertThat(CommandRun.of("param", data, "L").out()).isEqualTo("4\n");
    assertThat(CommandRun.of("param", data, "wid").out()).isEqualTo("60 ms\n");
  }

  @Test
  void shouldRefuseToIgnoreSettingsThatWereCopied() throws IOException {
    Files.writeString(data.resolve("init-set.conf"), "L = 6\n");
    assertThat(CommandRun.of("init", data).err()).contains("init-set.conf: only records", "move its lines to the end of entrain.conf");
  }

  @Test
  void shouldNotKeepSettingsThatAreRefused() {
    assertThat(CommandRun.of("init", data, "--set", "L = 6", "--set", "K = -1").code()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(data.resolve("init-set.conf")).doesNotExist();
  }

  @Test
  void shouldPlanALargerNetwork() {
    assertThat(CommandRun.of("plan", data, "--set", "Ncells = 96", "--output", "json", "--threads", 1).out()).contains("\"neurons\":96");
  }

  @Test
  void shouldReplaceInvalidParametersOfTheFile() throws IOException {
    Files.writeString(data.resolve("entrain.conf"), TinyNetwork.PARAMETERS + "wid = 0.05 ms\n");
    succeed("init", data, "--set", "wid = 50 ms", "--threads", 1);
  }
}
