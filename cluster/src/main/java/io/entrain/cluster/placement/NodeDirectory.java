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
import io.entrain.cluster.placement.NodeAllocation.Effect;
import io.entrain.cluster.protocol.ControlProtocol;
import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.cluster.protocol.NodeShare;
import io.entrain.cluster.protocol.ShardProtocol;
import io.entrain.cluster.run.Cause;
import io.entrain.cluster.run.store.SharedDirectoryProbe;
import io.entrain.cluster.shard.NodeManager;
import io.entrain.files.DataFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Knows the nodes of the cluster and which of them can hold shards: those that are up, answer, see the data directory, and are not being
 * drained. {@link NodeAllocation} decides which of them a run gets. The directory writes the file by which nodes check that they see the
 * same data directory, so it must run on the dispatcher for blocking I/O.
 */
public final class NodeDirectory extends AbstractOnMessageBehavior<NodeDirectory.Command> {
  /** Time limit for nodes to answer. Nodes that do not answer in time are left out. */
  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(3);

  private final TimerScheduler<Command> timers;
  /** Time between two tests whether all nodes can write. */
  private static final Duration WRITING_TEST_INTERVAL = Duration.ofSeconds(10);

  private final PlacementSettings settings;
  private final Path root;
  private final Cluster cluster;
  private final ActorRef<ShardProtocol.Described> descriptions;
  private final ActorRef<ShardProtocol.Probed> readings;
  private final ActorRef<ShardProtocol.WritingTested> writingTests;
  private final NodeAllocation<ActorRef<ShardProtocol.Order>> allocation;
  /** Receives the answers for the active run. */
  private ActorRef<NodeProtocol.Answer> requester;
  /** Directory of the active run, or the root. */
  private Path used;
  private Set<String> refused = Set.of();

  private NodeDirectory(ActorContext<Command> context, TimerScheduler<Command> timers, PlacementSettings settings, Path root) {
    super(context);
    context.setLoggerName(NodeDirectory.class);
    this.timers = timers;
    this.settings = settings;
    this.root = root;
    used = root;
    cluster = Cluster.get(context.getSystem());
    allocation = new NodeAllocation<>(NodeFacts.text(cluster.selfMember().address()), settings);
    requester = context.getSystem().ignoreRef();
    descriptions = context.messageAdapter(ShardProtocol.Described.class, Answered::new);
    readings = context.messageAdapter(ShardProtocol.Probed.class, Read::new);
    writingTests = context.messageAdapter(ShardProtocol.WritingTested.class, WritingTested::new);
    timers.startTimerWithFixedDelay(Timer.TEST_WRITING, WRITING_TEST_INTERVAL);
    ActorRef<Receptionist.Listing> listings = context.messageAdapter(Receptionist.Listing.class, Listed::new);
    context.getSystem().receptionist().tell(Receptionist.subscribe(NodeManager.KEY, listings));
    ActorRef<ClusterEvent.MemberEvent> changes = context.messageAdapter(ClusterEvent.MemberEvent.class, MemberChanged::new);
    cluster.subscriptions().tell(Subscribe.create(changes, ClusterEvent.MemberEvent.class));
  }

  /** Messages to the directory. */
  public sealed interface Command {}

  /** A request of the active run. */
  public record FromRun(NodeProtocol.Request request) implements Command {}

  /** Requests a list of all known nodes. {@code shares}: what each of them holds. */
  public record ListNodes(List<NodeShare> shares, ActorRef<ControlProtocol.Reply> replyTo) implements Command {}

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

  private enum Timer implements Command {
    PROBE_TIMEOUT, REBALANCE, TEST_WRITING, WRITING_TIMEOUT
  }

  /** Creates the directory. It serves one run at a time. {@code root}: directory that contains all runs. */
  public static Behavior<Command> create(PlacementSettings settings, Path root) {
    return Behaviors.setup(context -> Behaviors.withTimers(timers -> new NodeDirectory(context, timers, settings, root)));
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    Duration now = Duration.ofNanos(System.nanoTime());
    switch (command) {
      case FromRun(NodeProtocol.Reserve(String directory, ActorRef<NodeProtocol.Answer> replyTo)) -> {
        requester = replyTo;
        onReserve(directory, now);
      }
      case FromRun(NodeProtocol.Release _) -> {
        used = root;
        perform(allocation.release());
      }
      case FromRun(NodeProtocol.TestWriting(Failure failure, ActorRef<NodeProtocol.Answer> replyTo)) -> {
        requester = replyTo;
        perform(allocation.testWriting(failure));
      }
      case FromRun(NodeProtocol.Waited(LoopWaits waits)) -> perform(allocation.waited(waits));
      case ListNodes(List<NodeShare> shares, ActorRef<ControlProtocol.Reply> replyTo) ->
          replyTo.tell(new ControlProtocol.Nodes(NodeViews.of(cluster, allocation, shares), problems()));
      case Drain(String node, ActorRef<ControlProtocol.Reply> replyTo) when allocation.nodes().get(node) == null ->
          replyTo.tell(new ControlProtocol.Refused(ControlProtocol.Reason.NOT_FOUND, unknown(node)));
      case Drain(String node, ActorRef<ControlProtocol.Reply> replyTo) -> {
        replyTo.tell(new ControlProtocol.Draining(node));
        perform(allocation.drain(node));
      }
      case Listed(Receptionist.Listing listing) -> perform(allocation.register(listing.getServiceInstances(NodeManager.KEY)));
      // the cluster state that Akka exposes may lag behind these events
      case MemberChanged(ClusterEvent.MemberRemoved removed) -> allocation.removed(NodeFacts.text(removed.member().address()));
      case MemberChanged(ClusterEvent.MemberUp up) -> perform(allocation.up(NodeFacts.text(up.member().address())));
      case MemberChanged(ClusterEvent.MemberWeaklyUp up) -> perform(allocation.up(NodeFacts.text(up.member().address())));
      case MemberChanged _ -> {}
      case Answered(ShardProtocol.Described described) -> perform(allocation.described(described.facts(), described.manager(), now));
      case Read(ShardProtocol.Probed probed) -> perform(allocation.read(probed.node(), probed.reading(), now));
      case WritingTested(ShardProtocol.WritingTested(String node, String problem)) -> perform(allocation.writingTested(node, problem));
      case Timer.TEST_WRITING -> {
        reportRefused();
        perform(allocation.testWriting(null));
      }
      case Timer.WRITING_TIMEOUT -> perform(allocation.writingTimeout());
      case Timer.PROBE_TIMEOUT -> perform(allocation.timeout(now));
      case Timer.REBALANCE -> perform(allocation.rebalance());
    }
    return this;
  }

