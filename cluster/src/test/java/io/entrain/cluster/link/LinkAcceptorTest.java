package io.entrain.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.entrain.cluster.link.HandshakeChannel.Message;
import io.entrain.cluster.link.LinkException.Kind;
import io.entrain.network.NeuronRange;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class LinkAcceptorTest {
  private static final LinkSecurity SECURITY = LinkSecurity.onLoopback(TestNodes.TOKEN);
  private static final LinkSettings SHORT_OPENING = TestNodes.SETTINGS.withOpening(Duration.ofMillis(300));

  private final List<AutoCloseable> opened = new ArrayList<>();
  /** Acceptor of node 1, to which node 0 connects. */
  private final LinkAcceptor acceptor = keep(TestNodes.listen(SECURITY, settings(TestNodes.SETTINGS.handshake(), 3)));

  @AfterEach
  void close() {
    TestNodes.close(opened.reversed());
  }

  @Test
  void shouldRefuseAPeerWithAnotherToken() {
    acceptor.expect(TestNodes.epoch(1, 5, 2));
    LinkSecurity other = LinkSecurity.onLoopback("another token".getBytes(StandardCharsets.UTF_8));
    LinkException failure = failureToOpen(TestNodes.epoch(0, 5, 2), keep(TestNodes.listen(other, TestNodes.SETTINGS)));
    assertThat(failure.kind()).isEqualTo(Kind.REFUSED);
    assertThat(failure.peer()).isEqualTo(1);
    assertThat(failure).hasMessageContaining("refused the link of epoch 5 of run a run: it has another token");
  }

  @Test
  void shouldRefuseAnEarlierEpoch() {
    acceptor.expect(TestNodes.epoch(1, 5, 2));
    assertThat(failureToOpen(TestNodes.epoch(0, 4, 2))).hasMessageContaining("it is in a later epoch");
  }

  @Test
  void shouldRefuseAnEpochThatHasEnded() {
    acceptor.expect(TestNodes.epoch(1, 5, 2)).close();
    assertThat(failureToOpen(TestNodes.epoch(0, 5, 2))).hasMessageContaining("it is in a later epoch");
  }

  @Test
  void shouldMakePeersWaitForAnEpochThatIsNotOpenYet() {
    acceptor.expect(TestNodes.epoch(1, 5, 2));
    LinkException failure = failureToOpen(TestNodes.epoch(0, 6, 2), keep(TestNodes.listen(SECURITY, SHORT_OPENING)));
    assertThat(failure.kind()).isEqualTo(Kind.TIMED_OUT);
    assertThat(failure).hasMessageContaining("did not open its link of epoch 6 of run a run in time: has not opened this epoch");
  }

  @Test
  void shouldAcceptAPeerThatTriedTooEarly() {
    CompletableFuture<LinkMesh> peer =
        TestNodes.inThread(() -> TestNodes.link(keep(TestNodes.listen()), TestNodes.epoch(0, 6, 2), address()));
    LinkMesh mesh = keep(TestNodes.link(acceptor, TestNodes.epoch(1, 6, 2), Map.of()));
    keep(peer.join());
    assertThat(mesh.staleFrames()).isZero();
  }

  @Test
  void shouldRefuseAnotherRun() {
    LinkEpoch mine = TestNodes.epoch(1, 5, 2);
    acceptor.expect(new LinkEpoch("another run", 5, mine.neurons(), 1, 1, mine.nodes(), Map.of()));
    LinkException failure = failureToOpen(TestNodes.epoch(0, 5, 2), keep(TestNodes.listen(SECURITY, SHORT_OPENING)));
    assertThat(failure).hasMessageContaining("is in another run");
  }

  @Test
  void shouldRefuseAnUnknownNode() {
    acceptor.expect(epoch(1, 200, 1, 2));
    assertThat(failureToOpen(epoch(0, 200, 0, 1))).hasMessageContaining("or does not know the number of the other node");
  }

  @Test
  void shouldRefuseALinkMeantForAnotherNode() {
    acceptor.expect(epoch(2, 200, 0, 1, 2));
    assertThat(failureToOpen(epoch(0, 200, 0, 1))).hasMessageContaining("has a different number, or");
  }

  @Test
  void shouldRefuseAnotherNumberOfNeurons() {
    acceptor.expect(epoch(1, 300, 0, 1));
    assertThat(failureToOpen(epoch(0, 200, 0, 1))).hasMessageContaining("has a different number of neurons");
  }

  @Test
  void shouldRefuseAnotherSynapticDelay() {
    LinkEpoch mine = epoch(1, 200, 0, 1);
    acceptor.expect(new LinkEpoch(mine.run(), mine.number(), 200, 2, 1, mine.nodes(), Map.of()));
    assertThat(failureToOpen(epoch(0, 200, 0, 1))).hasMessageContaining("has a different synaptic delay");
  }

  @Test
  void shouldRefuseASecondLinkToTheSamePeer() {
    List<LinkAcceptor> acceptors = List.of(keep(TestNodes.listen()), acceptor);
    List<LinkMesh> meshes = TestNodes.open(5, acceptors);
    meshes.forEach(this::keep);
    LinkException failure = failureToOpen(TestNodes.epoch(0, 5, 2), keep(TestNodes.listen()));
    assertThat(failure.kind()).isEqualTo(Kind.REFUSED);
    assertThat(failure).hasMessageContaining("it already has this link");
    assertExchanges(meshes);
  }

  @Test
  void shouldRefuseAnotherVersionOfTheProtocol() throws IOException {
    try (Socket socket = connect()) {
      byte[] hello = hello();
      hello[5] = 9;
      socket.getOutputStream().write(hello);
      assertThat(reply(socket)).isEqualTo(HandshakeReply.VERSION);
    }
  }

  @Test
  void shouldRefuseAWrongProof() throws IOException {
    acceptor.expect(TestNodes.epoch(1, 5, 2));
    try (Socket socket = connect()) {
      socket.getOutputStream().write(hello());
      socket.getInputStream().readNBytes(Message.HEADER_BYTES + Hello.NONCE_BYTES);
      socket.getOutputStream().write(Message.PROOF.with(new byte[HandshakeProof.BYTES]).array());
      assertThat(reply(socket)).isEqualTo(HandshakeReply.TOKEN);
    }
  }

  @Test
  void shouldNotTrustAnAcceptorWithoutTheToken() throws IOException {
    try (ServerSocket impostor = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      CompletableFuture<byte[]> received = TestNodes.inThread(() -> acceptAll(impostor));
      InetSocketAddress address = (InetSocketAddress) impostor.getLocalSocketAddress();
      LinkAcceptor own = keep(TestNodes.listen());
      LinkException failure =
          catchThrowableOfType(LinkException.class, () -> TestNodes.link(own, TestNodes.epoch(0, 5, 2), Map.of(1, address)));
      assertThat(failure).hasMessageContaining("it has another token");
      assertThat(new String(received.join(), StandardCharsets.ISO_8859_1))
          .doesNotContain(new String(TestNodes.TOKEN, StandardCharsets.ISO_8859_1));
    }
  }

  @Test
  void shouldCloseAConnectionThatSendsGarbage() throws IOException {
    try (Socket socket = connect()) {
      socket.getOutputStream().write("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      socket.getInputStream().readAllBytes();
    }
    assertPairWorks();
  }

  @Test
  void shouldCloseSilentAndSlowConnections() throws IOException {
    LinkAcceptor strict = keep(TestNodes.listen(SECURITY, settings(Duration.ofMillis(100), TestNodes.SETTINGS.pending())));
    try (Socket silent = new Socket(strict.address().getAddress(), strict.address().getPort());
        Socket slow = new Socket(strict.address().getAddress(), strict.address().getPort())) {
      slow.getOutputStream().write(hello(), 0, 50);
      assertThat(silent.getInputStream().read()).isEqualTo(-1);
      assertThat(slow.getInputStream().read()).isEqualTo(-1);
    }
  }

  @Test
  void shouldAcceptAPeerDespiteManyPendingConnections() throws IOException {
    List<Socket> pending = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      Socket other = keep(connect());
      other.getOutputStream().write(hello(), 0, i);
      pending.add(other);
    }
    assertPairWorks();
    assertThat(pending.getFirst().getInputStream().read()).isEqualTo(-1);
  }

  @Test
  void shouldKeepLinksWorkingWhenOthersConnect() throws IOException {
    List<LinkMesh> meshes = TestNodes.open(5, List.of(keep(TestNodes.listen()), acceptor));
    meshes.forEach(this::keep);
    for (int i = 0; i < 20; i++) {
      keep(connect()).getOutputStream().write(new byte[i]);
      assertExchanges(meshes.get(0), meshes.get(1), i + 1);
    }
  }

  @Test
  void shouldListenOnLoopbackOnlyWithoutTls() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> LinkAcceptor.open(new InetSocketAddress("0.0.0.0", 0), SECURITY, TestNodes.SETTINGS))
        .withMessageContaining("is not loopback; links to other machines need mutual TLS");
  }

  @Test
  void shouldConnectToLoopbackOnlyWithoutTls() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> TestNodes.link(acceptor, TestNodes.epoch(0, 1, 2), Map.of(1, new InetSocketAddress("192.0.2.1", 1))))
        .withMessageContaining("is not loopback");
  }

  @Test
  void shouldOpenNoLinksAfterItIsClosed() throws IOException {
    acceptor.close();
    assertThat(failureToOpen(TestNodes.epoch(1, 5, 2), acceptor)).hasMessageContaining("no longer listens");
  }

  /** Accepts any handshake and returns the received bytes. */
  private static byte[] acceptAll(ServerSocket server) {
    try (Socket socket = server.accept()) {
      byte[] hello = socket.getInputStream().readNBytes(Message.HEADER_BYTES + Hello.BYTES);
      socket.getOutputStream().write(Message.CHALLENGE.with(new byte[Hello.NONCE_BYTES]).array());
      byte[] proof = socket.getInputStream().readNBytes(Message.HEADER_BYTES + HandshakeProof.BYTES);
      socket.getOutputStream().write(Message.REPLY.with(new byte[Message.REPLY.bodyBytes()]).array());
      return ByteBuffer.allocate(hello.length + proof.length).put(hello).put(proof).array();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static byte[] hello() {
    return Message.HELLO.with(Hello.to(1, TestNodes.epoch(0, 5, 2), HandshakeProof.nonce()).toBytes()).array();
  }

  private static HandshakeReply reply(Socket socket) throws IOException {
    DataInputStream in = new DataInputStream(socket.getInputStream());
    in.readLong();
    return HandshakeReply.of(in.readInt());
  }

  private Socket connect() throws IOException {
    return new Socket(acceptor.address().getAddress(), acceptor.address().getPort());
  }

  private static LinkEpoch epoch(int self, int neurons, int... nodes) {
    TreeMap<Integer, NeuronRange> ranges = new TreeMap<>();
    for (int node : nodes) {
      ranges.put(node, new NeuronRange(node * 50, (node + 1) * 50));
    }
    return new LinkEpoch("a run", 5, neurons, 1, self, ranges, Map.of());
  }

  private void assertPairWorks() {
    List<LinkMesh> meshes = TestNodes.open(5, List.of(keep(TestNodes.listen()), acceptor));
    meshes.forEach(this::keep);
    assertExchanges(meshes);
  }

  private static void assertExchanges(List<LinkMesh> meshes) {
    assertExchanges(meshes.get(0), meshes.get(1), 1);
  }

  private static void assertExchanges(LinkMesh zero, LinkMesh one, int step) {
    CompletableFuture<SpikeBatch[]> peer = TestNodes.inThread(() -> TestNodes.exchange(zero, 1, step, 7));
    assertThat(TestNodes.neurons(TestNodes.exchange(one, 1, step, 101)[0])).containsExactly(7);
    assertThat(TestNodes.neurons(peer.join()[0])).containsExactly(101);
  }

  private LinkException failureToOpen(LinkEpoch epoch) {
    return failureToOpen(epoch, keep(TestNodes.listen()));
  }

  private LinkException failureToOpen(LinkEpoch epoch, LinkAcceptor own) {
    return catchThrowableOfType(LinkException.class, () -> TestNodes.link(own, epoch, address()));
  }

  private Map<Integer, InetSocketAddress> address() {
    return Map.of(1, acceptor.address(), 2, acceptor.address());
  }

  private synchronized <T extends AutoCloseable> T keep(T resource) {
    opened.add(resource);
    return resource;
  }

  private static LinkSettings settings(Duration handshake, int pending) {
    return new LinkSettings(TestNodes.SETTINGS.spin(), TestNodes.SETTINGS.silence(), TestNodes.SETTINGS.opening(), handshake, pending);
  }
}
