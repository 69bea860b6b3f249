package io.entrain.failure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests nodes that join, leave on request, or are refused. */
@ExtendWith(ThreeNodes.class)
@Tag("slow")
class MembershipIT {
  private static final int LOOPS = 40;
  private static final int ENDLESS = 100_000;

  @TempDir
  Path folder;

  @Test
  void shouldUseANodeThatJoinsDuringTheRun() throws IOException {
    try (ProcessCluster cluster = ProcessCluster.of(folder, 2)) {
      cluster.init("data");
      String run = cluster.submit("data", ENDLESS, 50);
      cluster.awaitLoop(run, 3);
      NodeProcess joined = cluster.prepare(2, List.of(), List.of()).start().awaitUp();
      cluster.awaitShards(joined);
      cluster.awaitLoop(run, cluster.api().run(run).path("completed_loop").asInt() + 3);
      cluster.assertStoppedLikeReference(run, "data");
      assertThat(cluster.api().run(run).path("recoveries").asInt()).isZero();
    }
  }

  @Test
  void shouldContinueWithoutADrainedNode(ProcessCluster cluster) throws IOException {
    cluster.init("data");
    String run = cluster.submit("data", LOOPS, 5);
    cluster.awaitLoop(run, 3);
    NodeProcess drained = cluster.node(cluster.worker());
    assertThat(cluster.api().post("/api/v1/nodes/" + drained.name() + "/drain", "drain", "").status()).isEqualTo(202);
    assertThat(drained.awaitExit()).isZero();
    cluster.assertCompletedLikeReference(run, "data", LOOPS);
    assertThat(cluster.api().run(run).path("recoveries").asInt()).isZero();
  }

  @Test
  void shouldContinueWhenTheLeadingNodeIsTerminated(ProcessCluster cluster) throws IOException {
    cluster.init("data");
    String run = cluster.submit("data", LOOPS, 5);
    cluster.awaitLoop(run, 3);
    NodeProcess leader = cluster.node(cluster.leader());
    leader.terminate();
    assertThat(leader.awaitExit()).isZero();
    cluster.assertCompletedLikeReference(run, "data", LOOPS);
  }

  /** A batch system terminates all nodes at the end of a job. */
  @Test
  void shouldSaveWhenAllNodesAreTerminatedAndContinueAfterARestart(ProcessCluster cluster) throws IOException {
    Path data = cluster.init("data");
    String run = cluster.submit("data", LOOPS, 1000);
    int loop = cluster.awaitLoop(run, 5).path("completed_loop").asInt();
    cluster.nodes().forEach(NodeProcess::terminate);
    for (NodeProcess node : cluster.nodes()) {
      assertThat(node.awaitExit()).isZero();
    }
    assertThat(data).isDirectoryContaining(file -> file.getFileName().toString().matches("ckpt\\d+.*\\.json"));
    cluster.startAll();
    cluster.awaitLoop(run, loop);
    assertThat(cluster.api().run(run).path("checkpoint_loop").asInt()).isGreaterThanOrEqualTo(loop);
    cluster.assertCompletedLikeReference(run, "data", LOOPS);
  }

  /** A service manager would restart the node after any other exit code. */
  @ParameterizedTest
  @ValueSource(strings = {"Slf4jLogger started", "Remoting started", "Started up successfully", "Couldn't join seed nodes"})
  void shouldEndANodeThatIsTerminatedBeforeItHasJoined(String logged) throws IOException {
    try (ProcessCluster cluster = ProcessCluster.withPorts(folder, ProcessCluster.freePorts(2))) {
      NodeProcess node = cluster.prepare(1, List.of("-Dakka.cluster.seed-node-timeout=500ms"), List.of()).start();
      cluster.awaitLogged(logged);
      node.terminate();
      assertThat(node.awaitExit()).isZero();
      assertThat(node.log()).contains("told to end before it had joined its cluster; there was nothing to save");
    }
  }

  @Test
  void shouldRefuseANodeWithDifferentSettings() throws IOException {
    try (ProcessCluster cluster = ProcessCluster.of(folder, 2)) {
      NodeProcess other = cluster.prepare(2, List.of("-Dentrain.cluster.protocol=1"), List.of("--quorum", "2")).start();
      assertThat(other.awaitExit()).isEqualTo(1);
      assertThat(other.log())
          .contains("the cluster refused this node")
          .contains("their logs name the keys")
          .contains("end all nodes with SIGTERM, then start all with the same release");
      assertThat(cluster.nodes()).anySatisfy(
          node -> assertThat(node.log())
              .contains("static-quorum.quorum-size is incompatible")
              .contains("entrain.cluster.protocol is incompatible"));
      assertThat(cluster.api().get("/api/v1/nodes").body().path("nodes")).hasSize(2);
    }
  }

  /** As Kubernetes does for a new image. */
  @Test
  void shouldTrainWhileNodeAfterNodeIsReplacedByAnotherRelease() throws IOException {
    Path release = OtherBuild.create(folder.resolve("other.jar"), "99.1");
    try (ProcessCluster cluster = ProcessCluster.of(folder, 3)) {
      cluster.init("data");
      String run = cluster.submit("data", ENDLESS, 5);
      for (NodeProcess node : cluster.nodes()) {
        cluster.awaitLoop(run, cluster.api().run(run).path("completed_loop").asInt() + 3);
        node.terminate();
        assertThat(node.awaitExit()).isZero();
        node.replaceClasses(release);
        node.start().awaitUp();
        cluster.awaitNodes(3);
      }
      assertThat(cluster.api().get("/api/v1/nodes").body().path("nodes").findValuesAsText("version"))
          .containsExactly("99.1", "99.1", "99.1");
      cluster.awaitLoop(run, cluster.api().run(run).path("completed_loop").asInt() + 3);
      cluster.assertStoppedLikeReference(run, "data");
    }
  }
}
