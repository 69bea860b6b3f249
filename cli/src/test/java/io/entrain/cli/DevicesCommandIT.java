package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.entrain.cli.output.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks a GPU that computes nothing: the library that stands in for the driver of NVIDIA runs no kernels. */
class DevicesCommandIT {
  private static final String PARAMETERS = "K = 8, L = 4, train_duration = 100 ms, stim_on = 30 ms, stim_off = 40 ms, u0_skip_time = 50 ms";

  @TempDir
  static Path driver;

  @TempDir
  Path evidence;

  @BeforeAll
  static void compileDriver() throws IOException, InterruptedException {
    assumeTrue(System.getProperty("os.name").equals("Linux"), "the library is for Linux");
    String library = driver.resolve("libcuda.so.1").toString();
    Process compiler = new ProcessBuilder("cc", "-shared", "-fPIC", "-w", "-o", library, "../gpu-worker/src/test/c/libcuda.c").start();
    assertThat(compiler.waitFor()).isZero();
  }

  /** Runs a check that must fail, and returns what it prints. */
  private List<String> fail(Map<String, String> environment, String... options) throws IOException, InterruptedException {
    Map<String, String> all = new HashMap<>(environment);
    all.put("LD_LIBRARY_PATH", driver.toString());
    List<Object> words =
        new ArrayList<>(
            List.of("devices", "--measure", "--neurons", 64, "--parameters", PARAMETERS, "--threads", 1, "--evidence", evidence));
    words.addAll(List.of(options));
    try (ChildJvm command = new ChildJvm(all, List.of(), words.toArray())) {
      List<String> lines = command.rest();
      assertThat(command.exitCode()).as("%s", lines).isEqualTo(ExitCode.FAILED);
      return lines;
    }
  }

  @Test
  @Tag("slow")
  void shouldFailAndKeepTheEvidenceIfDigestsDiffer() throws IOException, InterruptedException {
    List<String> lines = fail(Map.of(), "--backend", "gpu");
    assertThat(lines).anyMatch(line -> line.matches("entrain: for a network like that of a fit, gpu 0 has the digest .*, but cpu has .*"))
        .contains("entrain: check failed: the digests differ. Do not use gpu 0 with Entrain until the cause is known");
    Path folder;
    try (var folders = Files.list(evidence)) {
      folder = folders.findFirst().orElseThrow();
    }
    assertThat(lines.getLast()).startsWith("entrain: report this").contains(folder.toString(), "nvidia-smi");
    assertThat(folder.resolve("report.txt")).content().contains("gpu 0: Stand-in 0", PARAMETERS, "DIGEST", "but cpu has");
    String suggested = lines.stream().filter(line -> line.startsWith("  entrain verify ")).findFirst().orElseThrow();
    assertThat(CommandRun.of((Object[]) suggested.substring("  entrain ".length()).split(" ")).out()).contains("600 neurons differ");
  }

  @Test
  @Tag("slow")
  void shouldCompareTheMeasuredNetworkWithProcessors() throws IOException, InterruptedException {
    assertThat(fail(Map.of())).anyMatch(line -> line.matches("entrain: for the measured network, gpu 0 has the digest .*, but cpu has .*"));
  }

  @Test
  @Tag("slow")
  void shouldFailIfAGpuRefusesTheKernels() throws IOException, InterruptedException {
    assertThat(fail(Map.of("CUDA_LOAD_ERROR", "221"))).anyMatch(line -> line.startsWith("cpu "))
        .anyMatch(line -> line.contains("CUDA_ERROR_JIT_COMPILER_NOT_FOUND ("))
        .contains("entrain: check failed: gpu 0 did not complete it");
  }

  @Test
  @Tag("slow")
  void shouldFailIfAKernelFails() throws IOException, InterruptedException {
    assertThat(fail(Map.of("CUDA_FAILS", "steps_lif_alone_f32"), "--backend", "gpu"))
        .anyMatch(line -> line.contains("CUDA_ERROR_LAUNCH_FAILED"))
        .contains("entrain: check failed: gpu 0 did not complete it");
  }
}
