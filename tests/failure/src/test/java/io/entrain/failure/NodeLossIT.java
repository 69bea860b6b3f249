package io.entrain.failure;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the sudden loss of nodes. */
@ExtendWith(ThreeNodes.class)
class NodeLossIT {
  private static final int LOOPS = 40;
  private static final int ENDLESS = 100_000;

  /** Cells with the most state, neurons that every node draws itself, and a history of spike traces instead of P. */
  private static final String MANY_FEATURES = "cell_model = glif5, LX = 6, wpX = 0.5, PCompute = small, X_bale = 1.6, X_bali = 1.3";

  /** Weights that have bounds, and with them a state of their own in each checkpoint. */
  private static final String SIGNED = "plastic_wiring.sign = dale, LX = 3, wpX = 0.5";

  @TempDir
  Path folder;

  @Test
  @Tag("slow")
  void shouldTrainWithoutFailures(ProcessCluster cluster) throws IOException {
    cluster.init("data");
    String run = cluster.submit("data", LOOPS, 4);
    cluster.assertCompletedLikeReference(run, "data", LOOPS);
    assertThat(cluster.api().run(run).path("recoveries").asInt()).isZero();
  }

  @Test
  @ResourceLock(ThreeNodes.ONE_CLUSTER)
  void shouldRecoverFromTheLossOfAWorker(ProcessCluster cluster) throws IOException {
    assertRecoversFromTheLossOfAWorker(cluster);
  }

  @ParameterizedTest
  @ValueSource(strings = {MANY_FEATURES, SIGNED})
  @Tag("slow")
  void shouldRecoverOtherKindsOfStateFromTheLossOfAWorker(String parameters, ProcessCluster cluster) throws IOException {
    cluster.addParameters(parameters);
    assertRecoversFromTheLossOfAWorker(cluster);
  }

  private static void assertRecoversFromTheLossOfAWorker(ProcessCluster cluster) throws IOException {
    cluster.init("data");
    String run = cluster.submit("data", LOOPS, 10);
    cluster.awaitLoop(run, 12);
    NodeProcess lost = cluster.node(cluster.worker());
    lost.kill();
    cluster.assertCompletedLikeReference(run, "data", LOOPS);
    assertThat(cluster.api().run(run).path("recoveries").asInt()).isEqualTo(1);
    assertRepeated(cluster, run, 11);
    assertNamed(cluster, run, lost);
  }

  /** Checks that the events say which node was lost. Their wording depends on whether a link breaks first or the cluster notices it. */
  private static void assertNamed(ProcessCluster cluster, String run, NodeProcess lost) {
    JsonNode events = cluster.api().get("/api/v1/runs/" + run + "/events?after=0").body().path("events");
    assertThat(events).filteredOn(event -> event.path("cause").asText().equals("node_lost"))
        .extracting(event -> event.path("text").asText())
        .anySatisfy(text -> assertThat(text).containsPattern(lost.name() + " (is|was) lost"));
  }

  /** Checks that a loop was repeated, and that its weights were compared with those before the loss. */
  private static void assertRepeated(ProcessCluster cluster, String run, int loop) {
    JsonNode events = cluster.api().get("/api/v1/runs/" + run + "/events?after=0").body().path("events");
    assertThat(events.findValuesAsText("text")).contains("loop " + loop + " repeated: equal");
  }

  /** The node joins slowly here. It must get shards only after it is up, or it would be counted as lost again. */
  @Test
  @Tag("slow")
  void shouldUseANodeAgainAfterAnImmediateRestart() throws IOException {
    try (ProcessCluster cluster =
        ProcessCluster.of(folder, 3, List.of("-Dakka.cluster.leader-actions-interval=5s", "-Dentrain.node.rebalance-after=100ms"))) {
      cluster.init("data");
      String run = cluster.submit("data", ENDLESS, 4);
      cluster.awaitLoop(run, 6);
      NodeProcess worker = cluster.node(cluster.worker());
      worker.kill();
      worker.start();
      cluster.awaitState(run, "recovering");
      cluster.awaitState(run, "running");
      worker.awaitUp();
      cluster.awaitShards(worker);
      cluster.awaitLoop(run, cluster.api().run(run).path("completed_loop").asInt() + 3);
      cluster.assertStoppedLikeReference(run, "data");
      assertThat(cluster.api().run(run).path("recoveries").asInt()).isEqualTo(1);
    }
  }

  @Test
  @ResourceLock(ThreeNodes.ONE_CLUSTER)
  void shouldRecoverFromTheLossOfTheLeadingNode(ProcessCluster cluster) throws IOException {
    cluster.init("data");
    String run = cluster.submit("data", LOOPS, 10);
    cluster.awaitLoop(run, 12);
    int before = cluster.leader();
    cluster.node(before).kill();
    cluster.assertCompletedLikeReference(run, "data", LOOPS);
    assertThat(cluster.leader()).isNotEqualTo(before);
    assertRepeated(cluster, run, 11);
    assertNamed(cluster, run, cluster.node(before));
  }

