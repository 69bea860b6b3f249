package io.entrain.cluster.shard;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import io.entrain.cluster.protocol.Failure;
import io.entrain.engine.learning.DivergenceException;
import io.entrain.training.PlannedLoop;
import io.entrain.training.metrics.PartSummary;

/**
 * Runs one shard of the network. During a loop, the shard exchanges spikes with all other shards, once in every synaptic delay and before
 * every update of the weights. So every shard needs its own thread and must be spawned on {@link #DISPATCHER}. After a failure, the actor
 * waits for its end: a checkpoint of the loop before may still be written.
 */
public class ShardActor extends AbstractBehavior<ShardActor.RunLoop> {
  /** Name of the dispatcher with one thread per shard. */
  public static final String DISPATCHER = "entrain.shard-dispatcher";

  private final EpochShards shards;
  private final int shard;

  protected ShardActor(ActorContext<RunLoop> context, EpochShards shards, int shard) {
    super(context);
    this.shards = shards;
    this.shard = shard;
  }

  /** Runs a loop. All shards must get the same message. */
  public record RunLoop(PlannedLoop loop, ActorRef<LoopEnded> replyTo) {}

  /** Result of a loop. */
  public sealed interface LoopEnded {
    int shard();
  }

  /** The loop is complete on this shard. */
  public record LoopCompleted(int shard, PartSummary summary) implements LoopEnded {}

  /** The loop has failed. The state of the shard can no longer be used. */
  public record LoopFailed(int shard, Failure failure) implements LoopEnded {}

  /** Creates the actor for shard {@code shard}, from 0, of {@code shards}. */
  public static Behavior<RunLoop> create(EpochShards shards, int shard) {
    return Behaviors.setup(context -> new ShardActor(context, shards, shard));
  }

  @Override
  public final Receive<RunLoop> createReceive() {
    return newReceiveBuilder().onMessage(RunLoop.class, this::onLoop).onSignal(PostStop.class, _ -> onPostStop()).build();
  }

  /**
   * An actor can be stopped with a loop still in its mailbox, while the other shards have begun that loop and wait for this one. The host
   * cannot free them if it is being stopped itself, because it gets no message or signal until all its children have stopped.
   */
  protected Behavior<RunLoop> onPostStop() {
    shards.abort("shard " + (shard + 1) + " of this epoch has stopped");
    return this;
  }

  /** Runs a loop on this thread. */
  private Behavior<RunLoop> onLoop(RunLoop run) {
    run.replyTo().tell(result(run.loop()));
    return this;
  }

  private LoopEnded result(PlannedLoop loop) {
    try {
      return new LoopCompleted(shard, shards.run(shard, loop));
    } catch (DivergenceException e) {
      return new LoopFailed(shard, Failure.of(e.inLoop(loop.loop())));
    } catch (RuntimeException e) {
      return new LoopFailed(shard, Failure.of(e));
    } catch (OutOfMemoryError e) {
      return new LoopFailed(shard, Failure.of(e).withMessage("not enough memory for the shard"));
    }
  }
}
