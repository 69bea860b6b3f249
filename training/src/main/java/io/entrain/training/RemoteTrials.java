package io.entrain.training;

import io.entrain.checkpoint.CheckpointId;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Shards in other processes that simulate trials for this one. Orders and results pass through a {@link TrialFolder}. */
@FunctionalInterface
public interface RemoteTrials {
  /** In a data directory, the folder through which other processes get a batch of trials, and return their results. */
  String FOLDER = ".trials";

  /**
   * What the shards are asked for.
   *
   * @param directory the data directory, absolute
   * @param folder name of the {@link TrialFolder}
   * @param checkpoint null: the network has its initial weights
   * @param trials the number of trials in the batch
   */
  record Request(String directory, String folder, @Nullable CheckpointId checkpoint, int trials) {}

  /**
   * Simulates the trials, and returns when all are recorded.
   *
   * @param recorded called on this thread for each trial, in order, with the first neuron of each shard that has recorded a part of it
   */
  void simulate(Request request, Consumer<List<Integer>> recorded);
}
