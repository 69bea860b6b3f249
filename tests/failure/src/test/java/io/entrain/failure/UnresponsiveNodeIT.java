package io.entrain.failure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests nodes that are alive but do not answer: suspended, slow, or disconnected. */
@ExtendWith(ThreeNodes.class)
@Tag("slow")
class UnresponsiveNodeIT {
  private static final int LOOPS = 40;

  private static final int ENDLESS = 100_000;

  /** Time for which a node is suspended: longer than all timeouts of nodes and cluster, of which the longest is 20 s. */
  private static final Duration SUSPENSION = Duration.ofSeconds(30);

  @TempDir
  Path folder;

  @Test
  void shouldWaitForASlowNode(ProcessCluster cluster) throws IOException {
    cluster.init("data");
    String run = cluster.submit("data", ENDLESS, 4);
    cluster.awaitLoop(run, 6);
    NodeProcess slow = cluster.node(cluster.worker());
    slow.suspend();
    cluster.awaitLogged("from " + slow.name() + "; the epoch ends after 20000 ms");
    slow.resume();
    cluster.awaitLoop(run, cluster.api().run(run).path("completed_loop").asInt() + 1);
    assertThat(cluster.assertStoppedLikeReference(run, "data").path("recoveries").asInt()).isZero();
  }

  /** The other nodes remove the suspended node. When it continues, it must not affect the run. The run is paused for most of that time. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldContinueWithoutASuspendedNode(boolean leader, ProcessCluster cluster) throws IOException {
    cluster.init("data");
    String run = cluster.submit("data", ENDLESS, 4);
    cluster.awaitLoop(run, 6);
    NodeProcess suspended = cluster.node(leader ? cluster.leader() : cluster.worker());
    suspended.suspend();
    Instant end = Instant.now().plus(SUSPENSION);
    cluster.awaitRemoved(suspended);
    cluster.awaitLoop(run, cluster.api().run(run).path("completed_loop").asInt() + 3);
    cluster.operate(run, "pause", "paused");
    IdleWait.until(end);
    cluster.operate(run, "resume", "running");
    cluster.awaitLoop(run, cluster.api().run(run).path("completed_loop").asInt() + 1);
    assertThat(cluster.api().run(run).path("state").asText()).as("state of the run before the node continues").isEqualTo("running");
    suspended.resume();
    assertThat(suspended.awaitExit()).as("exit code of the removed node").isEqualTo(1);
    cluster.awaitLogged("other nodes have removed it from the cluster by now");
    suspended.start().awaitUp();
    cluster.awaitNodes(3);
    cluster.assertStoppedLikeReference(run, "data");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldContinueWithoutADisconnectedNode(boolean oneWay) throws IOException {
    List<NetworkProxy> proxies = new ArrayList<>();
    try (ProcessCluster cluster = ProxiedCluster.cluster(folder, proxies)) {
      cluster.init("data");
      String run = cluster.submit("data", LOOPS, 4);
      cluster.awaitLoop(run, 6);
      InetAddress third = InetAddress.getByAddress(new byte[] {127, 0, 0, 3});
      ProxiedCluster.arteryOf(proxies, 3).interrupt(_ -> true);
      ProxiedCluster.dataOf(proxies, 3).interrupt(_ -> true);
      if (!oneWay) {
        ProxiedCluster.arteryOf(proxies, 1).interrupt(third::equals);
        ProxiedCluster.arteryOf(proxies, 2).interrupt(third::equals);
      }
      // The third node still reports one of the others as lost if only one direction is interrupted. This one may end, too.
      RestartLoop others = new RestartLoop(List.of(cluster.node(1), cluster.node(2)));
      others.start();
      cluster.awaitLoop(run, 10);
      others.stop();
      assertThat(cluster.node(3).awaitExit()).as("exit code of the disconnected node").isEqualTo(1);
      proxies.forEach(NetworkProxy::restore);
      cluster.node(3).start().awaitUp();
      cluster.assertCompletedLikeReference(run, "data", LOOPS);
    } finally {
      proxies.forEach(NetworkProxy::close);
    }
  }
}
