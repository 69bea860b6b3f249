package io.entrain.cluster.placement;

import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.Signal;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.receptionist.Receptionist;
import akka.cluster.ClusterEvent;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Subscribe;
import io.entrain.cluster.delivery.ReliableDelivery;
import io.entrain.cluster.host.NodeManager;
import io.entrain.cluster.protocol.ControlProtocol;
import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.MissingNode;
import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.cluster.protocol.NodeShare;
import io.entrain.cluster.protocol.ShardProtocol;
import io.entrain.cluster.run.Cause;
import io.entrain.cluster.run.store.SharedDirectoryProbe;
import io.entrain.files.DataFileException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Knows the nodes of the cluster, and gives them to the runs. All decisions are made by {@link NodeAllocation}. The directory writes the
 * files by which nodes check that they see the same directories, so it must run on the dispatcher for blocking I/O.
 */
public final class NodeDirectory extends AbstractOnMessageBehavior<NodeDirectory.Command> {
  private static final Duration TICK = Duration.ofSeconds(1);

  private final Cluster cluster;
  private final ActorRef<ShardProtocol.Described> descriptions;
  private final ActorRef<ShardProtocol.Probed> readings;
  private final NodeAllocation allocation;
  private final MissingNodes missing;
  private final ActorRef<Schedule> scheduler;
  /** Who receives the answers for a run, by its id. */
  private final Map<String, ActorRef<NodeProtocol.Answer>> requesters = new HashMap<>();
  /** The directories that have the file of a check, by the run that it belongs to, or by the address of this node for the root. */
  private final Map<String, Path> checked = new HashMap<>();
  private boolean hasNews;
  private List<String> reportedProblems = List.of();

  private NodeDirectory(
      ActorContext<Command> context, PlacementSettings settings, Path root, MissingNodes missing, ActorRef<Schedule> scheduler) {
    super(context);
    context.setLoggerName(NodeDirectory.class);
    this.missing = missing;
    this.scheduler = scheduler;
    cluster = Cluster.get(context.getSystem());
    String self = NodeFacts.text(cluster.selfMember().address());
    allocation = new NodeAllocation(self, settings, root.toString());
    try {
      beginCheck(self, root);
    } catch (DataFileException e) {
      context.getLog().warn("it cannot be checked whether all nodes see the same root", e);
    }
    descriptions = context.messageAdapter(ShardProtocol.Described.class, node -> new Described(new Member(node.facts(), node.manager())));
    readings = context.messageAdapter(ShardProtocol.Probed.class, Checked::new);
    ActorRef<Receptionist.Listing> listings =
        context.messageAdapter(Receptionist.Listing.class, listing -> new Registered(listing.getServiceInstances(NodeManager.KEY)));
    context.getSystem().receptionist().tell(Receptionist.subscribe(NodeManager.KEY, listings));
    ActorRef<ClusterEvent.MemberEvent> changes = context.messageAdapter(ClusterEvent.MemberEvent.class, NodeDirectory::news);
    cluster.subscriptions().tell(Subscribe.create(changes, ClusterEvent.MemberEvent.class));
  }

  /** Messages to the directory. */
  public sealed interface Command {}

  /** Messages that may change which run has which node. */
  public sealed interface News extends Command
      permits NodeProtocol.FromRun, Wanted, RunEnded, Drain, Registered, Described, Checked, MemberChanged {}

  /** Requests a list of all known nodes. {@code shares}: what the nodes of each run hold, by the ids of runs. */
  public record ListNodes(Map<String, List<NodeShare>> shares, ActorRef<ControlProtocol.Reply> replyTo) implements Command {}

  /** The runs that want nodes from now on, in the order of the queue. */
  public record Wanted(List<Demand> queue) implements News {}

  /** The supervisor of a run has stopped, whether or not it has released its nodes. */
  public record RunEnded(String run) implements News {}

