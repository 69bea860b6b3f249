package io.entrain.engine.simulation;

import io.entrain.engine.learning.Sharing;
import io.entrain.engine.linalg.VectorSupport;
import java.util.Optional;

/** Simulates partitions on the processors of this machine, with one thread per partition. */
public final class ProcessorBackend implements Backend {
  /** With fewer neurons, the threads of one trial without learning would mostly wait for each other. */
  private static final int MIN_NEURONS_PER_THREAD = 2000;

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

  @Override
  public TrialSimulator trials(NetworkModel model, int threads) {
    int maxPartitions = Math.max(1, model.neurons() / MIN_NEURONS_PER_THREAD);
    return new PartitionedTrials(model, () -> partitions(model, Sharing.OF_INPUTS), threads, maxPartitions);
  }

  public static PartitionFactory partitions(NetworkModel model, Sharing sharing) {
    return switch (model.numerics().state()) {
      case FLOAT32 -> new FloatPartitionFactory(model, sharing);
      case FLOAT64 -> new DoublePartitionFactory(model, sharing);
    };
  }
}
