package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.entrain.cli.output.ExitCode;
import io.entrain.engine.simulation.Backend;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands that ask for GPUs on a machine that has none. */
class GpuCommandsIT {
  @TempDir
  static Path shared;
  private static Path data;
  private static String reason;

  @BeforeAll
  static void initialise() throws IOException {
    reason = Backend.named(Backend.GPU).flatMap(Backend::unavailable).orElse("");
    assumeTrue(!reason.isEmpty(), "this machine has a GPU");
    data = TinyNetwork.in(shared.resolve("data"), "");
    assertThat(CommandRun.of("init", data).code()).isZero();
  }

  @Test
  void shouldUseProcessorsAndSayWhy() {
    CommandRun trained = CommandRun.of("train", "--gpu", data, "--threads", 1);
    assertThat(trained.code()).as(trained.err()).isZero();
    assertThat(trained.err()).isEqualToIgnoringNewLines("entrain: processors are used: " + reason);
    CommandRun tested = CommandRun.of("test", data, "--gpu", "--no-plot");
    assertThat(tested.code()).as(tested.err()).isZero();
    assertThat(tested.err()).contains("processors are used: " + reason);
    assertThat(CommandRun.of("sweep", data, "--gpu", "-n", 1, "--ntrials", 2).err()).contains("seed=1: processors are used: " + reason);
  }

  @Test
  void shouldSayWhyTheInitialPassUsesProcessors() throws IOException {
    CommandRun initialised = CommandRun.of("init", "--gpu", TinyNetwork.in(shared.resolve("other"), ""));
    assertThat(initialised.code()).as(initialised.err()).isZero();
    assertThat(initialised.err()).containsOnlyOnce("processors are used: " + reason);
  }

  @Test
  void shouldFailIfANumberOfGpusIsMissing() {
    CommandRun trained = CommandRun.of("train", data, "--gpu=2");
    assertThat(trained.code()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(trained.err()).isEqualToIgnoringNewLines("entrain: --gpu=2: " + reason);
    assertThat(CommandRun.of("train", data, "--gpu=0").err()).contains("'0' must be at least 1");
  }

  @Test
  void shouldRefuseToVerifyOnHardwareThatIsMissing() {
    CommandRun verified = CommandRun.of("verify", "--backend", "cuda", "case.h5");
    assertThat(verified.code()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(verified.err()).startsWith("entrain: --backend cuda: " + reason);
    assertThat(CommandRun.of("verify", "--backend", "abacus", "case.h5").err()).startsWith("entrain: --backend abacus: must be one of cpu");
  }

  @Test
  void shouldListDevices() {
    CommandRun listed = CommandRun.of("devices");
    assertThat(listed.code()).isZero();
    assertThat(listed.out().lines()).anyMatch(line -> line.startsWith("cpu ")).anyMatch(line -> line.endsWith("none: " + reason));
  }

  @Test
  @Tag("slow")
  void shouldMeasureDevices() {
    CommandRun measured =
        CommandRun.of(
            "devices", "--measure", "--backend", "cpu", "--neurons", 64, "--threads", 1, "--output", "json", "--parameters",
            "K = 8, L = 4, train_duration = 100 ms, stim_on = 30 ms, stim_off = 40 ms, u0_skip_time = 50 ms");
    assertThat(measured.code()).as(measured.err()).isZero();
    assertThat(measured.out()).contains("\"device\":\"cpu\"", "\"loop_seconds\":");
  }
}
