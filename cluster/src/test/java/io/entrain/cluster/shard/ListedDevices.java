package io.entrain.cluster.shard;

import io.entrain.config.ExperimentConfig;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.PartitionFactory;
import java.util.Optional;

/** A backend that only counts its devices; processors simulate. */
public final class ListedDevices implements Backend {
  /** Number of devices that work. */
  public int working;

  /** Whether they can simulate every network. */
  boolean universal = true;

  public ListedDevices(int working) {
    this.working = working;
  }

  @Override
  public String name() {
    return "list";
  }

  @Override
  public String description() {
    return "devices of a test";
  }

  @Override
  public Optional<String> unavailable() {
    return working > 0 ? Optional.empty() : Optional.of("GPU 0 has failed: it is broken.");
  }

  @Override
  public Optional<String> unsupported(ExperimentConfig config) {
    return universal ? Optional.empty() : Optional.of("these cells are too strange");
  }

  @Override
  public int partitions(int threads) {
    return working;
  }

  @Override
  public PartitionFactory partitions(NetworkModel model) {
    return Backend.processors().partitions(model);
  }
}