  /** Nodes that the leading node has refused when they tried to join. */
  private List<String> refusals() {
    RefusedNodes refusals = RefusedNodes.by(getContext().getSystem().settings().config().getString(RefusedNodes.MEMBER));
    return refusals.messages(System.nanoTime(), allocation.nodes().addresses());
  }

  private List<String> problems() {
    return Stream.of(allocation.nodes().problems(), refusals()).flatMap(List::stream).toList();
  }

  /** Tells the active run about nodes that were refused since the last time. */
  private void reportRefused() {
    List<String> now = refusals();
    now.stream().filter(message -> !refused.contains(message)).forEach(
        message -> requester.tell(new NodeProtocol.Noticed(message, Cause.USER)));
    refused = Set.copyOf(now);
  }

  private void onReserve(String directory, Duration now) {
    used = Path.of(directory);
    String nonce = UUID.randomUUID().toString().replace("-", "");
    try {
      SharedDirectoryProbe.write(Path.of(directory), nonce);
      perform(allocation.request(new MembershipProbe(directory, nonce, now)));
    } catch (DataFileException e) {
      perform(allocation.release());
      requester.tell(new NodeProtocol.Unusable(Failure.of(e)));
    }
  }

  private void perform(List<Effect<ActorRef<ShardProtocol.Order>>> effects) {
    effects.forEach(this::perform);
  }

  private void perform(Effect<ActorRef<ShardProtocol.Order>> effect) {
    switch (effect) {
      case Effect.Describe(var managers) -> managers.forEach(manager -> manager.tell(new ShardProtocol.Describe(descriptions)));
      case Effect.Ask(MembershipProbe probe, var managers) -> {
        for (var manager : managers) {
          manager.tell(new ShardProtocol.Describe(descriptions));
          manager.tell(new ShardProtocol.Probe(probe.directory(), probe.nonce(), readings));
        }
        timers.startSingleTimer(Timer.PROBE_TIMEOUT, ANSWER_TIMEOUT);
      }
      case Effect.EndProbe(MembershipProbe probe) -> {
        timers.cancel(Timer.PROBE_TIMEOUT);
        try {
          SharedDirectoryProbe.remove(Path.of(probe.directory()), probe.nonce());
        } catch (DataFileException e) {
          getContext().getLog().warn("the probe file could not be deleted", e);
        }
      }
      case Effect.Grant(var granted) ->
          requester.tell(new NodeProtocol.Reserved(granted.stream().map(node -> new Member(node.facts(), node.manager())).toList()));
      case Effect.Answer(NodeProtocol.Answer answer) -> {
        if (answer instanceof NodeProtocol.Noticed(String message, var _)) {
          getContext().getLog().warn(message);
        }
        requester.tell(answer);
      }
      case Effect.TestWriting(var managers) -> {
        managers.forEach(manager -> manager.tell(new ShardProtocol.TestWriting(used.toString(), writingTests)));
        timers.startSingleTimer(Timer.WRITING_TIMEOUT, ANSWER_TIMEOUT);
      }
      case Effect.HandOver(String reason) -> {
        getContext().getLog().error("{}; this node ends and must be restarted", reason);
        CoordinatedShutdown.get(getContext().getSystem()).runAll(LeadLost.LEAD_LOST);
      }
      case Effect.RebalanceLater() -> timers.startSingleTimer(Timer.REBALANCE, settings.rebalanceAfter());
      case Effect.Dismiss(var managers) -> managers.forEach(manager -> manager.tell(new ShardProtocol.Leave("drained")));
    }
  }

  private String unknown(String node) {
    return "there is no node " + node + "; there are "
        + allocation.nodes().known().stream().map(known -> known.facts().name()).sorted().collect(Collectors.joining(", "));
  }
}
