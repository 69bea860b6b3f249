package io.entrain.cluster.shard;

import io.entrain.training.PlannedLoop;
import io.entrain.training.checkpoint.ExperimentDigest;
import io.entrain.training.metrics.PartSummary;
import java.util.Map;

/**
 * The shards of this process in an epoch: built, restored, and linked to those of other nodes. In an epoch for the initial pass, the shards
 * have no plastic synapses, and the initial pass is their loop 0.
 */
public interface EpochShards extends AutoCloseable {
  int shards();

  /** Whether GPUs simulate the shards. A {@code GpuWorker} then runs each of them. */
  boolean onGpus();

  /** Number of tasks; 0 unless the shards train. */
  default int tasks() {
    return 0;
  }

  /** This process's part of the digest of all plastic weights; 0 unless the shards train. Must not be called during a loop. */
  default long digest() {
    return 0;
  }

  /** This process's part of the digest of all synapses, stimulus and targets; {@link ExperimentDigest#NONE} unless the shards train. */
  default ExperimentDigest experiment() {
    return ExperimentDigest.NONE;
  }

  /**
   * Runs one shard through a loop, on the calling thread. All shards must run the loop at the same time, each on its own thread.
   *
   * @throws io.entrain.engine.simulation.NetworkPartLostException if the loop was aborted or a node was lost
   */
  PartSummary run(int shard, PlannedLoop loop);

  /** Seconds for which this process has waited for each other node of the epoch since the last call. Must not be called during a loop. */
  default Map<Integer, Double> takeWaits() {
    return Map.of();
  }

  /**
   * Prepares a part of a checkpoint: what was learned, or measured in the initial pass. If a loop follows and there is enough memory, the
   * result holds a copy, and this loop may start before it is written. Must not be called during a loop, nor before the previous result is
   * written.
   */
  StateCopy prepareSave(boolean loopFollows);

  /** Aborts the current loop and all later ones. May be called from any thread. */
  void abort(String reason);

  /** Gives back the memory of GPUs that a shard uses. Must not be called while the shard runs or is written to a checkpoint. */
  void release(int shard);

  /** Closes the links to other nodes. */
  @Override
  void close();
}
