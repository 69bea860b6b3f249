package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cli.output.ExitCode;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class SweepCommandIT {
  private static final int NEURONS = 64;
  private static final int ROWS = 10;

  @TempDir
  Path temporary;
  private Path data;

  @BeforeEach
  void write() throws IOException {
    data = TinyNetwork.in(temporary.resolve("data"), "");
  }

  private static CommandRun sweep(Path directory, Object... more) {
    Object[] words = new Object[more.length + 6];
    System.arraycopy(new Object[] {"sweep", directory, "-n", 3, "--ntrials", 2}, 0, words, 0, 6);
    System.arraycopy(more, 0, words, 6, more.length);
    return CommandRun.of(words);
  }

  @Test
  void shouldPrintEachNetworkAndASummary() throws IOException {
    CommandRun run = sweep(data, "--seeds", 2, "--set", "L = 4, 5", "--format", "svg");
    assertThat(run.code()).as(run.err()).isZero();
    assertThat(run.out().lines())
        .anyMatch(line -> line.matches("L=5,seed=2 +complete +\\d+\\.\\d\\d .*"))
        .anyMatch(line -> line.matches("L = 4 +2 of 2 +.*with seed [12]"))
        .contains("wrote " + data.resolve("sweep/sweep.svg"));
    assertThat(Files.readAllLines(data.resolve("sweep/sweep.csv"))).hasSize(5).first().asString()
        .isEqualTo("network,L,seed,state,loops,trials,rate_hz,correlation,explained,reason,release");
    assertThat(data.resolve("sweep/sweep-summary.csv")).exists();
  }

  @Test
  void shouldAddToTheTableAndSayWhatItReuses() throws IOException {
    assertThat(sweep(data, "--set", "L = 4, 5").code()).isZero();
    CommandRun more = sweep(data, "--set", "L = 5, 6");
    assertThat(more.out()).contains("reused, because an earlier sweep has completed them: 1  (L=5,seed=1)");
    assertThat(Files.readAllLines(data.resolve("sweep/sweep.csv"))).hasSize(4).element(1).asString().startsWith("\"L=4,seed=1\",4,1,");
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  @Tag("slow")
  void shouldGoOnAfterItWasKilledWithTheSameTable() throws IOException, InterruptedException {
    try (ChildJvm killed = new ChildJvm(List.of(), "sweep", data, "-n", 3, "--ntrials", 2, "--seeds", 4, "-t", 2)) {
      killed.awaitLine("seed=\\d is complete \\(1 of 4\\)");
      killed.send("KILL");
      killed.exitCode();
    }
    assertThat(data.resolve("sweep/sweep.csv")).doesNotExist();
    Path undisturbed = TinyNetwork.in(temporary.resolve("undisturbed"), "");
    assertThat(sweep(data, "--seeds", 4).code()).isZero();
    assertThat(sweep(undisturbed, "--seeds", 4).code()).isZero();
    assertThat(data.resolve("sweep/sweep.csv")).hasSameTextualContentAs(undisturbed.resolve("sweep/sweep.csv"));
  }

  @Test
  void shouldTrainOnTheRecordingOfTheDirectory() throws IOException {
    float[] rates = new float[ROWS * NEURONS];
    for (int i = 0; i < rates.length; i++) {
      rates[i] = 5 + i % 7;
    }
    Path file = temporary.resolve("rates.h5");
    new Hdf5Writer(FileHeader.current("")).floats("rates", rates, ROWS, NEURONS).write(file);
    assertThat(CommandRun.of("init", data, "--rates", file, "--sigma", 0.3, "--threads", 1).code()).isZero();
    CommandRun run = sweep(data);
    assertThat(run.code()).as(run.err()).isZero();
    try (Hdf5File learned = Hdf5File.open(data.resolve("sweep/seed=1/rates.h5"))) {
      assertThat(learned.floats("rates")).isEqualTo(rates);
    }
  }

  @Test
  void shouldFailIfANetworkFailsButCompleteTheOthers() throws IOException {
    Files.createDirectories(data.resolve("sweep"));
    Files.writeString(data.resolve("sweep/seed=1"), "");
    CommandRun run = sweep(data, "--seeds", 2);
    assertThat(run.code()).isEqualTo(ExitCode.FAILED);
    assertThat(run.out().lines()).anyMatch(line -> line.matches("seed=1 +failed .*")).anyMatch(line -> line.matches("seed=2 +complete .*"));
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  @Tag("slow")
  void shouldNameTheLimitIfANetworkRunsOutOfMemoryAndCompleteTheOthers() throws IOException, InterruptedException {
    Object[] command = {"sweep", data, "-n", 1, "--ntrials", 2, "-t", 2, "--format", "svg", "--set", "Ncells = 60000, 64"};
    try (ChildJvm small = new ChildJvm(List.of("-Xmx64m"), command)) {
      assertThat(small.rest()).anyMatch(line -> line.matches("Ncells=60000,seed=1 +failed .*out of memory: the heap is limited to .*"))
          .anyMatch(line -> line.matches("Ncells=64,seed=1 +complete .*"));
      assertThat(small.exitCode()).isEqualTo(ExitCode.FAILED);
    }
    assertThat(Files.readAllLines(data.resolve("sweep/sweep.csv")))
        .anyMatch(line -> line.contains("failed") && line.contains("out of memory"));
  }
}
