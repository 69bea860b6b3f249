package io.entrain.cluster.placement;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/**
 * Measures how much the nodes of an epoch delay each other. All nodes wait for the spikes of the others, also between equal nodes, because
 * messages need time. So a node counts as slow by how much longer the others wait for it than for the node for which they wait least. The
 * median over the last loops ignores single long ones, for example while code is compiled. Not thread-safe.
 */
final class SlowNodes {
  /** Number of loops that must be measured; odd, because of the median. */
  static final int LOOPS = 7;

  private final Deque<Map<String, Double>> shares = new ArrayDeque<>();

  /** Forgets all loops, because the neurons are distributed again. */
  void clear() {
    shares.clear();
  }

  /** Adds a loop of the current epoch. */
  void add(LoopWaits loop) {
    double least = loop.waited().values().stream().mapToDouble(Double::doubleValue).min().orElse(0);
    Map<String, Double> share = new HashMap<>();
    loop.waited().forEach((node, seconds) -> share.put(node, Math.clamp((seconds - least) / loop.seconds(), 0, 1)));
    shares.addLast(share);
    if (shares.size() > LOOPS) {
      shares.removeFirst();
    }
  }

  /** For each node, the part of the time for which the others wait because of it; empty until there are enough loops. */
  Map<String, Double> delays() {
    Map<String, Double> delays = new HashMap<>();
    if (shares.size() == LOOPS) {
      shares.getLast().keySet().forEach(node -> delays.put(node, median(node)));
    }
    return delays;
  }

  /** How many times longer loops take because of a node that delays the others for this part of the time. */
  static double factor(double delay) {
    return 1 / Math.max(1 - delay, 1e-3);
  }

  private double median(String node) {
    double[] sorted = shares.stream().mapToDouble(share -> share.getOrDefault(node, 0.0)).sorted().toArray();
    return sorted[LOOPS / 2];
  }
}
