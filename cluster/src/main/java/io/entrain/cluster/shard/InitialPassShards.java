package io.entrain.cluster.shard;

import io.entrain.engine.simulation.NetworkPartLostException;
import io.entrain.training.PlannedLoop;
import io.entrain.training.initialisation.InitialPassRunner;
import io.entrain.training.metrics.PartSummary;

/** Shards of an epoch for the initial pass, which is their loop 0. */
record InitialPassShards(InitialPassRunner runner, boolean onGpus, EpochLinks links) implements EpochShards {
  @Override
  public int shards() {
    return runner.ranges().size();
  }

  @Override
  public PartSummary run(int shard, PlannedLoop loop) {
    try {
      return runner.run(shard);
    } catch (NetworkPartLostException e) {
      throw links.named(e);
    }
  }

  @Override
  public StateCopy prepareSave(boolean loopFollows) {
    return new StateCopy(false, runner::writePart);
  }

  @Override
  public void abort(String reason) {
    runner.abort(reason);
    close();
  }

  @Override
  public void release(int shard) {
    runner.release(shard);
  }

  @Override
  public void close() {
    links.close();
  }
}
