package io.entrain.failure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A firewall forgets one connection during a training: it drops the packets, tells neither end, and lets new connections pass. */
@Tag("slow")
class LostConnectionIT {
  private static final int ENDLESS = 100_000;

  private final List<NetworkProxy> proxies = new ArrayList<>();
  private ProcessCluster cluster;
  private String run;

  @BeforeEach
  void startTraining(@TempDir Path folder) throws IOException {
    cluster = ProxiedCluster.cluster(folder, proxies);
    run = cluster.submitOn(3, 0, "data", ENDLESS);
    cluster.awaitLoop(run, 6);
  }

  @AfterEach
  void stopNodes() {
    cluster.close();
    proxies.forEach(NetworkProxy::close);
  }

  /** Waits until the nodes have given up the connection, and the run has gone on. Returns its number of recoveries. */
  private int lose(NetworkProxy.Connection connection) {
    connection.forget();
    Patience.await("the end of the connection").until(connection::isClosed);
    cluster.awaitLoop(run, cluster.awaitState(run, "running").path("completed_loop").asInt() + 2);
    assertThat(cluster.nodes()).allMatch(NodeProcess::alive);
    return cluster.assertStoppedLikeReference(run, "data").path("recoveries").asInt();
  }

  /** A node has two connections to another: one for the heartbeats of the cluster, and one for messages. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void shouldReplaceAConnectionOfActorsWithoutARecovery(int which) throws IOException {
    int sender = cluster.worker();
    int receiver = cluster.leader();
    InetAddress source = InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) sender});
    List<NetworkProxy.Connection> both =
        ProxiedCluster.arteryOf(proxies, receiver).connections().stream().filter(open -> open.source().equals(source)).toList();
    assertThat(both).hasSize(2);

    assertThat(lose(both.get(which))).isZero();
    assertThat(cluster.node(sender).log()).contains("node node%d gets no answer from node node%d at ".formatted(sender, receiver));
  }

  @Test
  void shouldRecoverFromALostConnectionOfSpikes() {
    assertThat(lose(ProxiedCluster.dataOf(proxies, 3).connections().getFirst())).isOne();
    assertThat(cluster.events(run))
        .containsPattern("node\\d (has received no spikes of|closed its link at) [^\"]* (from|because of) node\\d");
  }
}
