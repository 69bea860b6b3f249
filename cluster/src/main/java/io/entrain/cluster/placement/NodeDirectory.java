package io.entrain.cluster.placement;

import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.actor.typed.receptionist.Receptionist;
import akka.cluster.ClusterEvent;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Subscribe;
import io.entrain.cluster.delivery.ReliableDelivery;
import io.entrain.cluster.protocol.ControlProtocol;
import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.cluster.protocol.NodeShare;
import io.entrain.cluster.protocol.ShardProtocol;
import io.entrain.cluster.protocol.WireMessage;
import io.entrain.cluster.run.Cause;
import io.entrain.cluster.run.store.SharedDirectoryProbe;
import io.entrain.cluster.shard.NodeManager;
import io.entrain.files.DataFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Knows the nodes of the cluster and which of them can hold shards: those that are up, answer, see the data directory, and are not being
 * drained. {@link NodeAllocation} decides which of them each run gets. The directory writes the file by which nodes check that they see the
 * same data directory, so it must run on the dispatcher for blocking I/O.
 */
public final class NodeDirectory extends AbstractOnMessageBehavior<NodeDirectory.Command> {
  /** Time limit for nodes to answer. Nodes that do not answer in time are left out. */
  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(3);

  private final TimerScheduler<Command> timers;
  /** Time between two tests whether all nodes can write. */
  private static final Duration WRITING_TEST_INTERVAL = Duration.ofSeconds(10);

  private final PlacementSettings settings;
  private final Cluster cluster;
  private final ActorRef<ShardProtocol.Described> descriptions;
  private final ActorRef<ShardProtocol.Probed> readings;
  private final ActorRef<ShardProtocol.WritingTested> writingTests;
  private final NodeAllocation<ActorRef<ShardProtocol.Order>> allocation;
  private final ActorRef<Schedule> scheduler;
  /** Who receives the answers for a run, by its id. */
  private final Map<String, ActorRef<NodeProtocol.Answer>> requesters = new HashMap<>();
  private Set<String> refused = Set.of();

  private NodeDirectory(
      ActorContext<Command> context, TimerScheduler<Command> timers, PlacementSettings settings, Path root, ActorRef<Schedule> scheduler) {
    super(context);
    context.setLoggerName(NodeDirectory.class);
    this.timers = timers;
    this.settings = settings;
    this.scheduler = scheduler;
    cluster = Cluster.get(context.getSystem());
    allocation = new NodeAllocation<>(NodeFacts.text(cluster.selfMember().address()), settings, root.toString());
    descriptions = context.messageAdapter(ShardProtocol.Described.class, Answered::new);
    readings = context.messageAdapter(ShardProtocol.Probed.class, Read::new);
    writingTests = context.messageAdapter(ShardProtocol.WritingTested.class, WritingTested::new);
    timers.startTimerWithFixedDelay(new Timer(Due.TEST_WRITING, ""), WRITING_TEST_INTERVAL);
    ActorRef<Receptionist.Listing> listings = context.messageAdapter(Receptionist.Listing.class, Listed::new);
    context.getSystem().receptionist().tell(Receptionist.subscribe(NodeManager.KEY, listings));
    ActorRef<ClusterEvent.MemberEvent> changes = context.messageAdapter(ClusterEvent.MemberEvent.class, MemberChanged::new);
    cluster.subscriptions().tell(Subscribe.create(changes, ClusterEvent.MemberEvent.class));
  }

  /** Messages to the directory. */
  public sealed interface Command
      permits NodeProtocol.Request, Wanted, RunEnded, ListNodes, Drain, Listed, MemberChanged, Answered, Read, WritingTested, Timer {}

  /** The runs that want nodes from now on, in the order of the queue. */
  public record Wanted(List<Demand> queue) implements Command {}

  /** The supervisor of a run has stopped, whether or not it has released its nodes. */
  public record RunEnded(String run) implements Command {}

  /** Requests a list of all known nodes. {@code shares}: what the nodes of each run hold, by the ids of runs. */
  public record ListNodes(Map<String, List<NodeShare>> shares, ActorRef<ControlProtocol.Reply> replyTo) implements Command {}

  /** Makes a node leave the cluster as soon as it holds no shards. */
  public record Drain(String node, ActorRef<ControlProtocol.Reply> replyTo) implements Command {}

  private record Listed(Receptionist.Listing listing) implements Command {}

  private record MemberChanged(ClusterEvent.MemberEvent event) implements Command {}

  private record Answered(ShardProtocol.Described described) implements Command {}

