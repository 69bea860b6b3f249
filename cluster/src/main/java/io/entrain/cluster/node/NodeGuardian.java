package io.entrain.cluster.node;

import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.PostStop;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.receptionist.Receptionist;
import akka.cluster.ClusterEvent.CurrentClusterState;
import akka.cluster.ClusterEvent.MemberEvent;
import akka.cluster.ClusterEvent.MemberExited;
import akka.cluster.ClusterEvent.MemberJoined;
import akka.cluster.ClusterEvent.MemberRemoved;
import akka.cluster.ClusterEvent.MemberUp;
import akka.cluster.ClusterEvent.ReachabilityEvent;
import akka.cluster.ClusterEvent.UnreachableMember;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.ClusterSingleton;
import akka.cluster.typed.ClusterSingletonSettings;
import akka.cluster.typed.GetCurrentState;
import akka.cluster.typed.Join;
import akka.cluster.typed.SelfUp;
import akka.cluster.typed.SingletonActor;
import akka.cluster.typed.Subscribe;
import io.entrain.cluster.delivery.ReliableDelivery;
import io.entrain.cluster.host.NodeManager;
import io.entrain.cluster.placement.MissingNodes;
import io.entrain.cluster.protocol.ControlProtocol;
import io.entrain.cluster.protocol.MemberName;
import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.cluster.protocol.ShardProtocol;
import io.entrain.cluster.protocol.WireMessage;
import io.entrain.cluster.queue.SchedulerSingleton;
import io.entrain.config.ConfigException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The top-level actor of a node. Starts the API server, the manager of this node's shards, and a proxy for the scheduler of the cluster.
 * The manager is started and registered when the API server is running and the node has joined under a name that no other member has.
 */
final class NodeGuardian extends AbstractBehavior<NodeGuardian.Command> {
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

  /** A cluster accepts no node while it decides about an unreachable one. A node waits for so many such decisions. */
  private static final int MAX_AWAITED_DECISIONS = 10;

  private final NodeComponents components;
  private final ActorRef<ControlProtocol.Request> scheduler;
  private final ActorRef<CurrentClusterState> states;
  private final MissingNodes missing = new MissingNodes();
  private @Nullable ActorRef<ShardProtocol.Order> manager;
  private @Nullable NodeFacts facts;
  private Duration joiningFor = Duration.ZERO;
  private boolean nameAccepted;
  private boolean serverFinished;
  private boolean leaveRequested;

  private NodeGuardian(ActorContext<Command> context, NodeComponents components) {
    super(context);
    this.components = components;
    context.watch(ReliableDelivery.start(context.getSystem()));
    states = context.messageAdapter(CurrentClusterState.class, MembersReceived::new);
    Cluster cluster = Cluster.get(context.getSystem());
    cluster.subscriptions().tell(Subscribe.create(context.messageAdapter(SelfUp.class, _ -> CheckMembers.CHECK_MEMBERS), SelfUp.class));
    cluster.subscriptions().tell(Subscribe.create(context.messageAdapter(MemberEvent.class, MemberChanged::new), MemberEvent.class));
    cluster.subscriptions()
        .tell(Subscribe.create(context.messageAdapter(ReachabilityEvent.class, ReachabilityChanged::new), ReachabilityEvent.class));
    if (components.settings().membership().join().isEmpty()) {
      cluster.manager().tell(Join.create(cluster.selfMember().address()));
    } else {
      context.spawn(
          ClusterFounder.create(components.settings()), "founder", DispatcherSelector.fromConfig(NodeManager.FILE_DISPATCHER));
    }
    ActorRef<WireMessage> singleton =
        ClusterSingleton.get(context.getSystem())
            .init(
                SingletonActor.of(SchedulerSingleton.create(components.scheduling(cluster.selfMember(), missing)), "scheduler")
                    .withStopMessage(ControlProtocol.HandOver.HAND_OVER)
                    .withSettings(ClusterSingletonSettings.create(context.getSystem()).withRole(NodeFacts.CONTROLLER)));
    scheduler = context.spawn(SchedulerProxy.create(singleton), "scheduler-proxy");
    context.pipeToSelf(
        components.server().apply(context.getSystem(), scheduler),
        (address, thrown) -> thrown == null ? new ServerOpened(address) : new ServerFailed(thrown));
  }

  private Member self() {
    return Cluster.get(getContext().getSystem()).selfMember();
  }

  sealed interface Command {}

  /** Asks the cluster to move the shards of this node to other nodes; replies when it holds none. */
  record Drain(ActorRef<ShardProtocol.Idle> replyTo) implements Command {}

  /** Leaves the cluster, or ends the node if it has not joined. */
  enum Leave implements Command {
    LEAVE
  }

  private record MemberChanged(MemberEvent event) implements Command {}

  private record ReachabilityChanged(ReachabilityEvent event) implements Command {}

  private enum CheckMembers implements Command {
    CHECK_MEMBERS
  }

  private record MembersReceived(CurrentClusterState state) implements Command {}

  private record ServerOpened(InetSocketAddress address) implements Command {}

  private record ServerFailed(Throwable thrown) implements Command {}

  static Behavior<Command> create(NodeComponents components) {
    return Behaviors.setup(context -> new NodeGuardian(context, components));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder().onAnyMessage(this::onCommand).onSignal(Terminated.class, _ -> Behaviors.stopped())
        .onSignal(PostStop.class, _ -> onPostStop())
        .build();
  }

