package io.entrain.cluster.supervisor;

import io.entrain.cluster.shard.EpochShards;
import io.entrain.cluster.shard.StateCopy;
import io.entrain.training.PlannedLoop;
import io.entrain.training.checkpoint.ExperimentDigest;
import io.entrain.training.metrics.PartSummary;

/** Shards that forward all calls to others. Tests override some of the methods. */
class WrappedShards implements EpochShards {
  private final EpochShards shards;

  WrappedShards(EpochShards shards) {
    this.shards = shards;
  }

  @Override
  public int shards() {
    return shards.shards();
  }

  @Override
  public boolean onGpus() {
    return shards.onGpus();
  }

  @Override
  public int tasks() {
    return shards.tasks();
  }

  @Override
  public long digest() {
    return shards.digest();
  }

  @Override
  public ExperimentDigest experiment() {
    return shards.experiment();
  }

  @Override
  public PartSummary run(int shard, PlannedLoop loop) {
    return shards.run(shard, loop);
  }

  @Override
  public StateCopy prepareSave(boolean loopFollows) {
    return shards.prepareSave(loopFollows);
  }

  @Override
  public void abort(String reason) {
    shards.abort(reason);
  }

  @Override
  public void release(int shard) {
    shards.release(shard);
  }

  @Override
  public void close() {
    shards.close();
  }
}
