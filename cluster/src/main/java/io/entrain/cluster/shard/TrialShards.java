package io.entrain.cluster.shard;

import io.entrain.engine.simulation.NetworkPartLostException;
import io.entrain.engine.simulation.RangeRecord;
import io.entrain.job.task.TrialFolder;
import io.entrain.training.PlannedLoop;
import io.entrain.training.ShardTrials;
import io.entrain.training.metrics.PartSummary;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Shards that simulate trials without learning for a job. Their loops are the trials. */
record TrialShards(ShardTrials trials, TrialFolder folder, int shards, boolean onGpus, EpochLinks links) implements EpochShards {
  @Override
  public PartSummary run(int shard, PlannedLoop loop) {
    try {
      Queue<RangeRecord> parts = new ConcurrentLinkedQueue<>();
      PartSummary summary = trials.run(shard, loop.loop(), parts::add);
      folder.store(loop.loop(), summary.range().from(), parts);
      return summary;
    } catch (NetworkPartLostException e) {
      throw links.named(e);
    }
  }

  @Override
  public StateCopy prepareSave(boolean loopFollows) {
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
