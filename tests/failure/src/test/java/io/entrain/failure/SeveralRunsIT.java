package io.entrain.failure;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests runs that share the nodes of a cluster. */
@ExtendWith(ThreeNodes.class)
@Tag("slow")
class SeveralRunsIT {
  private static final int LOOPS = 40;
  private static final int ENDLESS = 100_000;

  @TempDir
  Path folder;

  @Test
  void shouldCompleteAShortRunWhileALongOneGoesOn() throws IOException {
    try (ProcessCluster cluster = ProcessCluster.of(folder, 2)) {
      cluster.init("long");
      cluster.init("short");
      String endless = cluster.submit("long", ENDLESS, 0);
      cluster.awaitLoop(endless, 3);
      cluster.awaitNodesOf(endless, 2);
      cluster.assertCompletedLikeReference(cluster.submit("short", LOOPS, 0), "short", LOOPS);
      cluster.awaitNodesOf(endless, 2);
      awaitProgress(cluster, endless);
      assertThat(cluster.assertStoppedLikeReference(endless, "long").path("recoveries").asInt()).isZero();
    }
  }

  @Test
  void shouldGiveWayToAHigherPriorityUntilThatRunIsPaused(ProcessCluster cluster) throws IOException {
    String low = cluster.submitOn(1, 0, "low", ENDLESS);
    cluster.awaitLoop(low, 3);
    String high = cluster.submitOn(3, 9, "high", ENDLESS);
    cluster.awaitLoop(high, 3);
    JsonNode waiting = cluster.api().run(low);
    assertThat(waiting.path("waiting_for").asText()).isEqualTo("waits for a node, behind run " + high);
    assertThat(waiting.path("checkpoint_loop")).isEqualTo(waiting.path("completed_loop"));
    cluster.operate(high, "pause", "paused");
    awaitProgress(cluster, low);
    cluster.operate(high, "resume", "running");
    cluster.awaitNodesOf(high, 3);
    awaitProgress(cluster, high);
    assertThat(cluster.assertStoppedLikeReference(high, "high").path("recoveries").asInt()).isZero();
    awaitProgress(cluster, low);
    assertThat(cluster.assertStoppedLikeReference(low, "low").path("recoveries").asInt()).isZero();
  }

  /** Two nodes remain, so the last run must wait for one of the others. */
  @Test
  void shouldContinueAllRunsAfterTheLossOfTheLeadingNode(ProcessCluster cluster) throws IOException {
    Map<String, String> runs = new TreeMap<>();
    for (String name : List.of("a", "b", "c")) {
      runs.put(name, cluster.submitOn(1, 0, name, ENDLESS));
    }
    runs.values().forEach(run -> cluster.awaitLoop(run, 7));
    cluster.node(cluster.leader()).kill();
    runs.forEach((name, run) -> {
      awaitProgress(cluster, run);
      cluster.assertStoppedLikeReference(run, name);
    });
  }

  @Test
  void shouldNotInterruptARunWhenTheNodeOfAnotherIsLost(ProcessCluster cluster) throws IOException {
    Map<String, String> names = new TreeMap<>();
    for (String name : List.of("a", "b")) {
      names.put(cluster.submitOn(1, 0, name, ENDLESS), name);
    }
    names.keySet().forEach(run -> cluster.awaitLoop(run, 7));
    JsonNode lost = StreamSupport.stream(cluster.api().get("/api/v1/nodes").body().path("nodes").spliterator(), false)
        .filter(node -> !node.path("supervises").asBoolean() && !node.path("run").asText().isEmpty())
        .findFirst()
        .orElseThrow();
    cluster.nodes().stream().filter(node -> node.name().equals(lost.path("name").asText())).forEach(NodeProcess::kill);
    String hit = lost.path("run").asText();
    Patience.await("the recovery").until(() -> cluster.api().run(hit).path("recoveries").asInt() > 0);
    names.keySet().forEach(run -> awaitProgress(cluster, run));
    names.forEach(
        (run, name) -> assertThat(cluster.assertStoppedLikeReference(run, name).path("recoveries").asInt()).as(name)
            .isEqualTo(run.equals(hit) ? 1 : 0));
  }

  private static void awaitProgress(ProcessCluster cluster, String run) {
    cluster.awaitLoop(run, cluster.api().run(run).path("completed_loop").asInt() + 3);
  }
}
