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
import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.cluster.protocol.ShardProtocol;
import io.entrain.cluster.run.store.SharedDirectoryProbe;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Manages one node: describes it and holds the shards of one epoch at a time. The shards of a new epoch are opened only after those of the
 * old one are closed, because both together would not fit into memory.
 */
public final class NodeManager extends AbstractBehavior<ShardProtocol.Order> {
  /** Key under which the managers of all nodes are registered. */
  public static final ServiceKey<ShardProtocol.Order> KEY = ServiceKey.create(ShardProtocol.Order.class, "entrain-node");

  /** Name of the dispatcher for blocking I/O. */
  public static final String FILE_DISPATCHER = "entrain.file-dispatcher";

  private final NodeFacts facts;
  private final NodeHardware hardware;
  private final ShardOpener opener;
  private final Runnable leave;
  private final List<ActorRef<ShardProtocol.Idle>> idleWaiters = new ArrayList<>();
  private @Nullable ActorRef<ShardHost.Command> host;
  private ShardProtocol.@Nullable OpenShards waiting;
  private int hosts;

  private NodeManager(
      ActorContext<ShardProtocol.Order> context, NodeFacts facts, NodeHardware hardware, ShardOpener opener, Runnable leave) {
    super(context);
    context.setLoggerName(NodeManager.class);
    this.facts = facts;
    this.hardware = hardware;
    this.opener = opener;
    this.leave = leave;
  }

  /**
   * Creates the manager of this node.
   *
   * @param facts description of the node
   * @param hardware what the node simulates with; changes if a GPU fails
   * @param opener builds shards
   * @param leave starts to leave the cluster; must not block
   */
  public static Behavior<ShardProtocol.Order> create(NodeFacts facts, NodeHardware hardware, ShardOpener opener, Runnable leave) {
    return Behaviors.setup(context -> new NodeManager(context, facts, hardware, opener, leave));
  }

  @Override
  public Receive<ShardProtocol.Order> createReceive() {
    return newReceiveBuilder().onAnyMessage(this::onOrder).onSignal(Terminated.class, _ -> onHostEnded()).build();
  }

  private Behavior<ShardProtocol.Order> onOrder(ShardProtocol.Order order) {
    switch (order) {
      case ShardProtocol.OpenShards open -> onOpen(open);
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

  private void onOpen(ShardProtocol.OpenShards open) {
    if (host == null) {
      spawnHost(open);
    } else {
      waiting = open;
      host.tell(new ShardHost.End("epoch " + open.order().epoch() + " begins"));
    }
  }

  private Behavior<ShardProtocol.Order> onHostEnded() {
    host = null;
    hardware.failure().ifPresent(this::leave);
    if (waiting != null) {
      spawnHost(waiting);
      waiting = null;
    }
    tellIfIdle();
    return this;
  }

  private void tellIfIdle() {
    if (host == null) {
      idleWaiters.forEach(waiter -> waiter.tell(ShardProtocol.Idle.IDLE));
      idleWaiters.clear();
    }
  }

  private void spawnHost(ShardProtocol.OpenShards open) {
    host = getContext().spawn(ShardHost.create(open.order(), opener, open.epoch()), "host-" + ++hosts);
    getContext().watch(host);
  }

  /** Accesses files on the dispatcher for blocking I/O, because a network file system may be slow. */
  private void onFileDispatcher(Runnable access) {
    getContext().getSystem().dispatchers().lookup(DispatcherSelector.fromConfig(FILE_DISPATCHER)).execute(access);
  }
}
