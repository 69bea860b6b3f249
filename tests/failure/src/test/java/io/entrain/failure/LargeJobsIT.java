package io.entrain.failure;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.comparison.Ablation;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5Writer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests jobs whose networks are too large for the heap of one node. Two nodes simulate, and a third one keeps the majority. */
@Tag("slow")
class LargeJobsIT {
  private static final int NEURONS = 1760;
  private static final int ROWS = 10;
  /** Training takes about 200 MiB, most of it for the covariances. */
  private static final String PARAMETERS = """
      seed = 5
      Ncells = 1760
      pree = 0.04
      L = 80
      synaptic_delay = 1 ms
      train_duration = 100 ms
      stim_on = 30 ms
      stim_off = 40 ms
      u0_skip_time = 50 ms
      sig = 0.3
      """;
  /** Without learning, this network would fit into the heap. */
  private static final List<String> HEAP = List.of("-Xmx192m", "-Dentrain.job.sharded-trials=true");
  private static final List<String> INIT = List.of("init", "--rates", "recorded.h5", "--sigma", "0.3");
  private static final List<String> TEST = List.of("test", "-n", "8", "--no-plot", "--spikes", "all");
  private static final List<String> PERTURB = List.of("perturb", "--cut", "from.neuron < 500", "-n", "3", "--no-plot");

  @TempDir
  Path folder;

  private ProcessCluster start() throws IOException {
    ProcessCluster cluster = ProcessCluster.withPorts(folder.resolve("cluster"), ProcessCluster.freePorts(3));
    cluster.prepare(0, List.of(), List.of("--role", "controller"));
    cluster.prepare(1, HEAP, List.of("--role", "worker"));
    cluster.prepare(2, HEAP, List.of("--role", "worker"));
    return cluster;
  }

  @Test
  void shouldInitialiseTrainTestAndPerturbOnTwoNodesThatAreKilledInEachStep() throws IOException {
    try (ProcessCluster cluster = start()) {
      cluster.startAll();
      Path files = folder.resolve("laptop");
      Laptop laptop = new Laptop(files, cluster);
      new Hdf5Writer(FileHeader.current("")).array("rates", rates()).write(files.resolve("recorded.h5"));
      for (String name : List.of("large", "local")) {
        Files.writeString(Files.createDirectories(files.resolve(name)).resolve("entrain.conf"), PARAMETERS);
      }
      killAndAwait(cluster, submit(laptop, INIT), "the job has started on node2", 2);
      assertThat(
          cluster.awaitState(Laptop.idOf(laptop.entrain("submit", "large", "-n", "1", "--nodes", "1")), "failed").path("reason").asText())
          .startsWith("out of memory: the heap is limited to 185 MiB on one node");
      killAndAwait(
          cluster, Laptop.idOf(laptop.entrain("submit", "large", "-n", "6", "--checkpoint-loops", "2")), "checkpoint of loop 2", 3);
      killAndAwait(cluster, submit(laptop, TEST, "--nodes", "2"), "node3 (neurons", 3);
      killAndAwait(cluster, submit(laptop, PERTURB, "--nodes", "2"), "node3 (neurons", 2);
      laptop.entrain("fetch", "large");

      laptop.useHeap("1g");
      for (List<String> command : List.of(INIT, List.of("train", "-n", "6"), TEST, PERTURB)) {
        laptop.run(command, "local");
      }
      assertThat(laptop.entrain("verify", "large", "local").strip()).endsWith("identical");
      assertThat(List.of("utarg.h5", "test.h5", "spikes.h5"))
          .allSatisfy(
              name -> assertThat(files.resolve("large").resolve(name)).hasSameBinaryContentAs(files.resolve("local").resolve(name)));
      laptop.assertSameFiles("large", "local", "perturbations/.*\\.(h5|csv)", 2);
    }
  }

  @ParameterizedTest
  @CsvSource({"false, --inputs=tiled, node3 (neurons 17-24)", "true, --inputs=tiled, node3 (neurons",
    "true, --inputs=pulses, node3 (neurons"})
  void shouldFitOnTwoNodesAsInOneProcessAlthoughOneIsKilled(boolean pooled, String inputs, String event) throws IOException {
    try (ProcessCluster cluster = start()) {
      cluster.startAll();
      Laptop laptop = new Laptop(folder.resolve("laptop"), cluster);
      if (pooled) {
        laptop.poolSessions();
      }
      String run = Laptop.idOf(laptop.run(Laptop.FIT, "two", inputs, "--submit", "--nodes", "2"));
      cluster.awaitLoop(run, 12);
      killAndAwait(cluster, run, event, 3);
      laptop.entrain("fetch", "two");
      laptop.run(Laptop.FIT, "local", inputs);
      laptop.assertSameResults("two", "local");
      laptop.assertSameFiles("two", "local", "X_trial\\.h5", 1);
      assertThat(Ablation.read(folder.resolve("laptop/two/fit.json"))).isPresent()
          .isEqualTo(Ablation.read(folder.resolve("laptop/local/fit.json")));
    }
  }

  private static String submit(Laptop laptop, List<String> command, String... options) {
    return Laptop.idOf(laptop.run(command, "large", Stream.concat(Stream.of("--submit"), Stream.of(options)).toArray(String[]::new)));
  }

  /** Kills a node when a run has an event with this text, restarts it, and waits until the run is complete. */
  private static void killAndAwait(ProcessCluster cluster, String run, String event, int node) {
    Patience.await(event).pollInterval(Duration.ofMillis(50)).failFast(
        () -> assertThat(cluster.api().run(run).path("state").asText())
            .as(cluster.events(run)).isNotIn("failed", "completed"))
        .until(() -> cluster.events(run).contains(event));
    cluster.node(node).kill();
    cluster.node(node).start().awaitUp();
    JsonNode view = cluster.awaitState(run, "completed", "failed");
    assertThat(view.path("state").asText()).as("%s", view).isEqualTo("completed");
    assertThat(view.path("recoveries").asInt()).as(cluster.events(run)).isPositive();
  }

  /** Each neuron has another phase. */
  private static double[][] rates() {
    return IntStream.range(0, ROWS)
        .mapToObj(row -> IntStream.range(0, NEURONS).mapToDouble(neuron -> 15 + 10 * Math.sin(0.6 * row + neuron)).toArray())
        .toArray(double[][]::new);
  }
}
