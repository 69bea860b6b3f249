package io.entrain.cluster.supervisor;

import io.entrain.cluster.protocol.EpochOrder;
import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.ShardProtocol;
import io.entrain.training.PlannedLoop;
import io.entrain.training.ShardTime;
import io.entrain.training.checkpoint.CheckpointPart;
import io.entrain.training.checkpoint.ExperimentDigest;
import io.entrain.training.metrics.PartSummary;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the reports of the nodes of an epoch, and decides which events of the epoch follow from them. After the first failure, the only
 * event left is the end of the epoch. Not thread-safe.
 */
final class EpochReports {
  private final EpochOrder order;
  private final LongSupplier nanoTime;
  private final Gathering<ShardProtocol.ShardsOpened> opened = new Gathering<>();
  private final Gathering<ShardProtocol.LoopDone> summaries = new Gathering<>();
  /** Nodes that have copied their state for the checkpoint, or written it. */
  private final Gathering<Integer> copies = new Gathering<>();
  private final Gathering<CheckpointPart> parts = new Gathering<>();
  private PlannedLoop loop = new PlannedLoop(0, 0, false, 0);
  private long lastDoneNanos;
  /** The most specific failure so far. */
  private @Nullable Failure failure;
  private @Nullable String closeReason;
  private @Nullable String rejection;

  /** Expects all nodes to open their shards. */
  EpochReports(EpochOrder order, LongSupplier nanoTime) {
    this.order = order;
    this.nanoTime = nanoTime;
    opened.begin(nodes());
  }

  private List<Integer> nodes() {
    return IntStream.range(0, order.nodes().size()).boxed().toList();
  }

  /** Expects all nodes to run a loop. */
  void expectLoop(PlannedLoop next) {
    loop = next;
    summaries.begin(nodes());
  }

  /** Expects all nodes to save their part of a checkpoint. */
  void expectParts() {
    copies.begin(nodes());
    parts.begin(nodes());
  }

  /** Why the epoch has failed, from the first failure; empty if it has not. */
  Optional<String> closeReason() {
    return Optional.ofNullable(closeReason);
  }

  List<EpochActor.Event> on(ShardProtocol.Report report) {
    int node = report.node();
    List<EpochActor.Event> events = new ArrayList<>();
    switch (report) {
      case ShardProtocol.ShardsOpened answer -> {
        if (opened.add(node, answer)) {
          events.add(shardsReady());
        }
      }
      case ShardProtocol.LoopDone done -> {
        long before = lastDoneNanos;
        lastDoneNanos = nanoTime.getAsLong();
        if (summaries.add(node, done)) {
          List<PartSummary> all = summaries.answers.stream().flatMap(answer -> answer.shards().stream()).toList();
          List<ShardTime> times = order.nodes().stream().flatMap(share -> share.times(all)).toList();
          events.add(new EpochActor.LoopCompleted(order.epoch(), loop, all, times, waited(node, lastDoneNanos - before)));
        }
      }
      case ShardProtocol.StateCopied _ -> {
        if (copies.add(node, node)) {
          events.add(new EpochActor.StateCopied(order.epoch()));
        }
      }
      case ShardProtocol.PartSaved(int _, CheckpointPart part) -> {
        if (copies.add(node, node)) {
          events.add(new EpochActor.StateCopied(order.epoch()));
        }
        if (parts.add(node, part)) {
          events.add(new EpochActor.PartsSaved(order.epoch(), List.copyOf(parts.answers)));
        }
      }
      case ShardProtocol.RestoreRefused(int _, String message) -> {
        rejection = message;
        return lost(node, Failure.loss(message));
      }
      case ShardProtocol.HostFailed(int _, Failure cause) -> {
        return lost(node, named(node, cause));
      }
    }
    return failure == null ? events : endWhenAllReported();
  }

  /**
   * For each node, the time for which every other node has waited for it; empty if there is only one node. After the last exchange, in
   * which nodes measure this, they still apply updates of P: all have then waited for the one that reports last.
   */
  private Map<String, Double> waited(int last, long lateNanos) {
    Map<String, Double> waited = new HashMap<>();
    for (ShardProtocol.LoopDone done : summaries.answers) {
      done.waits().forEach((node, seconds) -> waited.merge(name(node), seconds, Math::min));
    }
    waited.computeIfPresent(name(last), (_, seconds) -> seconds + lateNanos * 1e-9);
    return waited;
  }

  private EpochActor.ShardsReady shardsReady() {
    long digest = opened.answers.stream().mapToLong(ShardProtocol.ShardsOpened::digest).sum();
    ExperimentDigest experiment =
        opened.answers.stream().map(ShardProtocol.ShardsOpened::experiment).reduce(ExperimentDigest.NONE, ExperimentDigest::plus);
    return new EpochActor.ShardsReady(order.epoch(), opened.answers.getLast().tasks(), digest, experiment);
  }

  /** A failure of the files or the memory of one node with its name, if there are several. */
  private Failure named(int node, Failure cause) {
    boolean ofHost =
        switch (cause.kind()) {
          case STORAGE_FULL, STORAGE_REFUSED, STORAGE_UNREACHABLE, OUT_OF_MEMORY, DEVICE -> true;
          default -> false;
        };
    return ofHost && order.nodes().size() > 1 ? cause.withMessage(name(node) + ": " + cause.message()) : cause;
  }

  /** Processes the loss of a node, from which no further reports are expected. */
  List<EpochActor.Event> lost(int node, Failure cause) {
    List.of(opened, summaries, copies, parts).forEach(gathering -> gathering.missing.remove(node));
    if (failure == null) {
      closeReason = "node " + name(node) + ": " + cause.message();
    }
    if (failure == null || Failure.MOST_SPECIFIC_FIRST.compare(cause, failure) < 0) {
      failure = cause;
    }
    return endWhenAllReported();
  }

  /** Not all nodes have opened their shards in time. */
  List<EpochActor.Event> openingTimedOut() {
    List<String> late = opened.missing.stream().map(this::name).toList();
    return lost(opened.missing.iterator().next(), Failure.loss("nodes did not open their shards in time: " + late));
  }

  String name(int node) {
    return order.nodes().get(node).name();
  }

  private List<EpochActor.Event> endWhenAllReported() {
    return opened.missing.isEmpty() && summaries.missing.isEmpty() && parts.missing.isEmpty() ? end() : List.of();
  }

  /** Ends the epoch after a failure, even if not all nodes have reported. */
  List<EpochActor.Event> end() {
    if (failure == null) {
      return List.of();
    }
    return List.of(
        rejection != null && failure.kind().retried()
            ? new EpochActor.CheckpointRefused(order.epoch(), rejection)
            : new EpochActor.EpochFailed(order.epoch(), failure));
  }

  /** One answer from each node. */
  private static final class Gathering<T> {
    private final Set<Integer> missing = new TreeSet<>();
    private final List<T> answers = new ArrayList<>();

    void begin(List<Integer> nodes) {
      answers.clear();
      missing.addAll(nodes);
    }

    /** Adds an answer. Returns true if it was the last one missing. */
    boolean add(int node, T answer) {
      answers.add(answer);
      return missing.remove(node) && missing.isEmpty();
    }
  }
}
