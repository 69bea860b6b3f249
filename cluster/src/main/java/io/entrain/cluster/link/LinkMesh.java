package io.entrain.cluster.link;

import io.entrain.cluster.link.LinkException.Kind;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All links of one node in one epoch. In every exchange the calling thread sends the spikes of this node and receives those of all others.
 * The first failure closes all links, so that the peers notice it at once. Must be used by one thread at a time, except {@link #close}.
 */
public final class LinkMesh implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(LinkMesh.class);

  /** A peer is reported as slow after this fraction of the time limit: one in {@value}. */
  private static final int SLOW = 4;

  /** A thread that has polled for so long yields between polls, so that the other threads of the machine can run. */
  private static final long YIELD_AFTER_NANOS = 20_000;

  private final LinkEpoch epoch;
  private final LinkSettings settings;
  private final ExpectedLinks expected;
  private final PeerLink[] links;
  private final Selector selector;
  private final SpikeExchange exchange;
  private final AtomicReference<LinkException> failure = new AtomicReference<>();

  private LinkMesh(LinkEpoch epoch, LinkSettings settings, ExpectedLinks expected, List<PeerLink> links, Selector selector) {
    this.epoch = epoch;
    this.settings = settings;
    this.expected = expected;
    this.links = links.toArray(PeerLink[]::new);
    this.selector = selector;
    exchange = new SpikeExchange(epoch, epoch.plan(), links, settings.silence());
  }

  /**
   * Opens the links that exchanges need: connects to nodes with a higher number and waits for those with a lower one. Ends the previous
   * epoch of {@code acceptor}. Blocks; ends with an exception if the thread is interrupted or the acceptor expects another epoch.
   *
   * @param acceptor acceptor of this node, whose security applies to all links
   * @param addresses addresses of the peers with a higher number; host names are resolved again at each attempt
   * @throws LinkException if a link is refused or not open in time; all links are then closed
   */
  public static LinkMesh open(
      LinkAcceptor acceptor, LinkSettings settings, LinkEpoch epoch, Map<Integer, InetSocketAddress> addresses) {
    long deadline = System.nanoTime() + settings.opening().toNanos();
    ExpectedLinks expected = acceptor.expect(epoch);
    LinkConnector connector = new LinkConnector(acceptor.security(), acceptor.settings(), epoch, expected, deadline);
    List<PeerLink> links = new ArrayList<>();
    ExchangePlan plan = epoch.plan();
    try {
      for (int peer : plan.linked()) {
        if (peer > epoch.self()) {
          InetSocketAddress address = addresses.get(peer);
          if (address == null) {
            throw new IllegalArgumentException("the address of node " + peer + " is missing");
          }
          links.add(new PeerLink(epoch, plan, peer, connector.connect(peer, address)));
        }
      }
      for (int peer : plan.linked().reversed()) {
        if (peer < epoch.self()) {
          links.addFirst(new PeerLink(epoch, plan, peer, expected.await(peer, deadline)));
        }
      }
      Selector selector = Selector.open();
      LOG.info("{}: {} is connected to {}", epoch, epoch.name(epoch.self()), epoch.names(plan.linked()));
      return new LinkMesh(epoch, settings, expected, links, selector);
    } catch (IOException e) {
      closeAll(expected, links);
      throw new UncheckedIOException(e);
    } catch (RuntimeException e) {
      closeAll(expected, links);
      throw e;
    }
  }

  /**
   * Sends the spikes of this node to all others and waits for theirs. All nodes must call this method for the same steps in the same order.
   * @param meanwhile work that is done while the frames travel
   * @return the spikes of each other node in the same steps, ascending by node; unchanged until the exchange after the next
   * @throws LinkException if a link fails or has failed before; always the first failure
   */
  public SpikeBatch[] exchange(SpikeBatch own, Runnable meanwhile) {
    try {
      exchange.begin(own);
      meanwhile.run();
      await(own);
      return exchange.received();
    } catch (LinkException e) {
      exchange.announce(e);
      throw fail(e);
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  private void await(SpikeBatch own) {
    long start = System.nanoTime();
    long spin = settings.spin().toNanos();
    long reportAfter = settings.silence().toNanos() / SLOW;
    for (long now = start; !exchange.advance(now); now = System.nanoTime()) {
      long waited = now - start;
      if (Thread.currentThread().isInterrupted()) {
        throw new LinkException(Kind.CLOSED, null, "interrupted at " + own + " in " + epoch);
      }
      if (waited >= reportAfter) {
        LOG.warn("{}; the epoch ends after {} ms", exchange.describeWait(waited), settings.silence().toMillis());
        reportAfter = Long.MAX_VALUE;
      }
      if (waited < Math.min(spin, YIELD_AFTER_NANOS)) {
        Thread.onSpinWait();
      } else if (waited < spin) {
        Thread.yield();
      } else {
        sleep();
      }
    }
  }

  private void sleep() {
    for (PeerLink link : links) {
      link.wakeUp(selector, exchange.awaitsFrame(link));
    }
    try {
      selector.select(_ -> {}, SpikeExchange.POLL_NANOS / 1_000_000);
    } catch (ClosedSelectorException e) {
      throw LinkException.closed(epoch, e);
    } catch (IOException e) {
      throw new LinkException(Kind.LOST, null, "cannot wait for the peers of " + epoch + ": " + e.getMessage(), e);
    }
  }

  /** Records the failure if it is the first, closes all links, and returns the first failure. */
  private @Nullable LinkException fail(LinkException latest) {
    if (failure.compareAndSet(null, latest) && latest.kind() != Kind.CLOSED) {
      LOG.warn("{}: {} ends the epoch: {}", epoch, epoch.name(epoch.self()), latest.getMessage());
    }
    close();
    return failure.get();
  }

  public LinkEpoch epoch() {
    return epoch;
  }

  /** Returns for how many seconds this node has waited for each other node since the last call. Must not be called during an exchange. */
  public Map<Integer, Double> takeWaits() {
    return exchange.takeWaits();
  }

  /** Number of frames from earlier epochs that were discarded. */
  public long staleFrames() {
    return Arrays.stream(links).mapToLong(PeerLink::staleFrames).sum();
  }

  /** Closes all links. May be called from any thread; a thread that waits in {@link #exchange} gets a {@link LinkException}. */
  @Override
  public void close() {
    failure.compareAndSet(null, LinkException.closed(epoch, null));
    closeAll(expected, List.of(links));
    try {
      selector.close();
    } catch (IOException e) {
      LOG.debug("cannot close a selector", e);
    }
  }

  private static void closeAll(ExpectedLinks expected, List<PeerLink> links) {
    expected.close();
    links.forEach(PeerLink::close);
  }
}
