package io.entrain.cluster.link;

import java.io.Closeable;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The links of one epoch that nodes with a lower number open to this node. Checks who may connect and hands the links over. */
final class ExpectedLinks implements Closeable {
  private final LinkEpoch epoch;
  private final List<Integer> connecting;
  private final Set<Integer> reserved = new HashSet<>();
  /** Links that have arrived or are still expected, by node; removed when fetched. */
  private final Map<Integer, CompletableFuture<Wire>> wires = new TreeMap<>();
  private final CountDownLatch closed = new CountDownLatch(1);

  ExpectedLinks(LinkEpoch epoch) {
    this.epoch = epoch;
    connecting = epoch.plan().linked().stream().filter(peer -> peer < epoch.self()).toList();
    connecting.forEach(peer -> wires.put(peer, new CompletableFuture<>()));
  }

  /**
   * Decides whether an authenticated node may open the link it asks for. An accepted link is reserved: a second request for it is refused.
   */
  synchronized HandshakeReply reserve(Hello hello) {
    boolean ofRun = hello.isOfRun(epoch.run());
    if (closed.getCount() == 0) {
      return ofRun && hello.epoch() <= epoch.number() ? HandshakeReply.STALE : HandshakeReply.NOT_YET;
    }
    if (!ofRun) {
      return HandshakeReply.RUN;
    }
    if (hello.epoch() != epoch.number()) {
      return hello.epoch() < epoch.number() ? HandshakeReply.STALE : HandshakeReply.NOT_YET;
    }
    if (hello.to() != epoch.self() || !connecting.contains(hello.from())) {
      return HandshakeReply.NODE;
    }
    if (hello.neurons() != epoch.neurons()) {
      return HandshakeReply.NEURONS;
    }
    if (hello.delay() != epoch.delay()) {
      return HandshakeReply.DELAY;
    }
    return reserved.add(hello.from()) ? HandshakeReply.ACCEPTED : HandshakeReply.DUPLICATE;
  }

  /** Cancels a reservation when the link could not be completed. */
  synchronized void release(Hello hello) {
    reserved.remove(hello.from());
  }

  /** Delivers a reserved link after its handshake; closes it if the link is no longer expected. */
  synchronized void deliver(Hello hello, Wire wire) {
    CompletableFuture<Wire> arrival = wires.get(hello.from());
    if (arrival == null || !arrival.complete(wire)) {
      wire.close();
    }
  }

  /**
   * Waits for the link of a peer. The caller must close it.
   *
   * @param deadline as a value of {@link System#nanoTime()}
   */
  Wire await(int peer, long deadline) {
    CompletableFuture<Wire> arrival;
    synchronized (this) {
      arrival = Objects.requireNonNull(wires.get(peer));
    }
    try {
      Wire wire = arrival.get(Math.max(0, deadline - System.nanoTime()), TimeUnit.NANOSECONDS);
      synchronized (this) {
        wires.remove(peer);
      }
      return wire;
    } catch (TimeoutException e) {
      throw new LinkException(LinkException.Kind.TIMED_OUT, peer, epoch.name(peer) + " did not connect in time for " + epoch, e);
    } catch (CancellationException e) {
      throw closedException();
    } catch (InterruptedException e) {
      throw LinkException.interruptedOpening(epoch, e);
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Waits for {@code nanos}; throws {@link LinkException} as soon as the links are closed. */
  void pause(long nanos) {
    try {
      if (closed.await(nanos, TimeUnit.NANOSECONDS)) {
        throw closedException();
      }
    } catch (InterruptedException e) {
      throw LinkException.interruptedOpening(epoch, e);
    }
  }

  private LinkException closedException() {
    return new LinkException(LinkException.Kind.CLOSED, null, "this node ended " + epoch + " before all links were open");
  }

  /** Refuses further links, ends all waits, and closes the links that were not fetched. */
  @Override
  public synchronized void close() {
    closed.countDown();
    for (CompletableFuture<Wire> arrival : wires.values()) {
      if (!arrival.cancel(false) && !arrival.isCancelled()) {
        arrival.join().close();
      }
    }
  }
}
