package io.entrain.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.entrain.cluster.link.LinkException.Kind;
import io.entrain.network.NeuronRange;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
@Tag("slow")
final class TlsLinkIT {
  private static TestCertificates certificates;
  private static LinkSecurity valid;

  private final List<AutoCloseable> opened = new ArrayList<>();

  @BeforeAll
  static void makeCertificates(@TempDir Path directory) {
    certificates =
        new TestCertificates(directory)
            .authority("authority")
            .node("node", "authority")
            .nodeOfAnotherHost("otherHost", "authority")
            .expiredNode("expired", "authority")
            .authority("otherAuthority")
            .node("otherNode", "otherAuthority");
    valid = security("node", "authority");
  }

  @AfterEach
  void close() {
    TestNodes.close(opened.reversed());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 50})
  void shouldDeliverTheSameSpikesToAllNodes(int spinMicros) {
    LinkSettings settings = TestNodes.SETTINGS.withSpin(Duration.ofNanos(spinMicros * 1000L));
    List<LinkMesh> meshes = keep(TestNodes.open(1, keep(TestNodes.listen(3, valid, settings))));
    assertAllExchange(meshes, 1000);
  }

  @Test
  void shouldReassembleFramesThatTheNetworkSplits() {
    List<LinkAcceptor> acceptors = keep(TestNodes.listen(2, valid, TestNodes.SETTINGS));
    TcpProxy proxy = keep(new TcpProxy(acceptors.get(1).address(), 3));
    assertAllExchange(keep(TestNodes.open(1, acceptors, Map.of(1, proxy.address()))), 50);
  }

  @Test
  void shouldSendFramesOfManyTlsRecords() {
    int each = 4_000_000;
    TreeMap<Integer, NeuronRange> nodes =
        new TreeMap<>(Map.of(0, new NeuronRange(0, each), 1, new NeuronRange(each, 2 * each)));
    List<LinkAcceptor> acceptors = keep(TestNodes.listen(2, valid, TestNodes.SETTINGS));
    CompletableFuture<LinkMesh> opening =
        TestNodes.inThread(
            () -> TestNodes.link(
                acceptors.get(0), new LinkEpoch("a run", 1, 2 * each, 1, 0, nodes, Map.of()), Map.of(1, acceptors.get(1).address())));
    LinkMesh one = keep(TestNodes.link(acceptors.get(1), new LinkEpoch("a run", 1, 2 * each, 1, 1, nodes, Map.of()), Map.of()));
    LinkMesh zero = keep(opening.join());
    int[] of0 = IntStream.range(0, each).filter(neuron -> neuron % 5 != 2).toArray();
    int[] of1 = IntStream.range(each, 2 * each).filter(neuron -> neuron % 7 != 3).toArray();
    CompletableFuture<SpikeBatch[]> peer = TestNodes.inThread(() -> TestNodes.exchange(zero, 1, 1, of0));
    assertThat(TestNodes.neurons(TestNodes.exchange(one, 1, 1, of1)[0])).isEqualTo(of0);
    assertThat(TestNodes.neurons(peer.join()[0])).isEqualTo(of1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"otherNode", "expired"})
  void shouldRefuseAConnectingPeerWithAnInvalidCertificate(String node) {
    LinkException failure = failureToConnect(security(node, "authority"), valid);
    assertThat(failure.kind()).isEqualTo(Kind.REFUSED);
    assertThat(failure).hasMessageContaining("the TLS handshake with node 1").hasMessageContaining("certificate");
  }

  @ParameterizedTest
  @ValueSource(strings = {"otherNode", "expired", "otherHost"})
  void shouldNotConnectToAPeerWithAnInvalidCertificate(String node) {
    LinkException failure = failureToConnect(valid, security(node, "authority"));
    assertThat(failure.kind()).isEqualTo(Kind.REFUSED);
    assertThat(failure.peer()).isEqualTo(1);
  }

  @Test
  void shouldNotTrustAnotherAuthority() {
    assertThat(failureToConnect(security("node", "otherAuthority"), valid).kind()).isEqualTo(Kind.REFUSED);
  }

  @Test
  void shouldRefuseAPeerWithoutACertificate() {
    LinkSecurity withoutCertificate = LinkSecurity.withMutualTls(TestNodes.TOKEN, certificates.contextWithoutCertificate("authority"));
    assertThat(failureToConnect(withoutCertificate, valid).kind()).isEqualTo(Kind.REFUSED);
  }

  @Test
  void shouldNotConnectWithoutTls() {
    LinkSecurity plain = LinkSecurity.onLoopback(TestNodes.TOKEN);
    LinkSettings impatient = TestNodes.SETTINGS.withOpening(Duration.ofSeconds(2)); // the failure may be a timeout
    assertThat(failureToConnect(plain, valid, impatient)).hasMessageContaining("node 1");
    assertThat(failureToConnect(valid, plain, impatient)).hasMessageContaining("node 1");
  }

  @Test
  void shouldAlsoRequireTheToken() {
    LinkSecurity other = LinkSecurity.withMutualTls(new byte[] {1}, certificates.context("node", "authority"));
    assertThat(failureToConnect(other, valid)).hasMessageContaining("it has another token");
  }

  @Test
  void shouldNameThePeerWhoseConnectionIsLost() {
    List<LinkAcceptor> acceptors = keep(TestNodes.listen(2, valid, TestNodes.SETTINGS));
    TcpProxy proxy = keep(new TcpProxy(acceptors.get(1).address(), 1000));
    List<LinkMesh> meshes = keep(TestNodes.open(1, acceptors, Map.of(1, proxy.address())));
    CompletableFuture<LinkException> waiting =
        TestNodes.inThread(() -> catchThrowableOfType(LinkException.class, () -> TestNodes.exchange(meshes.get(0), 1, 1)));
    proxy.cut();
    assertThat(waiting.join().kind()).isEqualTo(Kind.LOST);
    assertThat(waiting.join().peer()).isEqualTo(1);
  }

  @Test
  void shouldRefuseDamagedBytes() {
    List<LinkAcceptor> acceptors = keep(TestNodes.listen(2, valid, TestNodes.SETTINGS));
    TcpProxy proxy = keep(new TcpProxy(acceptors.get(1).address(), 1000));
    List<LinkMesh> meshes = keep(TestNodes.open(1, acceptors, Map.of(1, proxy.address())));
    assertAllExchange(meshes, 10);
    proxy.toClient().damageNext();
    CompletableFuture<LinkException> waiting =
        TestNodes.inThread(() -> catchThrowableOfType(LinkException.class, () -> TestNodes.exchange(meshes.get(0), 1, 11)));
    var _ = catchThrowableOfType(LinkException.class, () -> TestNodes.exchange(meshes.get(1), 1, 11));
    assertThat(waiting.join().peer()).isEqualTo(1);
  }

  private LinkException failureToConnect(LinkSecurity connecting, LinkSecurity accepting) {
    return failureToConnect(connecting, accepting, TestNodes.SETTINGS);
  }

  private LinkException failureToConnect(LinkSecurity connecting, LinkSecurity accepting, LinkSettings settings) {
    LinkAcceptor one = keep(TestNodes.listen(accepting, TestNodes.SETTINGS));
    one.expect(TestNodes.epoch(1, 1, 2));
    LinkAcceptor zero = keep(TestNodes.listen(connecting, settings));
    Map<Integer, InetSocketAddress> addresses = Map.of(1, one.address());
    return catchThrowableOfType(LinkException.class, () -> TestNodes.link(zero, TestNodes.epoch(0, 1, 2), addresses));
  }

  private static void assertAllExchange(List<LinkMesh> meshes, int steps) {
    List<CompletableFuture<Boolean>> runs =
        IntStream.range(0, meshes.size()).mapToObj(node -> TestNodes.inThread(() -> exchange(meshes.get(node), node, steps))).toList();
    assertThat(runs).allSatisfy(run -> assertThat(run.join()).isTrue());
  }

  /** Runs the given number of steps; true if every peer sent the expected neuron in each. */
  private static boolean exchange(LinkMesh mesh, int self, int steps) {
    boolean asExpected = true;
    for (int step = 1; step <= steps; step++) {
      SpikeBatch[] received = TestNodes.exchange(mesh, 1, step, neuronOf(self, step));
      List<Integer> peers = mesh.epoch().peers();
      for (int i = 0; i < received.length; i++) {
        asExpected &= Arrays.equals(TestNodes.neurons(received[i]), new int[] {neuronOf(peers.get(i), step)});
      }
    }
    return asExpected;
  }

  private static int neuronOf(int node, int step) {
    return node * TestNodes.NEURONS + step % TestNodes.NEURONS;
  }

  private static LinkSecurity security(String node, String authority) {
    return LinkSecurity.withMutualTls(TestNodes.TOKEN, certificates.context(node, authority));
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