  /** The client does not know whether its request was lost with the node, and repeats it. */
  @Test
  @Tag("slow")
  void shouldNotRepeatAnOperationAfterTheLossOfTheLeadingNode(ProcessCluster cluster) throws IOException {
    cluster.init("data");
    String run = cluster.submit("data", ENDLESS, 5);
    cluster.awaitLoop(run, 3);
    JsonNode pause = cluster.api().operate(run, "pause", "friday").body();
    cluster.awaitState(run, "paused");
    cluster.operate(run, "resume", "running");
    int loop = cluster.api().run(run).path("completed_loop").asInt();
    cluster.node(cluster.leader()).kill();
    int continued = cluster.awaitLoop(run, loop + 2).path("completed_loop").asInt();
    assertThat(cluster.api().operate(run, "pause", "friday").body().path("id")).isEqualTo(pause.path("id"));
    cluster.awaitLoop(run, continued + 2);
    cluster.assertStoppedLikeReference(run, "data");
  }

  /** The remaining node is not a majority and ends. All nodes are then restarted, as by a service manager. */
  @Test
  @Tag("slow")
  void shouldContinueWhenTwoOfThreeNodesAreLostAndRestarted(ProcessCluster cluster) throws IOException {
    cluster.init("data");
    String run = cluster.submit("data", LOOPS, 4);
    cluster.awaitLoop(run, 6);
    cluster.node(1).kill();
    cluster.node(2).kill();
    assertThat(cluster.node(3).awaitExit()).as("exit code of the remaining node").isEqualTo(1);
    cluster.enableRestarts();
    cluster.assertCompletedLikeReference(run, "data", LOOPS);
  }

  @Test
  @Tag("slow")
  void shouldContinueWhenAllNodesAreLostAndRestarted(ProcessCluster cluster) throws IOException {
    cluster.init("data");
    String run = cluster.submit("data", LOOPS, 4);
    cluster.awaitLoop(run, 6);
    cluster.nodes().forEach(NodeProcess::kill);
    cluster.startAll();
    assertThat(cluster.submit("data", LOOPS, 4)).as("the same key after a restart").isEqualTo(run);
    cluster.assertCompletedLikeReference(run, "data", LOOPS);
  }

  /** The node is killed between the first file of a checkpoint and its manifest, or shortly after. */
  @ParameterizedTest
  @ValueSource(strings = {"wpWeightIn", "P"})
  @Tag("slow")
  void shouldRecoverFromLossesWhileACheckpointIsWritten(String file, ProcessCluster cluster) throws IOException {
    Path data = cluster.init("data");
    int leader = cluster.leader();
    cluster.enableRestarts();
    String run = cluster.submit("data", LOOPS, 4);
    // Any checkpoint but the first will do, because a file may come and go while this thread waits for a processor.
    awaitFile(data, file + "-ckpt(8|\\d\\d)");
    cluster.node(leader).kill();
    cluster.assertCompletedLikeReference(run, "data", LOOPS);
  }

  @Test
  @Tag("slow")
  void shouldRecoverFromALossDuringRecovery(ProcessCluster cluster) throws IOException {
    cluster.init("data");
    String run = cluster.submit("data", LOOPS, 4);
    cluster.awaitLoop(run, 6);
    int leader = cluster.leader();
    cluster.enableRestarts();
    cluster.node(cluster.worker()).kill();
    cluster.awaitState(run, "recovering");
    cluster.node(leader).kill();
    cluster.assertCompletedLikeReference(run, "data", LOOPS);
  }

  /** One node is lost during the initial pass, another when some nodes have written their measurements. */
  @Test
  @Tag("slow")
  void shouldInitialiseDespiteLostNodes(ProcessCluster cluster) throws IOException {
    cluster.addParameters("train_duration = 4 s\n");
    Path data = cluster.writeParameters("data");
    cluster.enableRestarts();
    NodeProcess leader = cluster.node(cluster.leader());
    NodeProcess worker = cluster.node(cluster.worker());
    String run = cluster.submit("data", 2, 1, 1);
    // The file of events tells of the start sooner than the API of a busy node.
    Path events = data.resolve("events.jsonl");
    promptly("the start").until(() -> Files.exists(events) && Files.readString(events).contains("\"kind\":\"started\""));
    worker.kill();
    assertThat(data.resolve("init.h5")).as("written after the pass").doesNotExist();
    awaitFile(data, "init-r");
    leader.kill();
    cluster.assertCompletedLikeReference(run, "data", 2);
    assertThat(data.resolve("w0Index.h5")).as("not written by the nodes").doesNotExist();
  }

  @Test
  @Tag("slow")
  void shouldFailWithTheReasonAfterTooManyFailures() throws IOException {
    try (ProcessCluster cluster = ProcessCluster.of(folder, 2, List.of("-Dentrain.node.recovery.failures=2"))) {
      cluster.init("data");
      String run = cluster.submit("data", 100_000, 0);
      cluster.awaitLoop(run, 1);
      int worker = cluster.worker();
      cluster.enableRestarts();
      JsonNode view = cluster.api().run(run);
      while (!view.path("state").asText().equals("failed")) {
        cluster.node(worker).kill();
        cluster.awaitState(run, "recovering", "failed");
        view = cluster.awaitState(run, "running", "failed");
      }
      assertThat(view.path("reason").asText()).contains("failures in a row without completing a loop");
    }
  }

  /** Waits for a file whose name begins with a regular expression. */
  private static void awaitFile(Path data, String begin) {
    promptly(begin).until(() -> {
      try (Stream<Path> files = Files.list(data)) {
        return files.anyMatch(file -> file.getFileName().toString().matches(begin + ".*"));
      }
    });
  }

  private static ConditionFactory promptly(String what) {
    return Patience.await(what).pollInterval(Duration.ofMillis(1)).pollDelay(Duration.ZERO);
  }
}