  /** Makes a node leave the cluster as soon as no run uses it. */
  public record Drain(String node, ActorRef<ControlProtocol.Reply> replyTo) implements News {}

  /** The managers of all nodes that can be reached. */
  record Registered(Set<ActorRef<ShardProtocol.Order>> managers) implements News {}

  record Described(Member node) implements News {}

  record Checked(ShardProtocol.Probed answer) implements News {}

  /** The node at an address is up, or has been removed from the cluster. */
  record MemberChanged(String address, boolean up) implements News {}

  private enum Tick implements Command {
    PERIODIC,
    /** Follows all news that were in the mailbox, so that they need only one new plan. */
    AFTER_NEWS
  }

  /** Why a node ends that cannot lead the runs any more. */
  private enum LeadLost implements CoordinatedShutdown.Reason {
    LEAD_LOST
  }

  /** Creates the directory. {@code root}: directory that contains all runs; {@code scheduler}: gets the schedule whenever it changes. */
  public static Behavior<Command> create(PlacementSettings settings, Path root, MissingNodes missing, ActorRef<Schedule> scheduler) {
    return Behaviors.withTimers(timers -> {
      timers.startTimerWithFixedDelay(Tick.PERIODIC, TICK);
      return Behaviors.setup(context -> new NodeDirectory(context, settings, root, missing, scheduler));
    });
  }

