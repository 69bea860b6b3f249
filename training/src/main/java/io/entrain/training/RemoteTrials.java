package io.entrain.training;

import io.entrain.engine.simulation.RangeRecord;
import io.entrain.training.checkpoint.CheckpointId;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Shards in other processes that simulate trials for this one. */
@FunctionalInterface
public interface RemoteTrials {
  /** In a data directory, the folder through which other processes get a batch of trials, and return their results. */
  String FOLDER = ".trials";

  /**
   * What the shards are asked for.
   *
   * @param checkpoint null: the network has its initial weights
   * @param cut the condition on the synapses that are cut; empty: none
   * @param tonicWeights those of the cut
   */
  record Order(@Nullable CheckpointId checkpoint, TrialBatch batch, String cut, double[] tonicWeights) {}

  /**
   * Simulates the trials, and returns when all are recorded.
   *
   * @param recorded called on this thread for each trial, in order, with the records of all partitions
   */
  void simulate(Order order, Consumer<List<RangeRecord>> recorded);
}
