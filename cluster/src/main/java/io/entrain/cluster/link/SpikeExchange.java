package io.entrain.cluster.link;

import io.entrain.cluster.link.LinkException.Kind;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The exchanges of one node: sends, receives and passes on spikes as the {@link ExchangePlan} says, and knows for whom the node waits. It
 * never blocks and reads no clock; {@link LinkMesh} does both. Allocates nothing unless a peer is late. Not thread-safe.
 */
final class SpikeExchange {
  /** While a node waits, it must call {@link #advance} at least so often. */
  static final long POLL_NANOS = 2_000_000;
  /** If more time passes between two calls, this node was not running itself. The rest is not the fault of its peers. */
  private static final long LONGEST_WAIT_NANOS = 2 * POLL_NANOS;

  private final LinkEpoch epoch;
  private final long silenceNanos;
  private final List<PeerLink> links;
  private final Transfer[] sends;
  private final Transfer[] receipts;
  /** The spikes of the other nodes, ascending by node, for even and odd exchanges; null until they have arrived. */
  private final SpikeBatch[][] batches;
  /** For each other node, the time until its spikes had arrived, summed over exchanges. */
  private final long[] waitedNanos;
  private int parity;
  private SpikeBatch own;
  /** Whether {@link #advance} was called in this exchange; only then the following times are valid. */
  private boolean waiting;
  private long began;
  private long polled;
  private long noticed;
  /** For how long this node has waited in this exchange while it was running. */
  private long waited;

  /** A frame of each exchange. */
  private static final class Transfer {
    static final int OWN = -1;

    final PeerLink link;
    /** Positions of its origins among the other nodes, or {@link #OWN}. */
    final int[] origins;
    /** The spikes of the origins, while they are collected for sending. */
    final SpikeBatch[] spikes;
    boolean done;

    Transfer(PeerLink link, int[] origins) {
      this.link = link;
      this.origins = origins;
      spikes = new SpikeBatch[origins.length];
    }
  }

  /**
   * Creates the exchanges over {@code links}, one for each of {@link ExchangePlan#linked}.
   *
   * @param silence longest time that an exchange may take
   */
  SpikeExchange(LinkEpoch epoch, ExchangePlan plan, List<PeerLink> links, Duration silence) {
    this.epoch = epoch;
    this.links = List.copyOf(links);
    silenceNanos = silence.toNanos();
    List<Integer> others = epoch.peers();
    sends = transfers(plan.sends(), links, others);
    receipts = transfers(plan.receipts(), links, others);
    batches = new SpikeBatch[2][others.size()];
    waitedNanos = new long[others.size()];
    own = new SpikeBatch(epoch.neuronsOf(epoch.self()), 0);
  }

  private static Transfer[] transfers(Map<Integer, List<Integer>> frames, List<PeerLink> links, List<Integer> others) {
    Map<Integer, PeerLink> byPeer = links.stream().collect(Collectors.toMap(PeerLink::peer, link -> link));
    return frames.entrySet()
        .stream()
        .map(
            frame -> new Transfer(
                Objects.requireNonNull(byPeer.get(frame.getKey())), frame.getValue().stream().mapToInt(others::indexOf).toArray()))
        .toArray(Transfer[]::new);
  }

  /** Begins an exchange with the spikes of this node, which must stay unchanged until it is complete. */
  void begin(SpikeBatch spikes) {
    own = spikes;
    parity ^= 1;
    Arrays.fill(received(), null);
    waiting = false;
    for (Transfer receipt : receipts) {
      receipt.done = false;
    }
    for (Transfer send : sends) {
      send.done = false;
    }
    sendComplete();
  }