  private Behavior<Command> onPostStop() {
    components.stopped().complete(null);
    return this;
  }

  private Behavior<Command> onCommand(Command command) {
    switch (command) {
      case MemberChanged(MemberEvent event) -> onMemberChanged(event);
      case ReachabilityChanged(UnreachableMember event) -> missing.unreachable(MemberName.of(event.member()), Instant.now());
      case ReachabilityChanged(ReachabilityEvent event) -> missing.returned(MemberName.of(event.member()));
      case CheckMembers _ -> Cluster.get(getContext().getSystem()).subscriptions().tell(GetCurrentState.apply(states));
      case MembersReceived(CurrentClusterState state) -> onMembers(state);
      case ServerOpened(InetSocketAddress address) -> {
        facts = components.facts(self(), address);
        announce();
        onServerFinished();
      }
      case ServerFailed(Throwable thrown) -> {
        components.started().completeExceptionally(thrown);
        onServerFinished();
      }
      case Drain(ActorRef<ShardProtocol.Idle> replyTo) -> onDrain(replyTo);
      case Leave _ -> {
        leaveRequested = true;
        leaveIfRequested();
      }
    }
    return this;
  }

  private void onMemberChanged(MemberEvent event) {
    String name = MemberName.of(event.member());
    switch (event) {
      // It is checked before it is up, so that it can be refused in time.
      case MemberJoined _ when event.member().equals(self()) -> getContext().getSelf().tell(CheckMembers.CHECK_MEMBERS);
      case MemberUp _ -> missing.returned(name);
      case MemberRemoved removed when removed.previousStatus().equals(MemberStatus.down()) -> missing.lost(name, Instant.now());
      case MemberExited _, MemberRemoved _ -> missing.stopped(name, Instant.now());
      default -> {}
    }
  }

  /**
   * Checks whether the cluster may have this node, and whether an older member has the same name. If that member has seen this node join,
   * it is alive, and this node is refused. Otherwise it is dead or about to leave; this node may be its successor and waits until it is
   * removed.
   */
  private void onMembers(CurrentClusterState state) {
    if (nameAccepted) {
      return;
    }
    Member self = self();
    Optional<String> excess = FixedQuorum.excess(state, self.uniqueAddress(), components.settings().membership().quorum());
    if (excess.isPresent()) {
      components.started().completeExceptionally(new ConfigException(excess.get()));
      return;
    }
    Optional<Member> older = MemberName.older(state, self.uniqueAddress());
    if (older.isEmpty() && self.status().equals(MemberStatus.up())) { // the API server checks the same status
      nameAccepted = true;
      announce();
    } else if (older.isPresent() && older.get().status().equals(MemberStatus.up()) && state.getSeenBy().contains(older.get().address())) {
      String message =
          "the name %s is already used by the node at %s; this node is at %s; give each node a different --name"
              .formatted(MemberName.of(self), NodeFacts.text(older.get().address()), NodeFacts.text(self.address()));
      components.started().completeExceptionally(new ConfigException(message));
    } else {
      awaitAcceptance(self);
    }
  }

  /** If the node that has admitted this one dies before it has told the others, they ignore this one until it is started again. */
  private void awaitAcceptance(Member self) {
    joiningFor = self.status().equals(MemberStatus.joining()) ? joiningFor.plus(RETRY_INTERVAL) : Duration.ZERO;
    Duration decision = getContext().getSystem().settings().config().getDuration("akka.cluster.split-brain-resolver.stable-after");
    if (joiningFor.compareTo(decision.multipliedBy(MAX_AWAITED_DECISIONS)) < 0) {
      getContext().scheduleOnce(RETRY_INTERVAL, getContext().getSelf(), CheckMembers.CHECK_MEMBERS);
    } else {
      String message = "the cluster has not accepted it within %d s after a node had answered; that node may have died; start it again";
      components.started().completeExceptionally(new TimeoutException(message.formatted(joiningFor.toSeconds())));
    }
  }

  private void onServerFinished() {
    serverFinished = true;
    leaveIfRequested();
  }

  /** Returns a task that leaves the cluster. The manager calls it from another thread, so it must not use the state of this actor. */
  private static Runnable leaving(ActorSystem<?> system) {
    return () -> CoordinatedShutdown.get(system).runAll(CoordinatedShutdown.clusterLeavingReason());
  }

  /**
   * Leaves the cluster if requested, but only after the API server has started or failed: until then some actors cannot start without a
   * cluster.
   */
  private void leaveIfRequested() {
    if (leaveRequested && serverFinished) {
      leaving(getContext().getSystem()).run();
    }
  }

  private void announce() {
    if (!nameAccepted || facts == null) {
      return;
    }
    manager = getContext().spawn(
        NodeManager.create(facts, components.hardware(), components.opener(), components.jobs(), leaving(getContext().getSystem())),
        "manager");
    getContext().watch(manager);
    getContext().getSystem().receptionist().tell(Receptionist.register(NodeManager.KEY, manager));
    components.started().complete(facts);
  }

  private void onDrain(ActorRef<ShardProtocol.Idle> replyTo) {
    if (manager == null || facts == null) {
      replyTo.tell(ShardProtocol.Idle.IDLE);
      return;
    }
    scheduler.tell(new ControlProtocol.Drain(facts.name(), getContext().getSystem().ignoreRef()));
    manager.tell(new ShardProtocol.AwaitIdle(replyTo));
  }
}
