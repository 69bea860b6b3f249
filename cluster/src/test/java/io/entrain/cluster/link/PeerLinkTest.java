package io.entrain.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.entrain.cluster.link.LinkException.Kind;
import io.entrain.network.NeuronRange;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class PeerLinkTest {
  private static final long EPOCH = 4;
  private static final int MANY = 8_000_000;

  private final SocketPair sockets = SocketPair.open();
  /** The link of node 1 to node 0. */
  private final PeerLink link = link(TestNodes.epoch(1, EPOCH, 3), 0, sockets.near());
  private final FrameCodec peer = new FrameCodec(0, List.of(new NeuronRange(0, TestNodes.NEURONS)), 1);

  @AfterEach
  void close() throws IOException {
    sockets.close();
  }

  @Test
  void shouldReceiveSpikesOfThePeer() throws IOException {
    send(frame(EPOCH, 1, 1, 5, 7, 99));
    assertThat(TestNodes.neurons(receive(1, 1))).containsExactly(5, 7, 99);
  }

  @Test
  void shouldReturnNullBeforeAFrameArrives() {
    assertThat(link.poll(TestNodes.spikes(1, 1))).isNull();
  }

  @Test
  void shouldReceiveAFrameByteByByte() throws IOException {
    ByteBuffer bytes = frame(EPOCH, 1, 1, 5, 7, 99);
    while (bytes.remaining() > 1) {
      send(bytes.duplicate().limit(bytes.position() + 1));
      bytes.get();
      assertThat(link.poll(TestNodes.spikes(1, 1))).isNull();
    }
    send(bytes);
    assertThat(TestNodes.neurons(receive(1, 1))).containsExactly(5, 7, 99);
  }

  @Test
  void shouldKeepAFrameThatIsOneStepEarly() throws IOException {
    send(frame(EPOCH, 1, 1, 5), frame(EPOCH, 1, 2, 6));
    SpikeBatch first = receive(1, 1);
    assertThat(TestNodes.neurons(receive(1, 2))).containsExactly(6);
    assertThat(TestNodes.neurons(first)).containsExactly(5);
  }

  @Test
  void shouldContinueWithTheNextTrial() throws IOException {
    send(frame(EPOCH, 1, 20, 5), frame(EPOCH, 2, 1, 6));
    receive(1, 20);
    assertThat(receive(2, 1).trial()).isEqualTo(2);
  }

  @Test
  void shouldRefuseAFrameThatIsTwoStepsEarly() throws IOException {
    send(frame(EPOCH, 1, 1), frame(EPOCH, 1, 2), frame(EPOCH, 1, 3));
    assertFails(1, 1, Kind.PROTOCOL, "node 0 sent two frames after step 1 of trial 1 in epoch 4");
  }

  @Test
  void shouldRefuseAFrameAfterAMissingOne() throws IOException {
    send(frame(EPOCH, 1, 2));
    assertFails(1, 1, Kind.PROTOCOL, "node 0 sent step 2 of trial 1 in epoch 4 of run a run; expected step 1 of trial 1");
  }

  @Test
  void shouldRefuseARepeatedFrame() throws IOException {
    send(frame(EPOCH, 1, 1), frame(EPOCH, 1, 1));
    receive(1, 1);
    assertFails(1, 2, Kind.PROTOCOL, "node 0 sent step 1 of trial 1 in epoch 4 of run a run twice");
  }

  @Test
  void shouldDropAndCountFramesOfEarlierEpochs() throws IOException {
    send(frame(EPOCH - 2, 9, 1, 3), frame(EPOCH - 1, 1, 1, 4), frame(EPOCH, 1, 1, 5));
    assertThat(TestNodes.neurons(receive(1, 1))).containsExactly(5);
    assertThat(link.staleFrames()).isEqualTo(2);
  }

  @Test
  void shouldBlameTheNodeForWhichThePeerWaitsUntilSpikesArrive() throws IOException {
    send(notice(2, false));
    await().until(() -> link.poll(TestNodes.spikes(1, 1)) == null && link.culprit() == 2);
    send(frame(EPOCH, 1, 1, 5), notice(2, false), notice(2, false), frame(EPOCH, 1, 2, 6));
    assertThat(TestNodes.neurons(receive(1, 1))).containsExactly(5);
    assertThat(link.culprit()).isZero();
    assertThat(TestNodes.neurons(receive(1, 2))).containsExactly(6);
  }

  @Test
  void shouldBlameTheNodeThatThePeerHasNamedIfSendingFails() throws IOException {
    send(frame(EPOCH, 1, 1, 5), notice(2, true));
    sockets.far().close();
    assertThatExceptionOfType(LinkException.class).isThrownBy(() -> await().until(() -> {
      link.send(new SpikeBatch[] {TestNodes.spikes(1, 1)});
      return false;
    })).withMessage("node 0 closed its link at step 1 of trial 1 in epoch 4 of run a run because of node 2");
  }

  @Test
  void shouldRefuseANoticeAboutAnUnknownNode() throws IOException {
    send(notice(3, false));
    assertFails(1, 1, Kind.PROTOCOL, "node 0 sent a notice about node 3, which is not in epoch 4");
  }

  @Test
  void shouldRefuseEndlessNotices() throws IOException {
    send(IntStream.range(0, 130).mapToObj(_ -> notice(2, false)).toArray(ByteBuffer[]::new));
    assertFails(1, 1, Kind.PROTOCOL, "node 0 sent more than 129 notices before step 1");
  }

  @Test
  void shouldRefuseGarbage() throws IOException {
    send(ByteBuffer.wrap("GET / HTTP/1.1\r\nHost: somewhere\r\n\r\n\r\n".getBytes(StandardCharsets.US_ASCII)));
    assertFails(1, 1, Kind.PROTOCOL, "node 0 sent data that is not a frame");
  }

  @Test
  void shouldReceiveFramesSentBeforeThePeerClosed() throws IOException {
    send(frame(EPOCH, 1, 1, 5));
    sockets.far().close();
    assertThat(TestNodes.neurons(receive(1, 1))).containsExactly(5);
    assertFails(1, 2, Kind.LOST, "node 0 closed its link before it sent step 2 of trial 1 in epoch 4");
  }

  @Test
  void shouldReportThatThePeerResetTheLink() throws IOException {
    sockets.far().setOption(StandardSocketOptions.SO_LINGER, 0).close();
    assertFails(1, 1, Kind.LOST, "the link to node 0 failed at step 1 of trial 1 in epoch 4");
  }

  @Test
  void shouldReportThatThisNodeClosedTheLink() {
    link.close();
    assertFails(1, 1, Kind.CLOSED, "this node closed its links of epoch 4");
  }

  @Test
  void shouldSendPendingOutputLater() {
    PeerLink sender = link(large(1), 0, sockets.near());
    PeerLink receiver = link(large(0), 1, sockets.far());
    int[] neurons = IntStream.range(0, MANY).filter(neuron -> neuron % 3 != 1).toArray();
    sender.send(new SpikeBatch[] {TestNodes.spikes(1, 1, neurons)});
    assertThat(sender.flush()).isFalse();
    sender.send(new SpikeBatch[] {TestNodes.spikes(1, 2, 0)});
    SpikeBatch first = pass(sender, receiver, 1);
    assertThat(TestNodes.neurons(first)).isEqualTo(neurons);
    SpikeBatch second = pass(sender, receiver, 2);
    assertThat(TestNodes.neurons(second)).containsExactly(0);
    assertThat(sender.flush()).isTrue();
  }

  private static SpikeBatch pass(PeerLink sender, PeerLink receiver, int step) {
    SpikeBatch own = TestNodes.spikes(1, step);
    SpikeBatch[] frame = null;
    while (frame == null) {
      sender.flush();
      frame = receiver.poll(own);
    }
    return frame[0];
  }

  private static PeerLink link(LinkEpoch epoch, int peer, SocketChannel channel) {
    return new PeerLink(epoch, epoch.plan(), peer, new Wire.Plain(channel));
  }

  private ByteBuffer notice(int culprit, boolean ended) {
    ByteBuffer bytes = ByteBuffer.allocate(FrameCodec.NOTICE_BYTES);
    peer.encode(EPOCH, new Notice(culprit, ended), bytes);
    return bytes.flip();
  }

  private static LinkEpoch large(int self) {
    return new LinkEpoch(
        "a run", EPOCH, MANY, 1, self, new TreeMap<>(Map.of(0, new NeuronRange(0, 0), 1, new NeuronRange(0, MANY))), Map.of());
  }

  private ByteBuffer frame(long epoch, int trial, int step, int... neurons) {
    ByteBuffer bytes = ByteBuffer.allocate(peer.maxFrameBytes());
    peer.encode(epoch, new SpikeBatch[] {TestNodes.spikes(trial, step, neurons)}, bytes);
    return bytes.flip();
  }

  /** Sends all frames in one write, so that they arrive together. */
  private void send(ByteBuffer... frames) throws IOException {
    ByteBuffer all = ByteBuffer.allocate(8192);
    List.of(frames).forEach(all::put);
    all.flip();
    sockets.far().write(all);
    assertThat(all.hasRemaining()).isFalse();
  }

  private SpikeBatch receive(int trial, int step) {
    return await().until(() -> link.poll(TestNodes.spikes(trial, step)), Objects::nonNull)[0];
  }

  private void assertFails(int trial, int step, Kind kind, String message) {
    assertThatExceptionOfType(LinkException.class)
        .isThrownBy(() -> await().until(() -> link.poll(TestNodes.spikes(trial, step)) != null))
        .withMessageContaining(message)
        .satisfies(e -> assertThat(e.kind()).isEqualTo(kind))
        .satisfies(e -> assertThat(e.peer()).isEqualTo(kind == Kind.CLOSED ? null : 0));
  }
}
