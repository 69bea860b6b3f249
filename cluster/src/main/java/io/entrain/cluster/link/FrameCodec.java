package io.entrain.cluster.link;

import io.entrain.network.NeuronRange;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes the frames of one direction of a link. A frame is a header of {@value #HEADER_BYTES} bytes and a body, big-endian:
 * <pre>
 * offset  0 magic, 4 bytes     4 version, 2   6 kind, 2   8 epoch, 8   16 trial, 4   20 first step, 4
 *        24 last step, 4   28 bytes of the body, 4   32 CRC32C of bytes 0 to 31 and the body, 4
 * </pre>
 * The body of a frame with spikes has a section for each origin: 4 bytes with twice the length of a {@link SpikePayload} plus its form, and
 * this payload. The body of a {@link Notice} is the number of a node, 4 bytes; its trial and steps are 0.
 *
 * <p>
 * Magic, version, kind and length are checked as soon as the header is complete, so a wrong length never makes the reader wait. Allocates
 * nothing for spikes after construction. Not thread-safe.
 */
final class FrameCodec {
  static final int HEADER_BYTES = 36;
  static final int MAGIC = 0x454e_5350; // ENSP
  static final short VERSION = 3;
  static final int NOTICE_BYTES = HEADER_BYTES + Integer.BYTES;

  /** Kinds of frames: spikes, and the notices of a node that waits or has ended. */
  private static final short SPIKES = 1;
  private static final short WAITING = 2;
  private static final short ENDED = 3;

  private static final int VERSION_AT = 4;
  private static final int KIND_AT = 6;
  private static final int EPOCH_AT = 8;
  private static final int TRIAL_AT = 16;
  private static final int FIRST_STEP_AT = 20;
  private static final int LAST_STEP_AT = 24;
  private static final int LENGTH_AT = 28;
  private static final int CHECKSUM_AT = 32;

  private final int node;
  private final List<NeuronRange> origins;
  private final int delay;
  private final SpikePayload[] payloads;
  private final int maxBodyBytes;
  private final CRC32C checksum = new CRC32C();

  /**
   * Creates a codec for the frames that {@code node} sends to one peer.
   *
   * @param origins neurons of each node whose spikes these frames contain
   * @param delay synaptic delay in steps; a frame has at most as many
   */
  FrameCodec(int node, List<NeuronRange> origins, int delay) {
    this.node = node;
    this.origins = List.copyOf(origins);
    this.delay = delay;
    payloads = origins.stream().map(neurons -> new SpikePayload(node, neurons, delay)).toArray(SpikePayload[]::new);
    maxBodyBytes = Math.toIntExact(Arrays.stream(payloads).mapToLong(payload -> Integer.BYTES + payload.maxBytes()).sum());
  }

  /** Maximum length of a frame of any kind. */
  int maxFrameBytes() {
    return Math.max(HEADER_BYTES + maxBodyBytes, NOTICE_BYTES);
  }

  /** Returns a batch for each origin, with room for every frame. */
  SpikeBatch[] newBatches() {
    return origins.stream().map(neurons -> new SpikeBatch(neurons, delay)).toArray(SpikeBatch[]::new);
  }

  /**
   * Appends a frame to {@code out}, which must have {@link #maxFrameBytes()} bytes left.
   *
   * @param spikes of each origin, all in the same steps
   * @throws IllegalArgumentException if the spikes are not of neurons of their origin in ascending order
   */
  void encode(long epoch, SpikeBatch[] spikes, ByteBuffer out) {
    int start = out.position();
    out.position(start + HEADER_BYTES);
    try {
      for (int i = 0; i < payloads.length; i++) {
        int section = out.position();
        int form = payloads[i].write(spikes[i], out.position(section + Integer.BYTES));
        out.putInt(section, 2 * (out.position() - section - Integer.BYTES) + form);
      }
    } catch (IllegalArgumentException e) {
      out.position(start);
      throw e;
    }
    out.putInt(start + TRIAL_AT, spikes[0].trial());
    out.putInt(start + FIRST_STEP_AT, spikes[0].firstStep());
    out.putInt(start + LAST_STEP_AT, spikes[0].lastStep());
    completeHeader(SPIKES, epoch, out, start);
  }

  /** Appends a notice to {@code out}, which must have {@link #NOTICE_BYTES} bytes left. */
  void encode(long epoch, Notice notice, ByteBuffer out) {
    int start = out.position();
    out.put(new byte[HEADER_BYTES]).putInt(notice.culprit());
    completeHeader(notice.ended() ? ENDED : WAITING, epoch, out, start);
  }

  /** Completes the frame between {@code start} and the position of {@code out}. */
  private void completeHeader(short kind, long epoch, ByteBuffer out, int start) {
    int end = out.position();
    out.putInt(start, MAGIC);
    out.putShort(start + VERSION_AT, VERSION);
    out.putShort(start + KIND_AT, kind);
    out.putLong(start + EPOCH_AT, epoch);
    out.putInt(start + LENGTH_AT, end - start - HEADER_BYTES);
    int limit = out.limit();
    out.putInt(start + CHECKSUM_AT, checksumOf(out, start, end));
    out.limit(limit).position(end);
  }

  /**
   * Returns the length of the first frame in {@code in} without consuming it.
   *
   * @return bytes of header and body, or 0 if the header is still incomplete
   */
  int frameBytes(ByteBuffer in) {
    if (in.remaining() < HEADER_BYTES) {
      return 0;
    }
    int start = in.position();
    if (in.getInt(start) != MAGIC) {
      throw protocolError("data that is not a frame");
    }
    if (in.getShort(start + VERSION_AT) != VERSION) {
      throw protocolError("a frame of version " + in.getShort(start + VERSION_AT) + ", not " + VERSION);
    }
    int length = in.getInt(start + LENGTH_AT);
    short kind = in.getShort(start + KIND_AT);
    if (kind < SPIKES || kind > ENDED) {
      throw protocolError("a frame of the unknown kind " + kind);
    }
    if (kind != SPIKES && length != Integer.BYTES) {
      throw protocolError("a notice of " + length + " bytes");
    }
    if (kind == SPIKES && (length < 0 || length > maxBodyBytes)) {
      throw protocolError("a frame of " + length + " bytes; the maximum is " + maxBodyBytes);
    }
    return HEADER_BYTES + length;
  }

  /** Whether the first frame of {@code in}, whose header must be complete, is a notice. */
  boolean isNotice(ByteBuffer in) {
    return in.getShort(in.position() + KIND_AT) != SPIKES;
  }

  /** Counts the frames with spikes whose header is in {@code in}, without consuming them. */
  int countSpikeFrames(ByteBuffer in) {
    int start = in.position();
    int count = 0;
    for (int bytes = frameBytes(in); bytes > 0; bytes = frameBytes(in)) {
      count += isNotice(in) ? 0 : 1;
      in.position(in.position() + Math.min(bytes, in.remaining()));
    }
    in.position(start);
    return count;
  }

  /**
   * Decodes and consumes the first frame of {@code in}, which must be a complete notice.
   *
   * @return null if the frame belongs to an earlier epoch
   */
  @Nullable
  Notice decodeNotice(ByteBuffer in, long epoch) {
    int start = in.position();
    boolean current = verify(in, epoch);
    in.position(start + NOTICE_BYTES);
    return current ? new Notice(in.getInt(start + HEADER_BYTES), in.getShort(start + KIND_AT) == ENDED) : null;
  }

  /**
   * Decodes and consumes the first frame of {@code in}, which must be a complete frame with spikes.
   *
   * @param into receives the spikes of each origin; unchanged if the frame is stale
   * @return false if the frame belongs to an earlier epoch
   */
  boolean decode(ByteBuffer in, long epoch, SpikeBatch[] into) {
    int start = in.position();
    int end = start + frameBytes(in);
    int limit = in.limit();
    boolean current = verify(in, epoch);
    if (current) {
      int first = in.getInt(start + FIRST_STEP_AT);
      int last = in.getInt(start + LAST_STEP_AT);
      if (first < 0 || last < first || last - first >= delay) {
        throw protocolError("a frame of steps " + first + " to " + last + "; the delay is " + delay + " steps");
      }
      for (SpikeBatch spikes : into) {
        spikes.begin(in.getInt(start + TRIAL_AT), first, last);
      }
      try {
        readSections(in.position(start + HEADER_BYTES), end, into);
      } finally {
        in.limit(limit);
      }
    }
    in.position(end);
    return current;
  }

  /** Reads from the position of {@code in} up to {@code end}. Changes the limit. */
  private void readSections(ByteBuffer in, int end, SpikeBatch[] into) {
    for (int i = 0; i < payloads.length; i++) {
      int section = in.limit(end).remaining() < Integer.BYTES ? -1 : in.getInt();
      if (section < 0 || section / 2 > in.remaining()) {
        throw protocolError("a frame that ends within the spikes of a node");
      }
      payloads[i].read(section % 2, in.limit(in.position() + section / 2), into[i]);
    }
    if (in.position() < end) {
      throw protocolError("a frame that goes on after the spikes of its last node");
    }
  }

  /** Checks checksum and epoch of the first frame of {@code in}, without consuming it; false if it belongs to an earlier epoch. */
  private boolean verify(ByteBuffer in, long epoch) {
    int start = in.position();
    int limit = in.limit();
    int sum = checksumOf(in, start, start + frameBytes(in));
    in.limit(limit).position(start);
    if (sum != in.getInt(start + CHECKSUM_AT)) {
      throw protocolError("a damaged frame: wrong checksum");
    }
    long frameEpoch = in.getLong(start + EPOCH_AT);
    if (frameEpoch > epoch) {
      throw protocolError("a frame of epoch " + frameEpoch + " in epoch " + epoch);
    }
    return frameEpoch == epoch;
  }

  /** Changes position and limit. */
  private int checksumOf(ByteBuffer bytes, int start, int end) {
    checksum.reset();
    checksum.update(bytes.limit(start + CHECKSUM_AT).position(start));
    checksum.update(bytes.limit(end).position(start + HEADER_BYTES));
    return (int) checksum.getValue();
  }

  private LinkException protocolError(String what) {
    return new LinkException(LinkException.Kind.PROTOCOL, node, "node " + node + " sent " + what);
  }
}