  private record Read(ShardProtocol.Probed probed) implements Command {}

  private record WritingTested(ShardProtocol.WritingTested answer) implements Command {}

  /** Why a node ends that cannot lead the runs any more. */
  private enum LeadLost implements CoordinatedShutdown.Reason {
    LEAD_LOST
  }

  /** A time is over for a run; empty: for none. */
  private record Timer(Due due, String run) implements Command {}

  private enum Due {
    PROBE_TIMEOUT, REBALANCE, TEST_WRITING, WRITING_TIMEOUT
  }

  /** Creates the directory. {@code root}: directory that contains all runs; {@code scheduler}: gets the schedule whenever it changes. */
  public static Behavior<Command> create(PlacementSettings settings, Path root, ActorRef<Schedule> scheduler) {
    return Behaviors.setup(context -> Behaviors.withTimers(timers -> new NodeDirectory(context, timers, settings, root, scheduler)));
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    Duration now = Duration.ofNanos(System.nanoTime());
    switch (command) {
      case Wanted(List<Demand> queue) -> perform(allocation.demand(queue));
      case RunEnded(String run) -> {
        requesters.remove(run);
        perform(allocation.end(run));
      }
      case NodeProtocol.Reserve reserve -> onReserve(reserve, now);
      case NodeProtocol.Resize(String run, int nodes, List<String> returned) -> perform(allocation.resizeTasks(run, nodes, returned));
      case NodeProtocol.Release(String run) -> perform(allocation.release(run));
      case NodeProtocol.TestWriting(String run, Failure failure, ActorRef<NodeProtocol.Answer> replyTo) -> {
        requesters.put(run, replyTo);
        perform(allocation.testWriting(run, failure));
      }
      case NodeProtocol.Waited(String run, LoopWaits waits) -> perform(allocation.waited(run, waits));
      case ListNodes(Map<String, List<NodeShare>> shares, ActorRef<ControlProtocol.Reply> replyTo) ->
          reply(replyTo, new ControlProtocol.Nodes(NodeViews.of(cluster, allocation, shares), problems()));
      case Drain(String node, ActorRef<ControlProtocol.Reply> replyTo) when allocation.nodes().get(node) == null ->
          reply(replyTo, new ControlProtocol.Refused(ControlProtocol.Reason.NOT_FOUND, unknown(node)));
      case Drain(String node, ActorRef<ControlProtocol.Reply> replyTo) -> {
        reply(replyTo, new ControlProtocol.Draining(node));
        perform(allocation.drain(node));
      }
      case Listed(Receptionist.Listing listing) -> perform(allocation.register(listing.getServiceInstances(NodeManager.KEY)));
      // the cluster state that Akka exposes may lag behind these events
      case MemberChanged(ClusterEvent.MemberRemoved removed) -> perform(allocation.removed(NodeFacts.text(removed.member().address())));
      case MemberChanged(ClusterEvent.MemberUp up) -> perform(allocation.up(NodeFacts.text(up.member().address())));
      case MemberChanged(ClusterEvent.MemberWeaklyUp up) -> perform(allocation.up(NodeFacts.text(up.member().address())));
      case MemberChanged _ -> {}
      case Answered(ShardProtocol.Described described) -> perform(allocation.described(described.facts(), described.manager(), now));
      case Read(ShardProtocol.Probed probed) -> perform(allocation.read(probed.node(), probed.nonce(), probed.reading(), now));
      case WritingTested(ShardProtocol.WritingTested(String node, String directory, String problem)) ->
          perform(allocation.writingTested(node, directory, problem));
      case Timer(Due due, String run) -> onTimer(due, run, now);
    }
    return this;
  }

  private void onTimer(Due due, String run, Duration now) {
    switch (due) {
      case TEST_WRITING -> {
        reportRefused();
        perform(allocation.testWriting());
      }
      case WRITING_TIMEOUT -> perform(allocation.writingTimeout(run));
      case PROBE_TIMEOUT -> perform(allocation.timeout(run, now));
      case REBALANCE -> perform(allocation.rebalance(run));
    }
  }

  /** Nodes that the leading node has refused when they tried to join. */
  private List<String> refusals() {
    RefusedNodes refusals = RefusedNodes.by(getContext().getSystem().settings().config().getString(RefusedNodes.MEMBER));
    return refusals.messages(System.nanoTime(), allocation.nodes().addresses());
  }

  private List<String> problems() {
    return Stream.of(allocation.nodes().problems(allocation.leases().excluded()), refusals()).flatMap(List::stream).toList();
  }

