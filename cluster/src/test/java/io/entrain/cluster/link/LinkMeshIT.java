package io.entrain.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import io.entrain.cluster.link.LinkException.Kind;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
final class LinkMeshIT {
  private final List<AutoCloseable> opened = new ArrayList<>();

  @AfterEach
  void close() {
    TestNodes.close(opened.reversed());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 50, 5_000})
  void shouldDeliverTheSameSpikesToAllNodes(int spinMicros) {
    LinkSettings settings = TestNodes.SETTINGS.withSpin(Duration.ofNanos(spinMicros * 1000L));
    List<LinkMesh> meshes = open(3, settings);
    List<CompletableFuture<List<int[]>>> runs = new ArrayList<>();
    for (int node = 0; node < 3; node++) {
      int self = node;
      runs.add(TestNodes.inThread(() -> run(meshes.get(self), self, 1000)));
    }
    List<int[]> first = runs.getFirst().join();
    assertThat(first).hasSize(1000);
    for (CompletableFuture<List<int[]>> run : runs) {
      assertThat(run.join()).containsExactlyElementsOf(first);
    }
  }

  @Test
  void shouldDeliverTheSameSpikesThroughRelays() {
    List<LinkMesh> meshes = open(11, TestNodes.SETTINGS.withSpin(Duration.ZERO));
    List<CompletableFuture<List<int[]>>> runs =
        IntStream.range(0, 11).mapToObj(node -> TestNodes.inThread(() -> run(meshes.get(node), node, 20))).toList();
    assertThat(runs).allSatisfy(run -> assertThat(run.join()).containsExactlyElementsOf(runs.getFirst().join()));
  }

  @Test
  void shouldNameTheNodeThatHasClosedOnAllOthersThroughRelays() {
    List<LinkMesh> meshes = open(12, TestNodes.SETTINGS.withSpin(Duration.ZERO));
    List<CompletableFuture<LinkException>> waiting =
        IntStream.range(0, 11).mapToObj(node -> failure(() -> TestNodes.exchange(meshes.get(node), 1, 1))).toList();
    meshes.get(11).close();
    assertThat(waiting).allSatisfy(each -> assertThat(each.join().peer()).as(each.join().getMessage()).isEqualTo(11));
  }

  @Test
  void shouldKeepFramesUnchangedUntilTheExchangeAfterTheNext() {
    List<LinkMesh> meshes = open(2, TestNodes.SETTINGS);
    CompletableFuture<SpikeBatch[]> peer =
        TestNodes.inThread(
            () -> {
              TestNodes.exchange(meshes.get(0), 1, 1, 5);
              return TestNodes.exchange(meshes.get(0), 1, 2, 6);
            });
    SpikeBatch[] first = TestNodes.exchange(meshes.get(1), 1, 1);
    SpikeBatch[] second = TestNodes.exchange(meshes.get(1), 1, 2);
    peer.join();
    assertThat(TestNodes.neurons(first[0])).containsExactly(5);
    assertThat(TestNodes.neurons(second[0])).containsExactly(6);
  }

  @Test
  void shouldWorkWithoutPeers() {
    assertThat(TestNodes.exchange(open(1, TestNodes.SETTINGS).getFirst(), 1, 1, 5)).isEmpty();
  }

  @Test
  void shouldReuseThePortsForLaterEpochs() {
    List<LinkAcceptor> acceptors = listen(3, TestNodes.SETTINGS);
    for (int epoch = 1; epoch <= 5; epoch++) {
      List<LinkMesh> meshes = keep(TestNodes.open(epoch, acceptors));
      List<CompletableFuture<List<int[]>>> runs =
          IntStream.range(0, 3).mapToObj(node -> TestNodes.inThread(() -> run(meshes.get(node), node, 10))).toList();
      assertThat(runs).allSatisfy(run -> assertThat(run.join()).hasSize(10));
      TestNodes.close(meshes);
    }
  }

  @Test
  void shouldReassembleFramesThatTheNetworkSplits() {
    List<LinkAcceptor> acceptors = listen(2, TestNodes.SETTINGS);
    TcpProxy proxy = proxyTo(acceptors.get(1), 3);
    List<LinkMesh> meshes = openThrough(proxy, acceptors);
    CompletableFuture<List<int[]>> peer = TestNodes.inThread(() -> run(meshes.get(0), 0, 100));
    assertThat(run(meshes.get(1), 1, 100)).usingRecursiveComparison().isEqualTo(peer.join());
  }

  @Test
  void shouldWaitForLateSpikesAgainAndAgain() {
    List<LinkAcceptor> acceptors = listen(2, TestNodes.SETTINGS);
    TcpProxy proxy = proxyTo(acceptors.get(1), 1000);
    List<LinkMesh> meshes = openThrough(proxy, acceptors);
    for (int i = 1; i <= 3; i++) {
      int step = i;
      proxy.toClient().hold();
      CompletableFuture<SpikeBatch[]> waiting = TestNodes.inThread(() -> TestNodes.exchange(meshes.get(0), 1, step));
      TestNodes.exchange(meshes.get(1), 1, step, 150);
      assertThat(waiting).isNotDone();
      proxy.toClient().release();
      assertThat(TestNodes.neurons(waiting.join()[0])).containsExactly(150);
    }
  }

  @Test
  void shouldNameTheStepThatAPeerDoesNotReach() {
    LinkMesh mesh = open(2, TestNodes.SETTINGS.withSilence(Duration.ofMillis(200))).get(1);
    LinkException failure = failure(() -> TestNodes.exchange(mesh, 2, 17)).join();
    assertThat(failure).hasMessage("node 1 has received no spikes of step 17 of trial 2 in epoch 1 of run a run within 200 ms from node 0");
    assertThat(failure.kind()).isEqualTo(Kind.TIMED_OUT);
    assertThat(failure.peer()).isZero();
  }

  @Test
  void shouldNameThePeerWhenOneDirectionIsInterrupted() {
    List<LinkAcceptor> acceptors =
        List.of(keep(TestNodes.listen(security(), TestNodes.SETTINGS.withSilence(Duration.ofMillis(200)))), keep(TestNodes.listen()));
    TcpProxy proxy = proxyTo(acceptors.get(1), 1000);
    List<LinkMesh> meshes = openThrough(proxy, acceptors);
    proxy.toClient().hold();
    CompletableFuture<LinkException> failureOfReceiver = failure(() -> exchange(meshes.get(1), 1, 2));
    CompletableFuture<LinkException> failureOfWaiting = failure(() -> exchange(meshes.get(0), 1, 2));
    assertThat(failureOfWaiting.join().kind()).isEqualTo(Kind.TIMED_OUT);
    assertThat(failureOfWaiting.join()).hasMessageContaining("step 1 of trial 1").hasMessageEndingWith("from node 1");
    assertThat(failureOfReceiver.join().kind()).isEqualTo(Kind.LOST);
    assertThat(failureOfReceiver.join().peer()).isZero();
  }

  @Test
  void shouldNameThePeerWhoseConnectionIsLost() {
    List<LinkAcceptor> acceptors = listen(2, TestNodes.SETTINGS);
    TcpProxy proxy = proxyTo(acceptors.get(1), 1000);
    List<LinkMesh> meshes = openThrough(proxy, acceptors);
    CompletableFuture<LinkException> waiting = failure(() -> TestNodes.exchange(meshes.get(0), 1, 1));
    proxy.cut();
    assertThat(waiting.join().kind()).isEqualTo(Kind.LOST);
    assertThat(waiting.join().peer()).isEqualTo(1);
  }

  @Test
  void shouldRefuseSpikesThatTheNetworkDamagedOrRepeated() {
    for (boolean repeat : new boolean[] {false, true}) {
      List<LinkAcceptor> acceptors = listen(2, TestNodes.SETTINGS);
      TcpProxy proxy = proxyTo(acceptors.get(1), 1000);
      List<LinkMesh> meshes = openThrough(proxy, acceptors);
      CompletableFuture<List<int[]>> peer = TestNodes.inThread(() -> run(meshes.get(1), 1, 1000));
      run(meshes.get(0), 0, 500);
      if (repeat) {
        proxy.toClient().repeatNext();
      } else {
        proxy.toClient().damageNext();
      }
      LinkException failure =
          catchThrowableOfType(
              LinkException.class, () -> IntStream.range(501, 1001).forEach(step -> TestNodes.exchange(meshes.get(0), 1, step)));
      assertThat(failure.kind()).isEqualTo(Kind.PROTOCOL);
      assertThat(failure.peer()).isEqualTo(1);
      assertThat(peer).failsWithin(Duration.ofSeconds(60));
    }
  }

  @Test
  void shouldFailOnAllPeersWhenOneCloses() {
    List<LinkMesh> meshes = open(4, TestNodes.SETTINGS);
    List<CompletableFuture<LinkException>> waiting =
        IntStream.range(0, 3).mapToObj(node -> failure(() -> TestNodes.exchange(meshes.get(node), 1, 1))).toList();
    meshes.get(3).close();
    assertThat(waiting).allSatisfy(each -> assertThat(each.join().kind()).isEqualTo(Kind.LOST));
  }

  @Test
  void shouldRepeatTheFirstFailure() {
    List<LinkMesh> meshes = open(2, TestNodes.SETTINGS);
    meshes.get(0).close();
    LinkException first = failure(() -> TestNodes.exchange(meshes.get(1), 1, 1)).join();
    assertThat(first.kind()).isEqualTo(Kind.LOST);
    assertThat(failure(() -> TestNodes.exchange(meshes.get(1), 1, 1)).join()).isSameAs(first);
  }

  @Test
  void shouldEndTheEpochAfterNeuronsOfAnotherNode() {
    List<LinkMesh> meshes = open(2, TestNodes.SETTINGS);
    CompletableFuture<LinkException> peer = failure(() -> TestNodes.exchange(meshes.get(0), 1, 1));
    assertThatIllegalArgumentException().isThrownBy(() -> TestNodes.exchange(meshes.get(1), 1, 1, 5));
    assertThat(peer.join().peer()).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 10_000})
  void shouldStopWaitingWhenItIsClosed(int spinMillis) {
    LinkMesh mesh = open(2, TestNodes.SETTINGS.withSpin(Duration.ofMillis(spinMillis))).getFirst();
    CompletableFuture<Thread> thread = new CompletableFuture<>();
    CompletableFuture<LinkException> waiting =
        failure(
            () -> {
              thread.complete(Thread.currentThread());
              TestNodes.exchange(mesh, 1, 1);
            });
    thread.join();
    mesh.close();
    assertThat(waiting.join()).hasMessageContaining("this node closed its links of epoch 1");
    assertThat(waiting.join().kind()).isEqualTo(Kind.CLOSED);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 10_000})
  void shouldStopWaitingWhenItsThreadIsInterrupted(int spinMillis) {
    LinkMesh mesh = open(2, TestNodes.SETTINGS.withSpin(Duration.ofMillis(spinMillis))).getFirst();
    CompletableFuture<Thread> thread = new CompletableFuture<>();
    CompletableFuture<LinkException> waiting =
        failure(
            () -> {
              thread.complete(Thread.currentThread());
              TestNodes.exchange(mesh, 1, 1);
            });
    thread.join().interrupt();
    assertThat(waiting.join()).hasMessageContaining("interrupted at step 1 of trial 1 in epoch 1");
    assertThat(waiting.join().kind()).isEqualTo(Kind.CLOSED);
  }

  @Test
  void shouldGiveUpWhenAPeerNeverListens() {
    LinkAcceptor acceptor = keep(TestNodes.listen(security(), TestNodes.SETTINGS.withOpening(Duration.ofMillis(200))));
    LinkAcceptor gone = TestNodes.listen();
    TestNodes.close(List.of(gone));
    assertThatExceptionOfType(LinkException.class)
        .isThrownBy(() -> TestNodes.link(acceptor, TestNodes.epoch(0, 1, 2), Map.of(1, gone.address())))
        .withMessageContaining("node 1 at 127.0.0.1:" + gone.address().getPort() + " did not open its link of epoch 1")
        .satisfies(e -> assertThat(e.kind()).isEqualTo(Kind.TIMED_OUT));
  }

  @Test
  void shouldGiveUpWhenAPeerNeverConnects() {
    LinkAcceptor acceptor = keep(TestNodes.listen(security(), TestNodes.SETTINGS.withOpening(Duration.ofMillis(200))));
    assertThatExceptionOfType(LinkException.class)
        .isThrownBy(() -> TestNodes.link(acceptor, TestNodes.epoch(1, 1, 2), Map.of()))
        .withMessage("node 0 did not connect in time for epoch 1 of run a run");
  }

  @Test
  void shouldStopOpeningWhenAnotherEpochIsExpected() {
    LinkAcceptor acceptor = keep(TestNodes.listen());
    CompletableFuture<LinkException> opening = failure(() -> TestNodes.link(acceptor, TestNodes.epoch(1, 1, 2), Map.of()));
    await().until(() -> acceptor.expected() != null);
    acceptor.expect(TestNodes.epoch(1, 2, 2));
    assertThat(opening.join()).hasMessageContaining("this node ended epoch 1");
  }

  @Test
  void shouldStopOpeningWhenItsThreadIsInterrupted() {
    LinkAcceptor acceptor = keep(TestNodes.listen());
    CompletableFuture<Thread> thread = new CompletableFuture<>();
    LinkAcceptor silent = keep(TestNodes.listen());
    CompletableFuture<LinkException> opening =
        failure(
            () -> {
              thread.complete(Thread.currentThread());
              TestNodes.link(acceptor, TestNodes.epoch(0, 1, 2), Map.of(1, silent.address()));
            });
    thread.join().interrupt();
    assertThat(opening.join()).hasMessageContaining("interrupted while opening the links of epoch 1");
  }

  /** Runs the given number of steps with random spikes and returns the spikes of the whole network in each step. */
  private static List<int[]> run(LinkMesh mesh, int self, int steps) {
    SplittableRandom random = new SplittableRandom(self);
    List<int[]> merged = new ArrayList<>();
    for (int step = 1; step <= steps; step++) {
      double rate = random.nextDouble() * random.nextDouble();
      int[] own =
          IntStream.range(self * TestNodes.NEURONS, (self + 1) * TestNodes.NEURONS).filter(n -> random.nextDouble() < rate).toArray();
      SpikeBatch[] batches = TestNodes.exchange(mesh, 1, step, own);
      IntStream all = IntStream.of(own);
      for (SpikeBatch batch : batches) {
        all = IntStream.concat(all, IntStream.of(TestNodes.neurons(batch)));
      }
      merged.add(all.sorted().toArray());
    }
    return merged;
  }

  private static void exchange(LinkMesh mesh, int firstStep, int lastStep) {
    for (int step = firstStep; step <= lastStep; step++) {
      TestNodes.exchange(mesh, 1, step);
    }
  }

  private static CompletableFuture<LinkException> failure(Runnable task) {
    return TestNodes.inThread(() -> catchThrowableOfType(LinkException.class, task::run));
  }

  private static LinkSecurity security() {
    return LinkSecurity.onLoopback(TestNodes.TOKEN);
  }

  private List<LinkMesh> open(int nodes, LinkSettings settings) {
    return keep(TestNodes.open(1, listen(nodes, settings)));
  }

  private List<LinkAcceptor> listen(int nodes, LinkSettings settings) {
    return keep(TestNodes.listen(nodes, security(), settings));
  }

  private TcpProxy proxyTo(LinkAcceptor acceptor, int longestPart) {
    return keep(new TcpProxy(acceptor.address(), longestPart));
  }

  private List<LinkMesh> openThrough(TcpProxy proxy, List<LinkAcceptor> acceptors) {
    return keep(TestNodes.open(1, acceptors, Map.<Integer, InetSocketAddress>of(1, proxy.address())));
  }

  private <T extends AutoCloseable> T keep(T resource) {
    opened.add(resource);
    return resource;
  }

  private <T extends AutoCloseable> List<T> keep(List<T> resources) {
    opened.addAll(resources);
    return resources;
  }
}
