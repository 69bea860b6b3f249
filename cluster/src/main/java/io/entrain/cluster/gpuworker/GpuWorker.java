package io.entrain.cluster.gpuworker;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.entrain.cluster.shard.EpochShards;
import io.entrain.cluster.shard.ShardActor;

/**
 * Runs one shard of the network on GPUs: the {@link ShardActor} of a node that has some. It gets one message for a loop. Its thread then
 * gives the GPUs one batch of work after the other: an update of the weights, and all steps until the next one. The memory of the GPUs
 * belongs to the worker until it ends, and is free for the next network, or for another process, from then on.
 */
public final class GpuWorker extends ShardActor {
  private final EpochShards shards;
  private final int shard;

  private GpuWorker(ActorContext<RunLoop> context, EpochShards shards, int shard) {
    super(context, shards, shard);
    this.shards = shards;
    this.shard = shard;
  }

  /** Creates the actor for shard {@code shard}, from 0, of {@code shards}. */
  public static Behavior<RunLoop> create(EpochShards shards, int shard) {
    return Behaviors.setup(context -> new GpuWorker(context, shards, shard));
  }

  @Override
  protected Behavior<RunLoop> onPostStop() {
    super.onPostStop();
    shards.release(shard);
    return this;
  }
}
