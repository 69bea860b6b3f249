package io.entrain.cluster.placement;

import io.entrain.cluster.run.store.SharedDirectoryProbe.Reading;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Asks all nodes from time to time whether they can use the root. What no node can do is not the fault of a node, so the answers count only
 * when those of a whole round have arrived. Not thread-safe.
 */
final class RootCheck {
  static final Duration INTERVAL = Duration.ofSeconds(10);

  private final NodeCheck check;
  private @Nullable Duration lastRound;
  private boolean inRound;

  RootCheck(NodeCheck check) {
    this.check = check;
  }

  NodeCheck check() {
    return check;
  }

  /** Begins the next round without waiting. */
  void hurry() {
    lastRound = null;
  }

  /** Begins or ends a round. When one ends, returns why single nodes cannot use the root, by their names. */
  Optional<Map<String, String>> proceed(Collection<Member> nodes, Duration now, Consumer<Effect> effects) {
    if (lastRound == null || now.minus(lastRound).compareTo(INTERVAL) >= 0) {
      lastRound = now;
      inRound = true;
      nodes.forEach(node -> effects.accept(check.ask(node, now)));
    }
    if (!inRound || !check.isSettled(now)) {
      return Optional.empty();
    }
    inRound = false;
    List<Reading> readings = nodes.stream().flatMap(node -> check.reading(node.name()).stream()).toList();
    boolean anySees = readings.stream().anyMatch(Reading::found);
    boolean anyWrites = readings.stream().anyMatch(reading -> reading.unwritable().isEmpty());
    Map<String, String> obstacles = new TreeMap<>();
    for (Member node : nodes) {
      check.reading(node.name()).filter(reading -> anyWrites && !reading.unwritable().isEmpty())
          .ifPresent(reading -> obstacles.put(node.name(), "it " + reading.unwritable()));
      if (anySees && anyWrites) {
        check.obstacle(node.name(), now).ifPresent(obstacle -> obstacles.put(node.name(), obstacle));
      }
    }
    return Optional.of(obstacles);
  }
}
