package io.entrain.failure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A cluster refuses plugins from clients, but takes cells that are written as equations. */
@ExtendWith(ThreeNodes.class)
@Tag("slow")
class CellEquationsIT {
  private static final Path EXAMPLE = Path.of("../../examples/adex/entrain.conf");
  private static final String SMALLER =
      """
      Ncells = 200, L = 8, train_duration = 150 ms, stim_on = 30 ms, stim_off = 40 ms, u0_skip_time = 50 ms, refrac = 2 ms
      X_bale = 1.6, X_bali = 1.3
      cell_model.parameters.b { distribution = uniform, min = 0 pA, max = 100 pA }
      """;
  private static final String LEAKY =
      "cell_model { state.v = z, step = \"dv/dt = (I - v)/(8 ms)\", threshold = \"v > 1\", reset = \"v = 0\" }";

  @TempDir
  Path folder;

  @Test
  void shouldGiveTheSameBitsOnTwoNodesAndWithAnyThreadsAndShards(ProcessCluster cluster) throws IOException {
    Laptop laptop = new Laptop(folder, cluster);
    for (String name : new String[] {"adex-sent", "adex-alone", "adex-divided"}) {
      Files.writeString(Files.createDirectory(folder.resolve(name)).resolve("entrain.conf"), Files.readString(EXAMPLE) + SMALLER);
      laptop.entrain("init", name);
    }
    String run = Laptop.idOf(laptop.entrain("submit", "adex-sent", "-n", "3", "--nodes", "2"));
    laptop.entrain("train", "adex-alone", "-n", "3", "--threads", "1");
    laptop.entrain("train", "adex-divided", "-n", "3", "--threads", "4", "--shards", "2");
    assertThat(cluster.awaitState(run, "completed").path("last_loop_result").path("rate_hz").asDouble()).isGreaterThan(1);
    assertThat(cluster.events(run)).containsPattern("epoch 1 on node\\d \\(neurons 1-\\d+\\).* node\\d \\(neurons \\d+-200\\)");
    laptop.entrain("fetch", "adex-sent");
    assertThat(laptop.entrain("verify", "adex-sent", "adex-alone").strip()).endsWith("identical");
    assertThat(laptop.entrain("verify", "adex-divided", "adex-alone").strip()).endsWith("identical");
  }

  @Test
  void shouldFitSuchCellsInASubmittedJob(ProcessCluster cluster) throws IOException {
    Laptop laptop = new Laptop(folder, cluster);
    laptop.entrain("fit", "leaky-sent", Laptop.RECORDING, "--seed", "3", "-n", "2", "--set", LEAKY, "--submit", "--wait");
    laptop.entrain("fetch", "leaky-sent");
    assertThat(laptop.entrain("param", "leaky-sent", "cell_model.step")).contains("dv/dt = (I - v)/(8 ms)");
    laptop.entrain("fit", "leaky-local", Laptop.RECORDING, "--seed", "3", "-n", "2", "--set", LEAKY);
    assertThat(laptop.entrain("verify", "leaky-sent", "leaky-local").strip()).endsWith("identical");
  }
}
