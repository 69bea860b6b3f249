package io.entrain.engine.simulation;

import io.entrain.engine.learning.Sharing;
import io.entrain.engine.linalg.VectorSupport;
import java.util.Optional;

/** Simulates partitions on the processors of this machine, with one thread per partition. */
public final class ProcessorBackend implements Backend {
  @Override
  public String name() {
    return CPU;
  }

  @Override
  public String description() {
    return "processors, " + VectorSupport.description();
  }

  @Override
  public Optional<String> unavailable() {
    return Optional.empty();
  }

  @Override
  public PartitionFactory partitions(NetworkModel model) {
    return partitions(model, GainSolvers.sharing(model));
  }

  public static PartitionFactory partitions(NetworkModel model, Sharing sharing) {
    return switch (model.numerics().state()) {
      case FLOAT32 -> new FloatPartitionFactory(model, sharing);
      case FLOAT64 -> new DoublePartitionFactory(model, sharing);
    };
  }
}
