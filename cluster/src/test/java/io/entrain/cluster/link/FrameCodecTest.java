package io.entrain.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.sun.management.ThreadMXBean;
import io.entrain.network.NeuronRange;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class FrameCodecTest {
  private static final int NODE = 3;
  private static final long EPOCH = 7;
  /** Position of the payload of the first origin. */
  private static final int PAYLOAD = FrameCodec.HEADER_BYTES + 4;

  @ParameterizedTest
  @CsvSource({
    "1,0,1", "1,1,1", "7,0.3,2", "8,1,3", "9,0.5,1", "58,0,4", "58,0.02,1", "207,0.1,7", "207,0.2,7", "1024,0.01,10", "1024,1,1",
    "4097,0.001,3", "4097,0.12,3", "66001,0.0002,1", "66001,0.9,2"
  })
  void shouldDecodeWhatItEncoded(int size, double density, int steps) {
    NeuronRange range = new NeuronRange(1001, 1001 + size);
    int[][] neurons = draw(range, density, steps);
    FrameCodec codec = new FrameCodec(NODE, List.of(range), 10);
    ByteBuffer bytes = encoded(codec, neurons);
    assertThat(codec.frameBytes(bytes)).isEqualTo(bytes.remaining());
    SpikeBatch spikes = decode(codec, bytes);
    assertThat(spikes).hasToString((steps == 1 ? "step 700" : "steps 700 to " + (699 + steps)) + " of trial 5");
    for (int step = 0; step < steps; step++) {
      assertThat(TestNodes.neurons(spikes.spikes(700 + step))).isEqualTo(neurons[step]);
    }
  }

  @Test
  void shouldEncodeANodeWithoutNeurons() {
    FrameCodec codec = new FrameCodec(NODE, List.of(new NeuronRange(5, 5)), 2);
    assertThat(decode(codec, encoded(codec, new int[2][0])).spikes(701).size()).isZero();
  }

  @Test
  void shouldUseAByteForEachOfFewSpikesAndABitForEachOfMany() {
    FrameCodec codec = codec(0, 1000);
    assertThat(encoded(codec, new int[] {10, 11, 130}).remaining()).isEqualTo(PAYLOAD + 3);
    assertThat(encoded(codec, new int[] {10}, new int[] {}, new int[] {11, 130}).remaining()).isEqualTo(PAYLOAD + 4);
    int[] many = IntStream.range(200, 500).toArray();
    assertThat(encoded(codec, many).remaining()).isEqualTo(PAYLOAD + 125);
    assertThat(encoded(codec, many, many).remaining()).isEqualTo(PAYLOAD + 250);
  }

  @Test
  void shouldDecodeFramesOneByOne() {
    FrameCodec codec = codec(0, 50);
    ByteBuffer bytes = ByteBuffer.allocate(1000);
    codec.encode(EPOCH, spikes(new int[] {4, 9}), bytes);
    codec.encode(EPOCH, spikes(new int[] {49}), bytes);
    bytes.flip();
    assertThat(TestNodes.neurons(decode(codec, bytes))).containsExactly(4, 9);
    assertThat(TestNodes.neurons(decode(codec, bytes))).containsExactly(49);
    assertThat(bytes.hasRemaining()).isFalse();
  }

  @Test
  void shouldKeepTheSpikesOfSeveralOriginsApart() {
    List<NeuronRange> origins = List.of(new NeuronRange(90, 130), new NeuronRange(0, 0), new NeuronRange(0, 50));
    FrameCodec codec = new FrameCodec(NODE, origins, 1);
    int[] all = IntStream.range(90, 130).toArray();
    ByteBuffer bytes = ByteBuffer.allocate(codec.maxFrameBytes());
    codec.encode(EPOCH, new SpikeBatch[] {TestNodes.spikes(1, 1, all), TestNodes.spikes(1, 1), TestNodes.spikes(1, 1, 7)}, bytes);
    SpikeBatch[] received = codec.newBatches();
    codec.decode(bytes.flip(), EPOCH, received);
    assertThat(received).extracting(TestNodes::neurons).containsExactly(all, new int[0], new int[] {7});
  }

  @Test
  void shouldDropAFrameOfAnEarlierEpoch() {
    FrameCodec codec = codec(0, 50);
    ByteBuffer bytes = encoded(codec, new int[] {1, 2});
    assertThat(codec.decode(bytes, EPOCH + 1, codec.newBatches())).isFalse();
    assertThat(bytes.hasRemaining()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(doubles = {0, 0.05, 0.6})
  void shouldRefuseAFrameWithAnyByteChanged(double density) {
    FrameCodec codec = codec(16, 240);
    ByteBuffer valid = encoded(codec, draw(new NeuronRange(16, 240), density, 2));
    for (int at = 0; at < valid.limit(); at++) {
      for (int change : new int[] {1, 0x10, 0x80, 0xff}) {
        ByteBuffer bytes = copy(valid);
        bytes.put(at, (byte) (bytes.get(at) ^ change));
        assertThat(isRefusedOrIncomplete(codec, bytes)).as("byte %d changed by %d", at, change).isTrue();
      }
    }
  }

  @Test
  void shouldWaitForTheRestOfAFrame() {
    FrameCodec codec = codec(0, 50);
    ByteBuffer bytes = encoded(codec, new int[] {1, 2, 3});
    int whole = bytes.limit();
    for (int part = 0; part < whole; part++) {
      assertThat(codec.frameBytes(bytes.limit(part))).isEqualTo(part < FrameCodec.HEADER_BYTES ? 0 : whole);
    }
  }

  @Test
  void shouldNameTheSenderOfARefusedFrame() {
    FrameCodec codec = codec(0, 50);
    assertRefused(() -> codec.frameBytes(frame(codec).putInt(0, 17)), "node 3 sent data that is not a frame");
    assertRefused(() -> codec.frameBytes(frame(codec).putShort(4, (short) 9)), "node 3 sent a frame of version 9, not 3");
    assertRefused(() -> codec.frameBytes(frame(codec).putInt(28, 1 << 30)), "1073741824 bytes; the maximum is 23");
    assertRefused(() -> codec.frameBytes(frame(codec).putInt(28, -1)), "-1 bytes");
    assertRefused(() -> decode(codec, frame(codec).put(PAYLOAD, (byte) 2)), "damaged");
    assertRefused(() -> decode(codec, withChecksum(frame(codec).putInt(24, 703))), "steps 700 to 703; the delay is 3 steps");
    assertRefused(() -> decode(codec, withChecksum(frame(codec).putInt(24, 699))), "steps 700 to 699");
    assertRefused(() -> decode(codec, withChecksum(frame(codec).putLong(8, 8))), "a frame of epoch 8 in epoch 7");
    assertRefused(() -> decode(codec, withChecksum(frame(codec).putShort(6, (short) 5))), "unknown kind 5");
    assertRefused(() -> decode(codec, withChecksum(frame(codec).put(PAYLOAD, (byte) 0x80))), "incomplete or too large number");
    assertRefused(
        () -> decode(codec, withChecksum(frame(codec).put(PAYLOAD, (byte) 50))), "a spike after those of its last neuron in step 700");
    assertRefused(() -> decode(codec, withChecksum(frame(codec).putInt(36, 3))), "a bit set of 1 bytes instead of 7");
    assertRefused(() -> decode(codec, withChecksum(frame(codec).putInt(36, 4))), "ends within the spikes of a node");
    assertRefused(() -> decode(codec, withChecksum(frame(codec).putInt(36, -2))), "ends within the spikes of a node");
    assertRefused(() -> decode(codec, withChecksum(frame(codec).putInt(36, 0))), "goes on after the spikes of its last node");
    assertRefused(() -> codec.frameBytes(frame(codec).putShort(6, (short) 2)), "a notice of 5 bytes");
  }

  @Test
  void shouldRefuseSpikesBeyondTheNeuronsOfTheSender() {
    FrameCodec wide = codec(0, 64);
    FrameCodec narrow = codec(0, 60);
    assertRefused(() -> decode(narrow, encoded(wide, new int[] {5, 60})), "after those of its last neuron");
    assertRefused(() -> decode(narrow, encoded(wide, IntStream.range(0, 64).toArray())), "after those of its last neuron");
  }

  @Test
  void shouldRefuseAListThatOverflows() {
    FrameCodec codec = codec(0, 64);
    ByteBuffer bytes = encoded(codec, new int[] {1, 2, 3, 4, 5, 6});
    bytes.position(PAYLOAD).put(new byte[] {3, (byte) 0xff, (byte) 0xff, (byte) 0xff, (byte) 0xff, 0x7f}).position(0);
    assertRefused(() -> decode(codec, withChecksum(bytes)), "after those of its last neuron");
  }

  @Test
  void shouldEncodeOnlyOwnNeuronsInOrder() {
    FrameCodec codec = codec(5, 10);
    assertThatIllegalArgumentException().isThrownBy(() -> encoded(codec, new int[] {7, 6})).withMessageContaining("neuron 6 after 7");
    assertThatIllegalArgumentException().isThrownBy(() -> encoded(codec, new int[] {7, 7}));
    assertThatIllegalArgumentException().isThrownBy(() -> encoded(codec, new int[] {4}));
    assertThatIllegalArgumentException().isThrownBy(() -> encoded(codec, new int[] {6}, new int[] {10}));
  }

  @Test
  void shouldAllocateNothing() {
    FrameCodec codec = codec(0, 500);
    SpikeBatch[] received = codec.newBatches();
    ByteBuffer bytes = ByteBuffer.allocateDirect(codec.maxFrameBytes());
    SpikeBatch[] few = spikes(draw(new NeuronRange(0, 500), 0.02, 3));
    SpikeBatch[] many = spikes(draw(new NeuronRange(0, 500), 0.5, 3));
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = 0;
    for (int pass = 0; pass < 2000; pass++) {
      if (pass == 1000) {
        before = threads.getCurrentThreadAllocatedBytes();
      }
      codec.encode(EPOCH, (pass & 1) == 0 ? few : many, bytes.clear());
      codec.decode(bytes.flip(), EPOCH, received);
    }
    assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(1000);
  }

  /** Creates a codec for the neurons {@code from .. to-1} and a delay of three steps. */
  private static FrameCodec codec(int from, int to) {
    return new FrameCodec(NODE, List.of(new NeuronRange(from, to)), 3);
  }

  /** Draws the neurons that fire in each step. */
  private static int[][] draw(NeuronRange range, double density, int steps) {
    SplittableRandom random = new SplittableRandom(1);
    return IntStream.range(0, steps)
        .mapToObj(_ -> IntStream.range(range.from(), range.to()).filter(_ -> random.nextDouble() < density).toArray())
        .toArray(int[][]::new);
  }

  /** Creates the spikes of successive steps, from step 700 of trial 5. */
  private static SpikeBatch[] spikes(int[]... neurons) {
    int capacity = Arrays.stream(neurons).mapToInt(fired -> fired.length).max().orElseThrow();
    SpikeBatch spikes = new SpikeBatch(new NeuronRange(0, capacity), neurons.length);
    spikes.begin(5, 700, 699 + neurons.length);
    for (int step = 0; step < neurons.length; step++) {
      for (int neuron : neurons[step]) {
        spikes.spikes(700 + step).add(neuron);
      }
    }
    return new SpikeBatch[] {spikes};
  }

  private static ByteBuffer encoded(FrameCodec codec, int[]... neurons) {
    ByteBuffer bytes = ByteBuffer.allocate(codec.maxFrameBytes());
    codec.encode(EPOCH, spikes(neurons), bytes);
    return bytes.flip();
  }

  /** Encodes one spike, of neuron 1. */
  private static ByteBuffer frame(FrameCodec codec) {
    return encoded(codec, new int[] {1});
  }

  private static SpikeBatch decode(FrameCodec codec, ByteBuffer bytes) {
    SpikeBatch[] spikes = codec.newBatches();
    assertThat(codec.decode(bytes, EPOCH, spikes)).isTrue();
    return spikes[0];
  }

  private static boolean isRefusedOrIncomplete(FrameCodec codec, ByteBuffer bytes) {
    try {
      if (codec.frameBytes(bytes) > bytes.remaining()) {
        return true;
      }
      codec.decode(bytes, EPOCH, codec.newBatches());
      return false;
    } catch (LinkException e) {
      return e.kind() == LinkException.Kind.PROTOCOL && e.peer() == NODE;
    }
  }

  private static ByteBuffer copy(ByteBuffer bytes) {
    return ByteBuffer.allocate(bytes.limit()).put(0, bytes, 0, bytes.limit());
  }

  /** Updates the checksum after a change. */
  private static ByteBuffer withChecksum(ByteBuffer bytes) {
    CRC32C sum = new CRC32C();
    sum.update(bytes.slice(0, 32));
    sum.update(bytes.slice(36, bytes.limit() - 36));
    return bytes.putInt(32, (int) sum.getValue());
  }

  private static void assertRefused(ThrowingCallable call, String message) {
    assertThatExceptionOfType(LinkException.class)
        .isThrownBy(call)
        .withMessageContaining(message)
        .satisfies(e -> assertThat(e.peer()).isEqualTo(NODE));
  }
}
