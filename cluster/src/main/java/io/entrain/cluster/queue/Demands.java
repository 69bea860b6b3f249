package io.entrain.cluster.queue;

import io.entrain.cluster.memory.Footprint;
import io.entrain.cluster.placement.Demand;
import io.entrain.cluster.run.RunId;
import io.entrain.cluster.run.RunRecord;
import io.entrain.cluster.run.store.RunEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Turns runs into demands for nodes, with the size of their networks. The parameters of a run are read once, and only those of a few queued
 * runs in each call, so that a new leading node answers clients although the queue is long. Does blocking I/O. Not thread-safe.
 */
final class Demands {
  /** Maximum number of queued runs whose parameters one call reads. */
  static final int MAX_READ = 20;

  private final Function<RunEntry, Footprint> reader;
  private final Map<RunId, Footprint> footprints = new HashMap<>();

  /** {@code reader}: reads the size of the network of a run. */
  Demands(Function<RunEntry, Footprint> reader) {
    this.reader = reader;
  }

  /** The demands of the runs that want nodes. Some are missing until a later call has read their parameters. */
  List<Demand> of(Candidates candidates) {
    footprints.keySet().removeIf(run -> !candidates.runs().containsKey(run.value()));
    Stream.concat(
        candidates.begun().stream(),
        candidates.wanting().stream().filter(entry -> !footprints.containsKey(entry.id())).limit(MAX_READ))
        .forEachOrdered(entry -> footprints.computeIfAbsent(entry.id(), _ -> reader.apply(entry)));
    List<Demand> demands = new ArrayList<>();
    for (RunEntry entry : candidates.wanting()) {
      Footprint footprint = footprints.get(entry.id());
      if (footprint != null) {
        RunRecord run = Objects.requireNonNull(candidates.runs().get(entry.id().value())).record();
        Demand.Work work = entry.request().options().job() == null ? Demand.Work.ofShards(footprint, "") : Demand.Work.ofProcess("");
        demands
            .add(new Demand(entry.id().value(), entry.request().nodes(), work, run.progress().hasBegun() || run.recoveries().total() > 0));
      }
    }
    return demands;
  }

  /** Reads the parameters of a run again in the next call, because they may have changed while it was queued. */
  void forget(RunId run) {
    footprints.remove(run);
  }
}
