package io.entrain.cluster.shard;

import io.entrain.metrics.PartSummary;
import io.entrain.simulation.NetworkPartLostException;
import io.entrain.training.PlannedLoop;
import io.entrain.training.ShardTrials;

/** Shards that simulate trials without learning for a job. Their loops are the trials. */
record TrialShards(ShardTrials trials, int shards, boolean onGpus, EpochLinks links) implements EpochShards {
  @Override
  public PartSummary run(int shard, PlannedLoop loop) {
    try {
      return trials.run(shard, loop.loop());
    } catch (NetworkPartLostException e) {
      throw links.named(e);
    }
  }

  @Override
  public StateCopy prepareSave() {
    throw new IllegalStateException("trials without learning have nothing to save");
  }

  @Override
  public void abort(String reason) {
    trials.abort(reason);
    close();
  }

  @Override
  public void release(int shard) {
    trials.release(shard);
  }

  @Override
  public void close() {
    links.close();
  }
}