  /** Tells the runs about nodes that were refused since the last time. */
  private void reportRefused() {
    List<String> now = refusals();
    now.stream().filter(message -> !refused.contains(message)).forEach(
        message -> requesters.values().forEach(requester -> requester.tell(new NodeProtocol.Noticed(message, Cause.USER))));
    refused = Set.copyOf(now);
  }

  private void onReserve(NodeProtocol.Reserve reserve, Duration now) {
    requesters.put(reserve.run(), reserve.replyTo());
    String nonce = UUID.randomUUID().toString().replace("-", "");
    try {
      SharedDirectoryProbe.write(Path.of(reserve.directory()), nonce);
      perform(allocation.request(reserve.run(), reserve.work(), new MembershipProbe(reserve.directory(), nonce, now)));
    } catch (DataFileException e) {
      perform(allocation.release(reserve.run()));
      reserve.replyTo().tell(new NodeProtocol.Unusable(Failure.of(e)));
    }
  }

  private void perform(List<Effect<ActorRef<ShardProtocol.Order>>> effects) {
    effects.forEach(this::perform);
  }

  private void perform(Effect<ActorRef<ShardProtocol.Order>> effect) {
    switch (effect) {
      case Effect.Describe(var managers) -> managers.forEach(manager -> send(manager, new ShardProtocol.Describe(descriptions)));
      case Effect.Ask(String run, MembershipProbe probe, var managers) -> {
        for (var manager : managers) {
          send(manager, new ShardProtocol.Describe(descriptions));
          send(manager, new ShardProtocol.Probe(probe.directory(), probe.nonce(), readings));
        }
        timers.startSingleTimer(new Timer(Due.PROBE_TIMEOUT, run), ANSWER_TIMEOUT);
      }
      case Effect.EndProbe(String run, MembershipProbe probe) -> {
        timers.cancel(new Timer(Due.PROBE_TIMEOUT, run));
        try {
          SharedDirectoryProbe.remove(Path.of(probe.directory()), probe.nonce());
        } catch (DataFileException e) {
          getContext().getLog().warn("the probe file could not be deleted", e);
        }
      }
      case Effect.Grant(String run, var granted) ->
          tell(run, new NodeProtocol.Reserved(granted.stream().map(node -> member(run, node)).toList()));
      case Effect.GrantOne(String run, var node) -> tell(run, new NodeProtocol.Granted(member(run, node)));
      case Effect.Answer(String run, NodeProtocol.Answer answer) -> {
        if (answer instanceof NodeProtocol.Noticed(String message, var _)) {
          getContext().getLog().warn(message);
        }
        tell(run, answer);
      }
      case Effect.TestWriting(String run, String directory, var managers) -> {
        managers.forEach(manager -> send(manager, new ShardProtocol.TestWriting(directory, writingTests)));
        timers.startSingleTimer(new Timer(Due.WRITING_TIMEOUT, run), ANSWER_TIMEOUT);
      }
      case Effect.HandOver(String reason) -> {
        getContext().getLog().error("{}; this node ends and must be restarted", reason);
        CoordinatedShutdown.get(getContext().getSystem()).runAll(LeadLost.LEAD_LOST);
      }
      case Effect.RebalanceLater(String run) -> timers.startSingleTimer(new Timer(Due.REBALANCE, run), settings.rebalanceAfter());
      case Effect.Dismiss(var managers) -> managers.forEach(manager -> send(manager, new ShardProtocol.Leave("drained")));
      case Effect.Report(Schedule schedule) -> scheduler.tell(schedule);
    }
  }

  private Member member(String run, NodeTable.Node<ActorRef<ShardProtocol.Order>> node) {
    return allocation.leases().member(run, node, allocation.nodes().available().values());
  }

  private void tell(String run, NodeProtocol.Answer answer) {
    requesters.getOrDefault(run, getContext().getSystem().ignoreRef()).tell(answer);
  }

  private String unknown(String node) {
    return "there is no node " + node + "; there are "
        + allocation.nodes().known().stream().map(known -> known.facts().name()).sorted().collect(Collectors.joining(", "));
  }

  private void reply(ActorRef<ControlProtocol.Reply> recipient, ControlProtocol.Reply reply) {
    ReliableDelivery.reply(getContext().getSystem(), recipient, reply);
  }

  private <T extends WireMessage> void send(ActorRef<T> recipient, T message) {
    ReliableDelivery.send(getContext().getSystem(), recipient, message);
  }
}
