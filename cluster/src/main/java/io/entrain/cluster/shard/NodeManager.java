package io.entrain.cluster.shard;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.receptionist.ServiceKey;
import io.entrain.cluster.job.JobHost;
import io.entrain.cluster.job.NodeJobs;
import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.cluster.protocol.ShardProtocol;
import io.entrain.cluster.run.store.SharedDirectoryProbe;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Manages one node: describes it, and holds the shards of one epoch or runs one job at a time. New work begins only after the old has
 * ended, because both together would not fit into memory.
 */
public final class NodeManager extends AbstractBehavior<ShardProtocol.Order> {
  /** Key under which the managers of all nodes are registered. */
  public static final ServiceKey<ShardProtocol.Order> KEY = ServiceKey.create(ShardProtocol.Order.class, "entrain-node");

  /** Name of the dispatcher for blocking I/O. */
  public static final String FILE_DISPATCHER = "entrain.file-dispatcher";

  private final NodeFacts facts;
  private final NodeHardware hardware;
  private final ShardOpener opener;
  private final @Nullable NodeJobs jobs;
  private final Runnable leave;
  private final List<ActorRef<ShardProtocol.Idle>> idleWaiters = new ArrayList<>();

  /** Ends the current work, for a reason; null if there is none. */
  private @Nullable Consumer<String> ending;

  /** Starts the work that waits for the end of the current one. */
  private @Nullable Runnable waiting;
  private int hosts;

  private NodeManager(
      ActorContext<ShardProtocol.Order> context,
      NodeFacts facts,
      NodeHardware hardware,
      ShardOpener opener,
      @Nullable NodeJobs jobs,
      Runnable leave) {
    super(context);
    context.setLoggerName(NodeManager.class);
    this.facts = facts;
    this.hardware = hardware;
    this.opener = opener;
    this.jobs = jobs;
    this.leave = leave;
  }

  /**
   * Creates the manager of this node.
   *
   * @param facts description of the node
   * @param hardware what the node simulates with; changes if a GPU fails
   * @param opener builds shards
   * @param jobs runs jobs; null: the node gets none
   * @param leave starts to leave the cluster; must not block
   */
  public static Behavior<ShardProtocol.Order> create(
      NodeFacts facts, NodeHardware hardware, ShardOpener opener, @Nullable NodeJobs jobs, Runnable leave) {
    return Behaviors.setup(context -> new NodeManager(context, facts, hardware, opener, jobs, leave));
  }

  @Override
  public Receive<ShardProtocol.Order> createReceive() {
    return newReceiveBuilder().onAnyMessage(this::onOrder).onSignal(Terminated.class, _ -> onHostEnded()).build();
  }

  private Behavior<ShardProtocol.Order> onOrder(ShardProtocol.Order order) {
    switch (order) {
      case ShardProtocol.OpenShards open -> replaceWork(
          "epoch " + open.order().epoch() + " begins",
          () -> spawnHost(ShardHost.create(open.order(), opener, hardware, open.epoch()), ShardHost.End::new));
      case ShardProtocol.StartJob start -> replaceWork(
          "a job begins", () -> spawnHost(JobHost.create(start, Objects.requireNonNull(jobs), facts.name()), JobHost.End::new));
      case ShardProtocol.Describe(ActorRef<ShardProtocol.Described> replyTo) ->
          replyTo.tell(new ShardProtocol.Described(facts.with(hardware.capacity()), getContext().getSelf()));
      case ShardProtocol.Probe(String root, String nonce, ActorRef<ShardProtocol.Probed> replyTo) ->
          onFileDispatcher(
              () -> replyTo.tell(new ShardProtocol.Probed(facts.name(), nonce, SharedDirectoryProbe.read(Path.of(root), nonce))));
      case ShardProtocol.TestWriting(String directory, ActorRef<ShardProtocol.WritingTested> replyTo) ->
          onFileDispatcher(
              () -> replyTo.tell(
                  new ShardProtocol.WritingTested(facts.name(), directory, SharedDirectoryProbe.writingProblem(Path.of(directory)))));
      case ShardProtocol.AwaitIdle(ActorRef<ShardProtocol.Idle> replyTo) -> {
        idleWaiters.add(replyTo);
        tellIfIdle();
      }
      case ShardProtocol.Leave(String reason) -> leave(reason);
    }
    return this;
  }

  private void leave(String reason) {
    getContext().getLog().info("node {} leaves: {}", facts.name(), reason);
    leave.run();
  }

  private void replaceWork(String reason, Runnable start) {
    if (ending == null) {
      start.run();
    } else {
      waiting = start;
      ending.accept(reason);
    }
  }

  private Behavior<ShardProtocol.Order> onHostEnded() {
    ending = null;
    hardware.failure().ifPresent(this::leave);
    if (waiting != null) {
      waiting.run();
      waiting = null;
    }
    tellIfIdle();
    return this;
  }

  private void tellIfIdle() {
    if (ending == null) {
      idleWaiters.forEach(waiter -> waiter.tell(ShardProtocol.Idle.IDLE));
      idleWaiters.clear();
    }
  }

  /** {@code end}: creates the message that ends the host. */
  private <T> void spawnHost(Behavior<T> behavior, Function<String, T> end) {
    ActorRef<T> host = getContext().spawn(behavior, "host-" + ++hosts);
    getContext().watch(host);
    ending = reason -> host.tell(end.apply(reason));
  }

  /** Accesses files on the dispatcher for blocking I/O, because a network file system may be slow. */
  private void onFileDispatcher(Runnable access) {
    getContext().getSystem().dispatchers().lookup(DispatcherSelector.fromConfig(FILE_DISPATCHER)).execute(access);
  }
}
