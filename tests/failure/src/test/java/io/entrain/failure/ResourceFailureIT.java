package io.entrain.failure;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests damaged files, a full disk, too little memory, and two clusters with the same directory. */
@ExtendWith(ThreeNodes.class)
@Tag("slow")
class ResourceFailureIT {
  private static final int LOOPS = 40;
  private static final int FEW_LOOPS = 5;

  @TempDir
  Path folder;

  @Test
  void shouldContinueFromTheCheckpointBeforeADamagedOne(ProcessCluster cluster) throws IOException {
    Path data = cluster.init("data");
    String run = cluster.submit("data", LOOPS, 4);
    Patience.await("two checkpoints").until(() -> cluster.api().run(run).path("checkpoint_loop").asInt() >= 8);
    cluster.nodes().forEach(NodeProcess::kill);
    String checkpoint = newest(data, "ckpt").getFileName().toString().replace(".json", "");
    flipABit(newest(data, "P-" + checkpoint));
    cluster.startAll();
    cluster.assertCompletedLikeReference(run, "data", LOOPS);
    assertThat(cluster.events(run)).contains("is used");
  }

  /** A limit on the file size simulates a full disk. */
  @Test
  void shouldFailOnAFullDiskAndContinueWhenThereIsSpace() throws IOException {
    try (ProcessCluster cluster = ProcessCluster.prepared(folder, 2, List.of())) {
      cluster.nodes().forEach(node -> node.limitFiles(100));
      cluster.startAll();
      cluster.init("data");
      String run = cluster.submit("data", LOOPS, 4);
      JsonNode failed = cluster.awaitState(run, "failed");
      assertThat(failed.path("reason").asText()).containsIgnoringCase("file too large");
      cluster.nodes().forEach(NodeProcess::kill);
      cluster.nodes().forEach(node -> node.limitFiles(0));
      cluster.startAll();
      assertThat(cluster.api().operate(run, "resume").status()).isEqualTo(202);
      cluster.assertCompletedLikeReference(run, "data", LOOPS);
    }
  }

  /** The small node has enough memory to join, but not for neurons. */
  @Test
  void shouldTrainWithoutANodeThatHasTooLittleMemory() throws IOException {
    try (ProcessCluster cluster = ProcessCluster.prepared(folder, 2, List.of())) {
      NodeProcess small = cluster.prepare(2, List.of("-Xmx40m"), List.of());
      cluster.addParameters("Ncells = 8000");
      cluster.init("data");
      cluster.startAll();
      String run = cluster.submit("data", FEW_LOOPS, 4);
      cluster.assertCompletedLikeReference(run, "data", FEW_LOOPS);
      assertThat(small.alive()).isTrue();
      assertThat(cluster.events(run)).contains(small.name() + " gets no neurons, because its heap is limited to ");
      assertThat(cluster.api().run(run).path("recoveries").asInt()).isZero();
    }
  }

  @Test
  void shouldRefuseASecondClusterInTheSameDirectory(ProcessCluster cluster) throws IOException {
    cluster.init("data");
    try (ProcessCluster other = ProcessCluster.withPorts(folder, ProcessCluster.freePorts(1))) {
      String run = cluster.submit("data", 60, 4);
      cluster.awaitLoop(run, 3);
      NodeProcess rival = other.prepareOn(cluster.root()).start().awaitUp();
      Patience.await("the refusal").until(() -> rival.log().contains("is in use by process"));
      cluster.assertCompletedLikeReference(run, "data", 60);
      assertThat(cluster.api().run(run).path("recoveries").asInt()).isZero();
    }
  }

  private static Path newest(Path data, String begin) throws IOException {
    try (Stream<Path> files = Files.list(data)) {
      return files.filter(file -> file.getFileName().toString().startsWith(begin))
          .max(Comparator.comparingLong(file -> file.toFile().lastModified()))
          .orElseThrow();
    }
  }

  private static void flipABit(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length / 2] ^= 1;
    Files.write(file, bytes);
  }
}
