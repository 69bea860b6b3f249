package io.entrain.cluster.host;

import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.ShardProtocol;
import io.entrain.training.metrics.PartSummary;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Collects the results of the shards of a node in one loop after another, and decides what to report when all have ended. */
final class LoopResults {
  private final int node;
  private final Set<Integer> running = new HashSet<>();
  private final List<PartSummary> summaries = new ArrayList<>();
  private int loop;
  private @Nullable Failure failure;

  /** {@code node}: number of the node in the epoch. */
  LoopResults(int node) {
    this.node = node;
  }

  /** Expects results of a new loop from the shards {@code 0 .. shards-1}. */
  void begin(int newLoop, int shards) {
    loop = newLoop;
    summaries.clear();
    for (int shard = 0; shard < shards; shard++) {
      running.add(shard);
    }
  }

  /** Adds a result. Returns the report for the epoch if no shard is running any more. */
  Optional<ShardProtocol.Report> completed(int shard, PartSummary summary) {
    summaries.add(summary);
    return ended(shard);
  }

  /** Adds a failure, also between loops. Returns the report for the epoch if no shard is running any more. */
  Optional<ShardProtocol.Report> failed(int shard, Failure cause) {
    if (failure == null || Failure.MOST_SPECIFIC_FIRST.compare(cause, failure) < 0) {
      failure = cause;
    }
    return ended(shard);
  }

  private Optional<ShardProtocol.Report> ended(int shard) {
    running.remove(shard);
    if (!running.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        failure == null
            ? new ShardProtocol.LoopDone(node, loop, List.copyOf(summaries), Map.of())
            : new ShardProtocol.HostFailed(node, failure));
  }

  /** The failure that says most about the cause, or else the loss of the node for {@code reason}. */
  Failure failureOr(String reason) {
    return failure == null ? Failure.loss(reason) : failure;
  }
}