  /** The state of the cluster that Akka exposes may lag behind these events. */
  private static Command news(ClusterEvent.MemberEvent event) {
    String address = NodeFacts.text(event.member().address());
    return switch (event) {
      case ClusterEvent.MemberUp _, ClusterEvent.MemberWeaklyUp _ -> new MemberChanged(address, true);
      case ClusterEvent.MemberRemoved _ -> new MemberChanged(address, false);
      default -> Tick.PERIODIC;
    };
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case ListNodes(Map<String, List<NodeShare>> shares, ActorRef<ControlProtocol.Reply> replyTo) ->
          reply(replyTo, new ControlProtocol.Nodes(new NodeViews(cluster, allocation, shares).all(), missing(), problems()));
      case Drain drain when !allocation.nodes().isKnown(drain.node()) ->
          reply(drain.replyTo(), new ControlProtocol.Refused(ControlProtocol.Reason.NOT_FOUND, unknown(drain.node())));
      // A small network completes hundreds of loops in a second.
      case NodeProtocol.FromRun loop when loop.request() instanceof NodeProtocol.Waited -> allocation.learn(loop);
      case News news -> {
        if (prepare(news)) {
          allocation.learn(news);
        }
        if (!hasNews) {
          hasNews = true;
          getContext().getSelf().tell(Tick.AFTER_NEWS);
        }
      }
      case Tick tick -> {
        if (tick == Tick.AFTER_NEWS) {
          hasNews = false;
        }
        allocation.reconcile(Duration.ofNanos(System.nanoTime())).forEach(this::perform);
        reportProblems();
      }
    }
    return this;
  }

  @Override
  public Behavior<Command> onSignal(Signal signal) {
    List.copyOf(checked.keySet()).forEach(this::endCheck);
    return this;
  }

  /** Does what a message needs besides decisions. Returns false if it is a request that has been refused. */
  private boolean prepare(News news) {
    switch (news) {
      case NodeProtocol.FromRun message -> {
        return accept(message);
      }
      case RunEnded(String run) -> {
        requesters.remove(run);
        endCheck(run);
      }
      case Checked(ShardProtocol.Probed answer) when !answer.reading().found() -> restoreCheck(answer.nonce());
      case Drain drain -> reply(drain.replyTo(), new ControlProtocol.Draining(drain.node()));
      default -> {}
    }
    return true;
  }

  private boolean accept(NodeProtocol.FromRun message) {
    requesters.put(message.run(), message.replyTo());
    try {
      switch (message.request()) {
        case NodeProtocol.Reserve _, NodeProtocol.Use _ -> beginCheck(message.run(), Path.of(message.directory()));
        case NodeProtocol.Release _ -> endCheck(message.run());
        default -> {}
      }
      return true;
    } catch (DataFileException e) {
      message.replyTo().tell(new NodeProtocol.Unusable(Failure.of(e)));
      return false;
    }
  }

  private void beginCheck(String owner, Path directory) {
    if (!checked.containsKey(owner)) {
      SharedDirectoryProbe.write(directory, NodeCheck.nonceOf(owner));
      checked.put(owner, directory);
    }
  }

  /** An earlier leading node that ends late removes the file of a run, which has the same name for all leading nodes. */
  private void restoreCheck(String nonce) {
    try {
      checked.forEach((owner, directory) -> {
        if (NodeCheck.nonceOf(owner).equals(nonce) && Files.isDirectory(directory)) {
          SharedDirectoryProbe.write(directory, nonce);
        }
      });
    } catch (DataFileException e) {
      getContext().getLog().warn("the probe file could not be written again", e);
    }
  }

  private void endCheck(String owner) {
    try {
      Optional.ofNullable(checked.remove(owner)).ifPresent(directory -> SharedDirectoryProbe.remove(directory, NodeCheck.nonceOf(owner)));
    } catch (DataFileException e) {
      getContext().getLog().warn("the probe file could not be deleted", e);
    }
  }

  /** Nodes that the leading node has refused when they tried to join. */
  private List<String> refusals() {
    RefusedNodes refusals = RefusedNodes.by(getContext().getSystem().settings().config().getString(RefusedNodes.MEMBER));
    return refusals.messages(System.nanoTime(), allocation.nodes().addresses());
  }

  private List<MissingNode> missing() {
    return missing.list(Instant.now()).stream().filter(node -> !allocation.nodes().isKnown(node.name())).toList();
  }

  private List<String> problems() {
    return Stream.concat(allocation.problems().stream(), refusals().stream()).toList();
  }

  /** Logs the nodes that were left out since the last time, and tells the runs about those that were refused. */
  private void reportProblems() {
    allocation.problems().stream().filter(message -> !reportedProblems.contains(message)).forEach(getContext().getLog()::warn);
    refusals().stream().filter(message -> !reportedProblems.contains(message))
        .forEach(message -> requesters.values().forEach(requester -> requester.tell(new NodeProtocol.Noticed(message, Cause.USER))));
    reportedProblems = problems();
  }

  private void perform(Effect effect) {
    switch (effect) {
      case Effect.Describe(ActorRef<ShardProtocol.Order> manager) -> send(manager, new ShardProtocol.Describe(descriptions));
      case Effect.Ask(Member node, NodeCheck check) ->
          send(node.manager(), new ShardProtocol.Probe(check.directory(), check.nonce(), readings));
      case Effect.Dismiss(Member node) -> send(node.manager(), new ShardProtocol.Leave("drained"));
      case Effect.Answer(String run, NodeProtocol.Answer answer) ->
          requesters.getOrDefault(run, getContext().getSystem().ignoreRef()).tell(answer);
      case Effect.Report(Schedule schedule) -> scheduler.tell(schedule);
      case Effect.HandOver(String reason) -> {
        getContext().getLog().error("{}; this node ends and must be restarted", reason);
        CoordinatedShutdown.get(getContext().getSystem()).runAll(LeadLost.LEAD_LOST);
      }
    }
  }

  private String unknown(String node) {
    return "there is no node " + node + "; there are "
        + allocation.nodes().known().stream().map(Member::name).collect(Collectors.joining(", "));
  }

  private void reply(ActorRef<ControlProtocol.Reply> recipient, ControlProtocol.Reply reply) {
    ReliableDelivery.reply(getContext().getSystem(), recipient, reply);
  }

  private void send(ActorRef<ShardProtocol.Order> manager, ShardProtocol.Order order) {
    ReliableDelivery.send(getContext().getSystem(), manager, order);
  }
}