  /**
   * Sends and receives as much as possible.
   *
   * @param now time in nanoseconds
   * @return true when the exchange is complete
   * @throws LinkException if a link has failed, or the time limit has passed
   */
  boolean advance(long now) {
    if (waiting) {
      waited += Math.min(now - polled, LONGEST_WAIT_NANOS);
    } else {
      waiting = true;
      began = now;
      noticed = now;
      waited = 0;
    }
    polled = now;
    boolean complete = true;
    for (Transfer receipt : receipts) {
      complete &= receipt.done || receive(receipt);
    }
    for (Transfer send : sends) {
      complete &= send.link.flush();
    }
    if (!complete) {
      watchTime(now);
    }
    return complete;
  }

  private boolean receive(Transfer receipt) {
    SpikeBatch[] spikes = receipt.link.poll(own);
    if (spikes == null) {
      return false;
    }
    for (int i = 0; i < spikes.length; i++) {
      received()[receipt.origins[i]] = spikes[i];
      waitedNanos[receipt.origins[i]] += waited;
    }
    receipt.done = true;
    sendComplete();
    return true;
  }

  /** Sends the frames whose spikes are all here. */
  private void sendComplete() {
    for (Transfer send : sends) {
      if (!send.done && collect(send)) {
        send.link.send(send.spikes);
        send.done = true;
      }
    }
  }

  private boolean collect(Transfer send) {
    for (int i = send.origins.length - 1; i >= 0; i--) {
      SpikeBatch spikes = send.origins[i] == Transfer.OWN ? own : received()[send.origins[i]];
      if (spikes == null) {
        return false;
      }
      send.spikes[i] = spikes;
    }
    return true;
  }

  private void watchTime(long now) {
    if (now - began >= silenceNanos) {
      throw new LinkException(Kind.TIMED_OUT, culprits().getFirst(), describeWait(silenceNanos));
    }
    if (now - noticed > silenceNanos / Notice.PER_EXCHANGE) {
      noticed = now;
      Notice notice = new Notice(culprits().getFirst(), false);
      links.forEach(PeerLink::ageNotice);
      for (Transfer send : sends) {
        send.link.tell(notice);
      }
    }
  }

  /** The spikes of each other node, ascending by node, when the exchange is complete; unchanged until the exchange after the next. */
  SpikeBatch[] received() {
    return batches[parity];
  }

  /** Whether the frame of this link has not arrived yet. */
  boolean awaitsFrame(PeerLink link) {
    for (Transfer receipt : receipts) {
      if (receipt.link == link) {
        return !receipt.done;
      }
    }
    return false;
  }

  /**
   * The nodes because of which the exchange is incomplete. The first is that of the earliest round. Its sender can only wait for a still
   * earlier one, so notices that name the first lead to a node that does not wait.
   */
  private List<Integer> culprits() {
    List<Integer> late =
        Arrays.stream(receipts).filter(receipt -> !receipt.done).map(receipt -> receipt.link.culprit()).distinct().toList();
    return late.isEmpty() ? links.stream().filter(PeerLink::holdsOutput).map(PeerLink::peer).toList() : late;
  }

  /** Message about an incomplete exchange that names this node, the step, the time, and the nodes for which it waits. */
  String describeWait(long nanos) {
    return epoch.name(epoch.self()) + " has received no spikes of " + own + " in " + epoch + " within " + nanos / 1_000_000 + " ms from "
        + epoch.names(culprits());
  }

  /** Tells the peers because of which node this one is about to close its links, if the failure concerns a node. */
  void announce(LinkException failure) {
    Integer culprit = failure.peer();
    if (culprit != null) {
      links.forEach(link -> link.tell(new Notice(culprit, true)));
    }
  }

  /**
   * Returns for how many seconds this node has waited for the spikes of each other node since the last call. This includes the time that
   * relays were late. But each node sends its own spikes at once to at least one peer, so all others wait only for one that is late itself.
   */
  Map<Integer, Double> takeWaits() {
    Map<Integer, Double> waits = new TreeMap<>();
    List<Integer> others = epoch.peers();
    for (int i = 0; i < waitedNanos.length; i++) {
      waits.put(others.get(i), waitedNanos[i] * 1e-9);
    }
    Arrays.fill(waitedNanos, 0);
    return waits;
  }
}
