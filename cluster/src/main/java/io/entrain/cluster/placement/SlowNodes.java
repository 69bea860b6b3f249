package io.entrain.cluster.placement;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Measures how much the nodes of an epoch delay each other. All nodes wait for the spikes of the others, also between equal nodes, because
 * messages need time. So a node counts as slow by how much longer the others wait for it than for the node for which they wait least. The
 * median over the last loops ignores single long ones, for example while code is compiled. Not thread-safe.
 */
final class SlowNodes {
  /** Number of loops that must be measured; odd, because of the median. */
  static final int LOOPS = 7;

  /** A run is told about nodes with which its loops take so many times longer, and again after they have been faster. */
  private static final double REPORTED_FACTOR = 2;
  private static final double FORGOTTEN_FACTOR = 1.5;

  private final Set<String> reported = new HashSet<>();
  private final Deque<Map<String, Double>> shares = new ArrayDeque<>();

  /** Forgets all loops, because the neurons are distributed again. */
  void clear() {
    shares.clear();
  }

  /**
   * Adds a loop of the current epoch, and returns a message about each node that has become slow.
   *
   * @param waited for each node, the seconds for which every other node has waited for it
   */
  List<String> add(double loopSeconds, Map<String, Double> waited) {
    double least = waited.values().stream().mapToDouble(Double::doubleValue).min().orElse(0);
    Map<String, Double> share = new HashMap<>();
    waited.forEach((node, seconds) -> share.put(node, Math.clamp((seconds - least) / loopSeconds, 0, 1)));
    shares.addLast(share);
    if (shares.size() > LOOPS) {
      shares.removeFirst();
    }
    List<String> messages = new ArrayList<>();
    delays().forEach((node, delay) -> {
      if (factor(delay) >= REPORTED_FACTOR && reported.add(node)) {
        messages.add(
            "the other nodes wait for %s in %.0f %% of the time; without it, loops could be %.1f times as fast"
                .formatted(node, 100 * delay, factor(delay)));
      } else if (factor(delay) < FORGOTTEN_FACTOR) {
        reported.remove(node);
      }
    });
    return messages;
  }

  /** Why nodes must be left out, by their names. {@code maxFactor}: how many times longer loops may take because of one; 0: any. */
  Map<String, String> tooSlow(double maxFactor) {
    Map<String, String> reasons = new TreeMap<>();
    delays().forEach((node, delay) -> {
      if (maxFactor > 0 && factor(delay) >= maxFactor) {
        reasons.put(
            node, "loops take %.1f times longer with it, and at most %s is allowed; restart it to use it again"
                .formatted(factor(delay), maxFactor));
      }
    });
    return reasons;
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
