package io.entrain.training;

import io.entrain.attributes.AttributeCsv;
import io.entrain.attributes.AttributeTable;
import io.entrain.engine.simulation.TrialTime;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * A table with the time that each shard has spent on simulation, learning and waiting since training began or was continued. It is small,
 * and written anew each time.
 */
public final class ShardTimesFile {
  /** Name of the table in a data directory. */
  public static final String NAME = "shard-times.csv";

  private static final double NANOS_PER_SECOND = 1e9;

  private final Map<ShardTime, TrialTime> sums = new LinkedHashMap<>();
  private int loops;

  void add(List<ShardTime> shards) {
    loops++;
    shards.forEach(shard -> sums.merge(new ShardTime(shard.node(), shard.neurons(), TrialTime.NONE), shard.time(), TrialTime::plus));
  }

  /** Writes the table, if there was any loop. */
  void save(Path directory) {
    if (loops > 0) {
      AttributeCsv.write(directory.resolve(NAME), table());
    }
  }

  private AttributeTable table() {
    List<ShardTime> shards = new ArrayList<>(sums.keySet());
    shards.sort((left, right) -> Integer.compare(left.neurons().from(), right.neurons().from()));
    return AttributeTable.ofRows(shards.size())
        .with("node", shards.stream().map(ShardTime::node).toArray(String[]::new))
        .with("first_neuron", shards.stream().mapToDouble(shard -> shard.neurons().from() + 1).toArray())
        .with("last_neuron", shards.stream().mapToDouble(shard -> shard.neurons().to()).toArray())
        .with("loops", shards.stream().mapToDouble(_ -> loops).toArray())
        .with("simulation_s", seconds(shards, time -> time.total() - time.learning() - time.threads() - time.processes()))
        .with("learning_s", seconds(shards, TrialTime::learning))
        .with("threads_s", seconds(shards, TrialTime::threads))
        .with("nodes_s", seconds(shards, TrialTime::processes));
  }

  private double[] seconds(List<ShardTime> shards, ToLongFunction<TrialTime> part) {
    return shards.stream().mapToDouble(shard -> part.applyAsLong(sums.getOrDefault(shard, TrialTime.NONE)) / NANOS_PER_SECOND).toArray();
  }
}
