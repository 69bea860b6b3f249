package io.entrain.cluster.host;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.PostStop;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.receptionist.ServiceKey;
import io.entrain.cluster.delivery.ReliableDelivery;
import io.entrain.cluster.job.JobHost;
import io.entrain.cluster.job.NodeJobs;
import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.cluster.protocol.ShardProtocol;
import io.entrain.cluster.protocol.WireMessage;
import io.entrain.cluster.run.store.SharedDirectoryProbe;
import io.entrain.cluster.shard.NodeHardware;
import io.entrain.cluster.shard.ShardOpener;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Manages one node: describes it, and holds the shards of one epoch or runs one job at a time. A job that waits for shards stays beside
 * them. New work begins only after the old has ended, because both together would not fit into memory.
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

  /** The hosts of the current work. */
  private final Map<ActorRef<?>, Host> hosts = new HashMap<>();
  /** Starts the work that waits for the end of the current one. */
  private @Nullable Work waiting;
  private int spawned;

  /**
   * The host of shards or of a job.
   *
   * @param job the data directory of its job; null: it holds shards
   * @param end ends it, for a reason
   */
  private record Host(@Nullable Path job, Consumer<String> end) {}

  /** {@code replaces}: the hosts that must have ended before it starts. */
  private record Work(Predicate<Host> replaces, Runnable start) {}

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
    return newReceiveBuilder().onAnyMessage(this::onOrder).onSignal(Terminated.class, ended -> onHostEnded(ended.getRef()))
        .onSignal(PostStop.class, _ -> endIdleProcess()).build();
  }

  private Behavior<ShardProtocol.Order> onOrder(ShardProtocol.Order order) {
    switch (order) {
      case ShardProtocol.OpenShards open -> replaceWork(
          "epoch " + open.order().epoch() + " begins",
          new Work(
              host -> host.job == null || !Path.of(open.order().directory()).startsWith(host.job),
              () -> openShards(open)));
      case ShardProtocol.StartJob start -> replaceWork(
          "a job begins",
          new Work(
              _ -> true,
              () -> spawnHost(
                  JobHost.create(start, Objects.requireNonNull(jobs), facts.name()), Path.of(start.directory()), JobHost.End::new)));
      case ShardProtocol.Describe(ActorRef<ShardProtocol.Described> replyTo) ->
          send(replyTo, new ShardProtocol.Described(facts.with(hardware.capacity()), getContext().getSelf()));
      case ShardProtocol.Probe(String root, String nonce, ActorRef<ShardProtocol.Probed> replyTo) ->
          onFileDispatcher(
              () -> send(
                  replyTo,
                  new ShardProtocol.Probed(facts.with(hardware.capacity()), nonce, SharedDirectoryProbe.read(Path.of(root), nonce))));
      case ShardProtocol.AwaitIdle(ActorRef<ShardProtocol.Idle> replyTo) -> {
        idleWaiters.add(replyTo);
        hosts.values().stream().filter(host -> host.job != null).forEach(host -> host.end.accept("the node leaves"));
        tellIfIdle();
      }
      case ShardProtocol.Leave(String reason) -> leave(reason);
    }
    return this;
  }

  /** The shards may need the memory of a process that only waits for another job. */
  private void openShards(ShardProtocol.OpenShards open) {
    endIdleProcess();
    spawnHost(ShardHost.create(open.order(), opener, hardware, open.epoch()), null, ShardHost.End::new);
  }

  private Behavior<ShardProtocol.Order> endIdleProcess() {
    if (jobs != null) {
      jobs.endIdleProcess();
    }
    return this;
  }

  private void leave(String reason) {
    getContext().getLog().info("node {} leaves: {}", facts.name(), reason);
    leave.run();
  }

  private void replaceWork(String reason, Work work) {
    waiting = work;
    hosts.values().stream().filter(work.replaces).forEach(host -> host.end.accept(reason));
    startIfFree();
  }

  private void startIfFree() {
    Work work = waiting;
    if (work != null && hosts.values().stream().noneMatch(work.replaces)) {
      waiting = null;
      work.start.run();
    }
  }

  private Behavior<ShardProtocol.Order> onHostEnded(ActorRef<?> host) {
    hosts.remove(host);
    hardware.failure().ifPresent(this::leave);
    startIfFree();
    tellIfIdle();
    return this;
  }

  private void tellIfIdle() {
    if (hosts.isEmpty()) {
      idleWaiters.forEach(waiter -> waiter.tell(ShardProtocol.Idle.IDLE));
      idleWaiters.clear();
    }
  }

  /** {@code end}: creates the message that ends the host. */
  private <T> void spawnHost(Behavior<T> behavior, @Nullable Path job, Function<String, T> end) {
    ActorRef<T> host = getContext().spawn(behavior, "host-" + ++spawned);
    getContext().watch(host);
    hosts.put(host, new Host(job, reason -> host.tell(end.apply(reason))));
  }

  /** Accesses files on the dispatcher for blocking I/O, because a network file system may be slow. */
  private void onFileDispatcher(Runnable access) {
    getContext().getSystem().dispatchers().lookup(DispatcherSelector.fromConfig(FILE_DISPATCHER)).execute(access);
  }

  private <T extends WireMessage> void send(ActorRef<T> recipient, T message) {
    ReliableDelivery.send(getContext().getSystem(), recipient, message);
  }
}
