package io.entrain.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Nodes that exchange spikes over wires in memory, in one thread and with a simulated clock. In each tick, what was sent before arrives,
 * and each node does what it can. So a tick is the time that a frame needs. Nodes check all spikes that they receive.
 */
final class SimulatedCluster {
  static final long TICK_NANOS = SpikeExchange.POLL_NANOS;
  /** Time limit of an exchange. */
  static final int SILENCE_TICKS = 512;

  private final List<Node> nodes = new ArrayList<>();
  private final List<MemoryWire> wires = new ArrayList<>();
  private final Map<Integer, LinkException> failures = new TreeMap<>();
  /** Each neuron fires once in so many steps. */
  private final int period;
  private int lastStep;
  private int ticks;

  /**
   * Connects {@code count} nodes.
   *
   * @param plans gives the plan for all nodes and one of them
   * @param capacity number of bytes that a wire holds
   */
  SimulatedCluster(int count, BiFunction<List<Integer>, Integer, ExchangePlan> plans, int period, int capacity) {
    this.period = period;
    Map<List<Integer>, MemoryWire> open = new HashMap<>();
    for (int self = 0; self < count; self++) {
      LinkEpoch epoch = TestNodes.epoch(self, 1, count);
      ExchangePlan plan = plans.apply(List.copyOf(epoch.nodes().keySet()), self);
      List<PeerLink> links = new ArrayList<>();
      for (int peer : plan.linked()) {
        MemoryWire wire = peer > self ? new MemoryWire(capacity) : open.get(List.of(peer, self)).connect();
        open.put(List.of(self, peer), wire);
        wires.add(wire);
        links.add(new PeerLink(epoch, plan, peer, wire));
      }
      nodes.add(new Node(epoch, links, new SpikeExchange(epoch, plan, links, Duration.ofNanos(SILENCE_TICKS * TICK_NANOS))));
    }
  }

  /** Nodes with the plans that real ones have, and two spikes of each node in each step. */
  static SimulatedCluster of(int count) {
    return new SimulatedCluster(count, ExchangePlan::of, TestNodes.NEURONS / 2, 4096);
  }

  /** Lets all nodes run until they have completed so many more steps, or have failed. */
  void run(int steps) {
    lastStep += steps;
    for (int limit = ticks + 100_000; isBusy() && ticks < limit;) {
      tick(_ -> true);
    }
    assertThat(isBusy()).as("a deadlock").isFalse();
  }

  private boolean isBusy() {
    for (int i = 0; i < nodes.size(); i++) {
      if (!nodes.get(i).closed && nodes.get(i).completed < lastStep) {
        return true;
      }
    }
    return false;
  }

  /** Lets time pass in which only some nodes run, for as many steps as they can. */
  void pass(int someTicks, IntPredicate running) {
    lastStep = Integer.MAX_VALUE;
    for (int i = 0; i < someTicks; i++) {
      tick(running);
    }
  }

  private void tick(IntPredicate running) {
    for (int i = 0; i < wires.size(); i++) {
      wires.get(i).deliver();
    }
    for (int i = 0; i < nodes.size(); i++) {
      if (running.test(i) && !nodes.get(i).closed) {
        nodes.get(i).work();
      }
    }
    ticks++;
  }

  /** Closes the links of a node without a word. */
  void kill(int node) {
    nodes.get(node).close();
  }

  /** How often nodes had to wait for the network, one time after the other. */
  int waits() {
    return ticks - 1;
  }

  int connections() {
    return wires.size() / 2;
  }

  /** Frames that all nodes have sent, if the wires could hold each of them at once. */
  long frames() {
    return wires.stream().mapToLong(MemoryWire::writes).sum();
  }

  long bytes() {
    return wires.stream().mapToLong(MemoryWire::bytes).sum();
  }

  /** The failures so far, by the node that has noticed them. */
  Map<Integer, LinkException> failures() {
    return failures;
  }

  /** For each node, the part of the time so far for which every other node has waited for it, as the leading node computes it. */
  Map<Integer, Double> waitedFor() {
    Map<Integer, Double> least = new TreeMap<>();
    double seconds = ticks * TICK_NANOS * 1e-9;
    nodes.forEach(node -> node.exchange.takeWaits().forEach((other, waited) -> least.merge(other, waited / seconds, Math::min)));
    return least;
  }

  private final class Node {
    private final int self;
    private final int[] others;
    private final List<PeerLink> links;
    private final SpikeExchange exchange;
    private final SpikeBatch own;
    private int begun;
    private int completed;
    private boolean closed;

    Node(LinkEpoch epoch, List<PeerLink> links, SpikeExchange exchange) {
      this.links = links;
      this.exchange = exchange;
      self = epoch.self();
      others = IntStream.range(0, epoch.nodes().size()).filter(node -> node != self).toArray();
      own = new SpikeBatch(epoch.neuronsOf(self), 1);
    }

    void work() {
      try {
        while (completed < lastStep && advance()) {
          completed++;
          checkReceived();
        }
      } catch (LinkException e) {
        failures.put(self, e);
        exchange.announce(e);
        close();
      }
    }

    private boolean advance() {
      if (begun == completed) {
        begun++;
        own.begin(1, begun, begun);
        for (int neuron = firstSpike(self); neuron < (self + 1) * TestNodes.NEURONS; neuron += period) {
          own.spikes(begun).add(neuron);
        }
        exchange.begin(own);
      }
      return exchange.advance(ticks * TICK_NANOS);
    }

    private int firstSpike(int node) {
      return node * TestNodes.NEURONS + (node + begun) % period;
    }

    /** Allocates nothing if all is right. */
    private void checkReceived() {
      for (int i = 0; i < others.length; i++) {
        var fired = exchange.received()[i].spikes(begun);
        boolean right = fired.size() == TestNodes.NEURONS / period;
        for (int spike = 0; spike < fired.size(); spike++) {
          right &= fired.neuron(spike) == firstSpike(others[i]) + spike * period;
        }
        if (!right) {
          throw new AssertionError("node " + self + " has wrong spikes of node " + others[i] + " in step " + begun);
        }
      }
    }

    void close() {
      closed = true;
      links.forEach(PeerLink::close);
    }
  }
}
