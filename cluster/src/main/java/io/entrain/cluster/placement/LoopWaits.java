package io.entrain.cluster.placement;

import io.entrain.simulation.TrialTime;
import io.entrain.training.ShardTime;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * For whom and for how long the nodes of an epoch have waited in a loop.
 *
 * @param seconds duration of the loop
 * @param waited for each node, the time for which every other node has waited for it
 * @param exchangeShare the fraction of its time that even the slowest node has spent on the exchange of spikes
 */
public record LoopWaits(double seconds, Map<String, Double> waited, double exchangeShare) {
  /** {@code times}: what each shard did in the loop. */
  public static LoopWaits of(double seconds, Map<String, Double> waited, List<ShardTime> times) {
    Collection<TrialTime> ofNodes = times.stream().collect(Collectors.toMap(ShardTime::node, ShardTime::time, TrialTime::plus)).values();
    return new LoopWaits(
        seconds, waited, ofNodes.stream().mapToDouble(time -> (double) time.processes() / Math.max(1, time.total())).min().orElse(0));
  }
}
