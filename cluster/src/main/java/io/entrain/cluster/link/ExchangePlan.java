package io.entrain.cluster.link;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The frames that one node sends and receives in an exchange. A frame contains the spikes of one or more nodes, its origins. It is sent as
 * soon as the sender has all of them. A node sends at most one frame to each peer, and receives the spikes of each other node once.
 *
 * @param sends for each peer that gets a frame, the origins of this frame
 * @param receipts for each peer that sends a frame, the origins of this frame; in the order of the rounds
 */
record ExchangePlan(SequencedMap<Integer, List<Integer>> sends, SequencedMap<Integer, List<Integer>> receipts) {
  /**
   * Up to so many nodes, each sends its spikes to each other one. Relays would save at most four of seven frames, and spikes would cross
   * the network three times in place of once.
   */
  static final int MOST_DIRECT = 8;

  ExchangePlan {
    sends = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(sends));
    receipts = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(receipts));
  }

  /** The plan of node {@code self}. {@code nodes} includes it, and must be the same on all nodes. */
  static ExchangePlan of(List<Integer> nodes, int self) {
    return nodes.size() <= MOST_DIRECT ? direct(nodes, self) : relayed(nodes, self);
  }

  /** One round of n - 1 frames. */
  static ExchangePlan direct(List<Integer> nodes, int self) {
    SequencedMap<Integer, List<Integer>> sends = new LinkedHashMap<>();
    SequencedMap<Integer, List<Integer>> receipts = new LinkedHashMap<>();
    for (int peer : nodes) {
      if (peer != self) {
        sends.put(peer, List.of(self));
        receipts.put(peer, List.of(peer));
      }
    }
    return new ExchangePlan(sends, receipts);
  }

  /**
   * ceil(log2 n) rounds of one frame, by Bruck's all-gather. The nodes form a ring. A node that has the spikes of d nodes, its own and
   * those of the next ones, sends them to the node d places before it, and gets as many from the node d places after it. The last round
   * carries only those that are still missing.
   */
  static ExchangePlan relayed(List<Integer> nodes, int self) {
    SequencedMap<Integer, List<Integer>> sends = new LinkedHashMap<>();
    SequencedMap<Integer, List<Integer>> receipts = new LinkedHashMap<>();
    int place = nodes.indexOf(self);
    for (int distance = 1; distance < nodes.size(); distance *= 2) {
      int count = Math.min(distance, nodes.size() - distance);
      sends.put(inRing(nodes, place - distance), arc(nodes, place, count));
      receipts.put(inRing(nodes, place + distance), arc(nodes, place + distance, count));
    }
    return new ExchangePlan(sends, receipts);
  }

  private static List<Integer> arc(List<Integer> nodes, int first, int count) {
    return IntStream.range(first, first + count).mapToObj(place -> inRing(nodes, place)).toList();
  }

  private static int inRing(List<Integer> nodes, int place) {
    return nodes.get(Math.floorMod(place, nodes.size()));
  }

  /** The peers to which this node needs a link, ascending. */
  List<Integer> linked() {
    return Stream.concat(sends.keySet().stream(), receipts.keySet().stream()).distinct().sorted().toList();
  }
}
