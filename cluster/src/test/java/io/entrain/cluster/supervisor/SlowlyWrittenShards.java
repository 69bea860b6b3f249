package io.entrain.cluster.supervisor;

import io.entrain.cluster.shard.EpochShards;
import io.entrain.cluster.shard.StateCopy;
import io.entrain.training.PlannedLoop;
import io.entrain.training.metrics.PartSummary;

/** Shards that write the checkpoint of a loop only after they have run the next loop. */
final class SlowlyWrittenShards extends WrappedShards {
  private final int lastLoop;
  private int completed;

  SlowlyWrittenShards(EpochShards shards, int lastLoop) {
    super(shards);
    this.lastLoop = lastLoop;
  }

  @Override
  public PartSummary run(int shard, PlannedLoop loop) {
    PartSummary summary = super.run(shard, loop);
    complete(loop.loop());
    return summary;
  }

  private synchronized void complete(int loop) {
    completed = loop;
    notifyAll();
  }

  private synchronized void await(int loop) {
    try {
      while (completed < loop) {
        wait();
      }
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public StateCopy prepareSave(boolean loopFollows) {
    StateCopy copy = super.prepareSave(loopFollows);
    return new StateCopy(
        copy.copied(),
        id -> {
          await(Math.min(id.loop() + 1, lastLoop));
          return copy.write(id);
        });
  }
}
