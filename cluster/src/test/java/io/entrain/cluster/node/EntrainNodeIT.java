package io.entrain.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.javadsl.Adapter;
import io.entrain.cluster.SmallNetwork;
import io.entrain.cluster.node.TestCluster.TestNode;
import io.entrain.cluster.protocol.ControlProtocol;
import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.cluster.protocol.NodeView;
import io.entrain.cluster.protocol.RunView;
import io.entrain.cluster.run.RunState;
import io.entrain.training.LoopSummary;
import io.entrain.training.TrainOptions;
import io.entrain.training.TrainOptions.Patience;
import io.entrain.training.TrainOptions.ValidationInterval;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests whole nodes: submit a run, train, end. */
@Tag("slow")
class EntrainNodeIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  @TempDir
  Path folder;

  private static RunView await(TestNode node, String run, RunState state) {
    return Awaitility.await().atMost(TIMEOUT).until(() -> TestCluster.run(node, run), view -> view.state() == state);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void shouldGiveTheSameBitsOnAnyNumberOfNodes(int count) throws Exception {
    Path data = SmallNetwork.init(folder.resolve("root/data"));
    List<LoopSummary> expected = SmallNetwork.trainLocally(data, 5);
    try (TestCluster cluster = new TestCluster(folder.resolve("root"), folder.resolve("token"))) {
      TestNode first = cluster.start("node1", Map.of("min-nodes", count));
      for (int i = 2; i <= count; i++) {
        cluster.start("node" + i, Map.of("min-nodes", count, "shards", i - 1));
      }
      String run = TestCluster.submit(first, "data", 5);
      RunView view = await(first, run, RunState.COMPLETED);
      assertThat(view.progress().lastLoopResult().digest()).isEqualTo(HexFormat.of().toHexDigits(expected.getLast().digest()));
      assertThat(view.progress().lastLoopResult().correlation()).isEqualTo(expected.getLast().correlation());
      assertThat(view.progress().lastLoopResult().taskCorrelations()).containsExactly(expected.getLast().correlation());
    }
  }

  /** The first network is trained to its last loop, without validation; the second is validated, and ends early. */
  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void shouldLearnTheSameWithValidationAndPatience(int count) throws Exception {
    Path data = SmallNetwork.init(folder.resolve("root/data"));
    List<LoopSummary> expected = SmallNetwork.trainLocally(data, 40);
    try (TestCluster cluster = new TestCluster(folder.resolve("root"), folder.resolve("token"))) {
      TestNode first = cluster.start("node1", Map.of("min-nodes", count));
      for (int i = 2; i <= count; i++) {
        cluster.start("node" + i, Map.of("min-nodes", count));
      }
      TrainOptions options =
          new TrainOptions(40, 1, false, null, Duration.ofHours(1), 0, new ValidationInterval(1, 1), new Patience(1, 4));
      RunView view = await(first, TestCluster.submit(first, "data", options), RunState.COMPLETED);
      int loops = view.progress().completedLoop();
      assertThat(loops).isBetween(4, 39);
      assertThat(view.progress().lastLoopResult().digest()).isEqualTo(HexFormat.of().toHexDigits(expected.get(loops - 1).digest()));
    }
  }

  /** A cluster that waits for a second member leaves the node in the state in which the death of the admitting node leaves it. */
  @Test
  void shouldGiveUpIfItIsAdmittedButNeverAccepted() {
    String actors = "akka.cluster { min-nr-of-members = 2, split-brain-resolver.stable-after = 200ms }";
    try (TestCluster cluster = new TestCluster(folder, folder.resolve("token"), actors)) {
      TestNode node = cluster.startWithoutWaiting("node1", Map.of());
      assertThatThrownBy(node::facts).hasMessageContaining("has not accepted it within 2 s");
    }
  }

  /** Connections to unreachable nodes can keep the actor system from ending. */
  @Test
  void shouldEndEvenIfItsActorSystemDoesNot() throws Exception {
    CountDownLatch released = new CountDownLatch(1);
    try (TestCluster cluster = new TestCluster(folder, folder.resolve("token"))) {
      TestNode node = cluster.start("node1", Map.of("closing", "200ms"));
      Adapter.toClassic(node.system()).registerOnTermination(() -> awaitUninterruptibly(released));
      node.node().leave();
      assertThat(CompletableFuture.supplyAsync(node.node()::awaitEnd).get(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
      assertThat(node.system().whenTerminated().isCompleted()).isFalse();
    } finally {
      released.countDown();
    }
  }

  @Test
  void shouldRefuseASecondNodeWithTheSameName() throws Exception {
    try (TestCluster cluster = new TestCluster(folder, folder.resolve("token"))) {
      TestNode first = cluster.start("node1", Map.of());
      EntrainNode second = cluster.startWithoutWaiting("node1", Map.of()).node();
      assertThatThrownBy(() -> second.started().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
          .hasMessageContaining("the name node1 is already used by the node at " + first.address())
          .hasMessageContaining("this node is at 127.0.0.1:");
      second.leave();
      assertThat(second.awaitEnd()).isTrue();
      assertThat(names(first)).containsExactly("node1");
    }
  }

  /** With certificates, as here without, nothing but the token tells the nodes of two clusters apart. */
  @Test
  void shouldRefuseANodeWithAnotherTokenAndGoOnWithoutIt() throws Exception {
    Path data = SmallNetwork.init(folder.resolve("root/data"));
    List<LoopSummary> expected = SmallNetwork.trainLocally(data, 3);
    try (TestCluster cluster = new TestCluster(folder.resolve("root"), folder.resolve("token"))) {
      TestNode first = cluster.start("node1", Map.of("insecure", true));
      EntrainNode stranger =
          cluster.startWithoutWaiting("node2", Map.of("insecure", true, "token", folder.resolve("other-token").toString())).node();
      assertThatThrownBy(() -> stranger.started().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
          .hasMessageContaining("the cluster refused this node: its token, protocol or settings differ");
      ControlProtocol.Nodes nodes = (ControlProtocol.Nodes) TestCluster.ask(first, ControlProtocol.ListNodes::new);
      assertThat(nodes.nodes()).extracting(NodeView::name).containsExactly("node1");
      assertThat(nodes.problems()).singleElement().asString().startsWith("node node2 at 127.0.0.1:0 has another token than the cluster");
      RunView view = await(first, TestCluster.submit(first, "data", 3), RunState.COMPLETED);
      assertThat(view.progress().lastLoopResult().digest()).isEqualTo(HexFormat.of().toHexDigits(expected.getLast().digest()));
    }
  }

  @Test
  void shouldAcceptOneOfTwoNodesWithTheSameNameThatStartTogether() throws Exception {
    try (TestCluster cluster = new TestCluster(folder, folder.resolve("token"))) {
      TestNode first = cluster.start("node1", Map.of());
      List<CompletableFuture<NodeFacts>> twins =
          List.of(
              cluster.startWithoutWaiting("twin", Map.of()).node().started(),
              cluster.startWithoutWaiting("twin", Map.of()).node().started());
      assertThat(twins).allSatisfy(twin -> assertThat(twin.handle((_, _) -> true)).succeedsWithin(TIMEOUT));
      assertThat(twins).filteredOn(CompletableFuture::isCompletedExceptionally).hasSize(1);
      Awaitility.await().atMost(TIMEOUT).untilAsserted(() -> assertThat(names(first)).containsExactly("node1", "twin"));
    }
  }

  /** The successor uses another port and joins before the others know that its predecessor is dead. */
  @Test
  void shouldAcceptANodeWithTheNameOfItsDeadPredecessor() throws Exception {
    String quick = "akka.cluster { failure-detector.acceptable-heartbeat-pause = 2s, split-brain-resolver.stable-after = 1s }";
    try (TestCluster cluster = new TestCluster(folder, folder.resolve("token"), quick)) {
      TestNode first = cluster.start("node1", Map.of());
      cluster.start("node2", Map.of());
      TestNode dead = cluster.start("node3", Map.of());
      cluster.crash(dead);
      TestNode successor = cluster.start("node3", Map.of());
      assertThat(successor.address()).isNotEqualTo(dead.address());
      Awaitility.await().atMost(TIMEOUT).untilAsserted(() -> assertThat(names(first)).containsExactly("node1", "node2", "node3"));
    }
  }

  /** With more nodes, Akka would end all of them when one is lost. */
  @Test
  void shouldRefuseANodeThatIsTooManyForTheQuorum() throws Exception {
    try (TestCluster cluster = new TestCluster(folder, folder.resolve("token"))) {
      TestNode first = cluster.start("node1", Map.of("quorum", 1));
      EntrainNode second = cluster.startWithoutWaiting("node2", Map.of("quorum", 1)).node();
      assertThatThrownBy(() -> second.started().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
          .hasMessageContaining("--quorum 1: allows clusters of at most 1, and this would be node 2; start all nodes with --quorum 2");
      second.leave();
      assertThat(second.awaitEnd()).isTrue();
      assertThat(names(first)).containsExactly("node1");
    }
  }

  /** The other node of the join list does not answer, but the root shows that it works. */
  @Test
  void shouldNotFormASecondClusterWhileTheFirstWorks() throws Exception {
    String other = "127.0.0.1:1";
    ClusterSign sign = new ClusterSign(folder, 0);
    sign.write(List.of(other));
    try (TestCluster cluster = new TestCluster(folder, folder.resolve("token"))) {
      int port = TestCluster.freePort();
      Map<String, Object> settings = Map.of("port", port, "join", List.of("127.0.0.1:" + port, other), "alone-after", "100ms");
      EntrainNode node = cluster.startWithoutWaiting("node1", settings).node();
      assertThatThrownBy(() -> node.started().get(ClusterSign.LIFE.toSeconds() / 2, TimeUnit.SECONDS)).isInstanceOf(TimeoutException.class);
      assertThat(node.started()).as("after the death of the other cluster").succeedsWithin(TIMEOUT);
    }
  }

  private static List<String> names(TestNode asked) throws Exception {
    return ((ControlProtocol.Nodes) TestCluster.ask(asked, ControlProtocol.ListNodes::new)).nodes().stream().map(NodeView::name).toList();
  }

  private static void awaitUninterruptibly(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
