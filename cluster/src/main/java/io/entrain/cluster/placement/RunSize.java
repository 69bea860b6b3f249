package io.entrain.cluster.placement;

import io.entrain.cluster.memory.Footprint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds the number of nodes on which a run is fastest. The run begins on all that it can get, or on one if its network is small.
 * A loop on n nodes is modelled as the computing time of one node divided by n, plus an exchange of spikes that grows with log n. The
 * model only says which other sizes are worth a trial; measured times decide. Each size is tried once, and only the time of the present
 * size is ever corrected, downwards, so the choice settles. Not thread-safe.
 */
final class RunSize {
  /** A size is measured in at least this number of loops. The earlier half does not count, because code is compiled then. */
  static final int MIN_LOOPS = 6;

  /** More nodes must make a loop faster by this factor. Otherwise they are left to other runs. */
  private static final double MIN_SPEEDUP = 1.05;

  /** Every node repeats some work of the others, so fewer nodes are faster than the model says. */
  private static final double BONUS_OF_FEWER = 0.85;

  /**
   * The time of a loop.
   *
   * @param exchange the part of it that the exchange of spikes takes, s
   */
  private record Timing(double seconds, double exchange) {}

  private final double trialSeconds;
  private final NavigableMap<Integer, Timing> measured = new TreeMap<>();
  private final List<Timing> window = new ArrayList<>();
  private double windowSeconds;
  private int limit = Integer.MAX_VALUE;

  /** {@code trial}: the least time for which a size is measured. */
  RunSize(Duration trial) {
    trialSeconds = trial.toNanos() * 1e-9;
  }

  /** The largest number of nodes that the run should have. */
  int limit() {
    return limit;
  }

  /** The same, but one node for a small network that was not measured yet. */
  int limit(Footprint network) {
    boolean isSmall = !network.equals(Footprint.UNKNOWN) && network.usefulNodes() == 1;
    return isSmall && trialSeconds > 0 && measured.isEmpty() ? 1 : limit;
  }

  /** Forgets the loops that are not part of a measurement yet, because the neurons are distributed again. */
  void beginEpoch() {
    window.clear();
    windowSeconds = 0;
  }

  /**
   * Adds a loop, and renews the limit if a measurement is complete.
   *
   * @param nodes the number of nodes that have run it
   * @param fewest the number that the memory of the network needs
   * @param most the number that the run could get
   * @return whether a measurement is complete
   */
  boolean add(LoopWaits loop, int nodes, int fewest, int most) {
    window.add(new Timing(loop.seconds(), loop.seconds() * loop.exchangeShare()));
    windowSeconds += loop.seconds();
    if (window.size() < MIN_LOOPS || windowSeconds < trialSeconds) {
      return false;
    }
    List<Timing> later =
        window.subList(window.size() / 2, window.size()).stream().sorted(Comparator.comparingDouble(Timing::seconds)).toList();
    measured.merge(nodes, later.get(later.size() / 2), (before, now) -> now.seconds < before.seconds ? now : before);
    beginEpoch();
    int best = choose(nodes, Math.min(fewest, nodes), Math.max(most, nodes));
    limit = best == nodes && most <= nodes && nodes == measured.lastKey() ? Integer.MAX_VALUE : best; // new nodes are worth a trial
    return true;
  }

  /** Besides the measured sizes and both ends, only powers of two are candidates, which bounds the number of trials. */
  private int choose(int nodes, int fewest, int most) {
    int[] sizes = IntStream.rangeClosed(fewest, most)
        .filter(size -> size == fewest || size == most || Integer.bitCount(size) == 1 || measured.containsKey(size)).toArray();
    IntToDoubleFunction seconds =
        size -> measured.containsKey(size) ? timing(size).seconds : predicted(size) * (size < nodes ? BONUS_OF_FEWER : 1);
    double least = Arrays.stream(sizes).mapToDouble(seconds).min().orElseThrow();
    return Arrays.stream(sizes).filter(size -> seconds.applyAsDouble(size) <= MIN_SPEEDUP * least).findFirst().orElse(nodes);
  }

  private Timing timing(int size) {
    return Objects.requireNonNull(measured.get(size));
  }

  /** From the nearest measurements. The exchange is taken to be free until it was measured. */
  private double predicted(int size) {
    Comparator<Integer> nearest = Comparator.comparingDouble(other -> (double) Math.max(other, size) / Math.min(other, size));
    int known = Collections.min(measured.keySet(), nearest);
    double computing = known * (timing(known).seconds - timing(known).exchange) / size;
    return computing + measured.tailMap(2).keySet().stream().min(nearest)
        .map(other -> timing(other).exchange * StrictMath.log(size) / StrictMath.log(other)).orElse(0.0);
  }

  /** Why the run has its limit, as a clause. {@code nodes}: the number that it has, which must be measured. */
  String reason(int nodes) {
    Timing present = timing(nodes);
    String exchange =
        nodes == 1
            ? ""
            : String.format(Locale.ROOT, " (%.0f %% of it for the exchange of spikes)", 100 * present.exchange / present.seconds);
    String others =
        measured.keySet().stream().filter(size -> size != nodes).map(size -> ", " + describe(size)).collect(Collectors.joining());
    return "a loop takes " + describe(nodes) + exchange + others
        + (measured.containsKey(limit) || limit == Integer.MAX_VALUE ? "" : ", and may be as fast on " + limit);
  }

  private String describe(int size) {
    return String.format(Locale.ROOT, "%.3g s on %d %s", timing(size).seconds, size, size == 1 ? "node" : "nodes");
  }
}
