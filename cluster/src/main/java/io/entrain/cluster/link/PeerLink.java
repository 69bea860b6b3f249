package io.entrain.cluster.link;

import io.entrain.cluster.link.LinkException.Kind;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The link to one peer in one epoch. No method blocks; {@link LinkMesh} waits. The peer can be at most one frame ahead, because it needs
 * the spikes of this node, so at most two frames with spikes are unread. Must be used by one thread at a time, except {@link #close}.
 */
final class PeerLink implements Closeable {
  /** Between two frames with spikes, the peer can wait in two exchanges, and then end. */
  private static final int MOST_NOTICES = 2 * Notice.PER_EXCHANGE + 1;
  /** A peer that has not repeated its notice while this node has sent so many is no longer believed to wait. */
  private static final int NOTICE_LIFE = 8;

  private final LinkEpoch epoch;
  private final int peer;
  private final Wire wire;
  private final FrameCodec outgoing;
  private final FrameCodec incoming;
  /** Frames that the wire has not accepted yet; ready to be read. */
  private final ByteBuffer out;
  /** Bytes received but not decoded yet; ready to be read. */
  private final ByteBuffer in;
  private final SpikeBatch[][] batches;
  /** Whether the pending output includes spikes. */
  private boolean sending;
  private int received;
  /** The last spikes of this node, which name the current steps. */
  private @Nullable SpikeBatch own;
  /** The last notice since the last spikes, the number of these notices, and the calls of {@link #ageNotice} since the last one. */
  private @Nullable Notice notice;
  private int notices;
  private int noticeAge;
  private long stale;
  private boolean ended;
  private @Nullable SelectionKey key;
  private volatile boolean closed;

  /** Creates the link over {@code wire}, after its handshake. */
  PeerLink(LinkEpoch epoch, ExchangePlan plan, int peer, Wire wire) {
    this.epoch = epoch;
    this.peer = peer;
    this.wire = wire;
    outgoing = codec(epoch, epoch.self(), plan.sends(), peer);
    incoming = codec(epoch, peer, plan.receipts(), peer);
    out = ByteBuffer.allocateDirect(2 * outgoing.maxFrameBytes()).limit(0);
    in = ByteBuffer.allocateDirect(2 * incoming.maxFrameBytes() + FrameCodec.HEADER_BYTES).limit(0);
    batches = new SpikeBatch[][] {incoming.newBatches(), incoming.newBatches()};
  }

  private static FrameCodec codec(LinkEpoch epoch, int sender, Map<Integer, List<Integer>> origins, int peer) {
    return new FrameCodec(sender, origins.getOrDefault(peer, List.of()).stream().map(epoch::neuronsOf).toList(), epoch.delay());
  }

  int peer() {
    return peer;
  }

  /** Number of frames from earlier epochs that were discarded. */
  long staleFrames() {
    return stale;
  }

  /**
   * Sends a frame. Bytes that the system does not accept at once are kept until {@link #flush}.
   *
   * @param spikes of each origin of the frame
   */
  void send(SpikeBatch[] spikes) {
    own = spikes[0];
    out.compact();
    try {
      if (out.remaining() < outgoing.maxFrameBytes()) {
        throw protocolError("has not read the two frames before " + place());
      }
      outgoing.encode(epoch.number(), spikes, out);
    } finally {
      out.flip();
    }
    sending = true;
    flush();
  }

  /** Sends a notice, unless the peer is the culprit, does not read, or is gone. */
  void tell(Notice reason) {
    if (reason.culprit() != peer && !holdsOutput()) {
      outgoing.encode(epoch.number(), reason, out.clear());
      try {
        wire.write(out.flip());
      } catch (IOException e) {
        // The notice stays pending, so the next flush reports the failure.
      }
    }
  }

  /**
   * Passes pending output to the system; true when it has all spikes. A notice may still be pending: the peer need not read it in this
   * exchange, so nobody may wait for that.
   */
  boolean flush() {
    try {
      boolean all = !holdsOutput() || wire.write(out);
      sending &= !all;
      return !sending;
    } catch (IOException e) {
      readLastNotice();
      throw lost(e);
    }
  }

  /** Throws the failure that the peer has announced before it closed the link, if there is one. Discards all other input. */
  private void readLastNotice() {
    try {
      while (hasFrame() || read() > 0) {
        if (hasFrame() && incoming.isNotice(in)) {
          readNotice();
        } else if (hasFrame()) {
          in.position(in.position() + incoming.frameBytes(in));
        }
      }
    } catch (IOException e) {
      // The caller reports that the link has failed.
    }
  }

  boolean holdsOutput() {
    return out.hasRemaining() || wire.holdsOutput();
  }

  /**
   * Returns the frame of the peer for the steps of {@code spikes}, those of this node, if it has arrived.
   *
   * @return null if it has not arrived; else the spikes of each origin, unchanged until the frame after the next is returned
   */
  SpikeBatch @Nullable [] poll(SpikeBatch spikes) {
    own = spikes;
    while (true) {
      if (!hasFrame()) {
        if (!fill()) {
          return null;
        }
      } else if (incoming.isNotice(in)) {
        readNotice();
      } else if (incoming.decode(in, epoch.number(), batches[received & 1])) {
        requireExpected(batches[received & 1][0], spikes);
        notice = null;
        notices = 0;
        return batches[received++ & 1];
      } else {
        stale++;
      }
    }
  }

  private boolean hasFrame() {
    int bytes = incoming.frameBytes(in);
    return bytes > 0 && bytes <= in.remaining();
  }

  private void readNotice() {
    Notice latest = incoming.decodeNotice(in, epoch.number());
    if (latest == null) {
      stale++;
      return;
    }
    int culprit = latest.culprit();
    if (!epoch.nodes().containsKey(culprit)) {
      throw protocolError("sent a notice about node " + culprit + ", which is not in " + epoch);
    }
    if (++notices > MOST_NOTICES) {
      throw protocolError("sent more than " + MOST_NOTICES + " notices before " + place());
    }
    if (latest.ended()) {
      throw new LinkException(
          Kind.LOST, culprit, epoch.name(peer) + " closed its link at " + place() + " because of " + epoch.name(culprit));
    }
    notice = latest;
    noticeAge = 0;
  }

  /** The node because of which the next frame has not arrived: the one for which the peer says it waits, or else the peer. */
  int culprit() {
    return notice == null || noticeAge >= NOTICE_LIFE ? peer : notice.culprit();
  }

  /** Must be called whenever this node sends notices itself, which its peers do equally often. */
  void ageNotice() {
    noticeAge++;
  }

  /** Reads the bytes that have arrived; false if there are none. */
  private boolean fill() {
    if (ended) {
      throw new LinkException(Kind.LOST, peer, epoch.name(peer) + " closed its link before it sent " + place());
    }
    try {
      int count = read();
      ended = count < 0;
      return count != 0;
    } catch (IOException e) {
      throw lost(e);
    }
  }

  private int read() throws IOException {
    in.compact();
    try {
      return wire.read(in);
    } finally {
      in.flip();
    }
  }

  private void requireExpected(SpikeBatch batch, SpikeBatch expected) {
    if (!batch.hasStepsOf(expected)) {
      boolean again = received > 0 && batch.hasStepsOf(batches[(received + 1) & 1][0]);
      throw protocolError("sent " + batch + " in " + epoch + (again ? " twice" : "") + "; expected " + expected);
    }
    if (incoming.countSpikeFrames(in) > 1) {
      throw protocolError("sent two frames after " + place() + ", before it had the spikes of this node");
    }
  }

  /** Makes {@code selector} wake up when bytes arrive, if {@code awaitsFrame}, and when pending output can be written. */
  void wakeUp(Selector selector, boolean awaitsFrame) {
    int interest = (awaitsFrame ? SelectionKey.OP_READ : 0) | (holdsOutput() ? SelectionKey.OP_WRITE : 0);
    try {
      if (key == null) {
        key = wire.channel().register(selector, interest);
      } else if (key.interestOps() != interest) {
        key.interestOps(interest);
      }
    } catch (ClosedChannelException | CancelledKeyException | ClosedSelectorException e) {
      throw LinkException.closed(epoch, e);
    }
  }

  private LinkException lost(IOException cause) {
    if (closed || cause instanceof ClosedChannelException) {
      return LinkException.closed(epoch, cause);
    }
    return new LinkException(
        Kind.LOST, peer, "the link to " + epoch.name(peer) + " failed at " + place() + ": " + cause.getMessage(), cause);
  }

  private LinkException protocolError(String what) {
    return new LinkException(Kind.PROTOCOL, peer, epoch.name(peer) + " " + what);
  }

  private String place() {
    return own + " in " + epoch;
  }

  /** May be called from any thread; a thread that uses the link gets a {@link LinkException}. */
  @Override
  public void close() {
    closed = true;
    wire.close();
  }
}
