package io.entrain.cluster.placement;

import akka.actor.testkit.typed.javadsl.TestInbox;
import io.entrain.cluster.protocol.Capacity;
import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.cluster.protocol.NodeMemory;
import io.entrain.cluster.protocol.NodeProcess;
import io.entrain.cluster.protocol.ShardProtocol;
import io.entrain.cluster.run.store.SharedDirectoryProbe.Reading;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** A real {@link NodeAllocation} with simulated nodes and a simulated clock. The node n0 leads. */
public final class SimulatedDirectory {
  static final String ROOT = "/root";
  static final Reading FOUND = new Reading("probe", true, "", "");
  static final long HEAP = 1150L << 20;
  /** A run takes all free nodes, and grows after a second. */
  static final PlacementSettings SETTINGS = new PlacementSettings(1, Duration.ofSeconds(1), Duration.ofMinutes(1), 0, true);

  final NodeAllocation allocation;
  /** What a node answers about a directory; null: nothing. */
  BiFunction<String, String, Reading> readings = (_, _) -> FOUND;

  private final Map<String, Member> members = new TreeMap<>();
  private final Queue<Runnable> messages = new ArrayDeque<>();
  private final List<Effect> effects = new ArrayList<>();
  private BiConsumer<String, Runnable> network = (_, message) -> messages.add(message);
  private BiConsumer<String, NodeProtocol.Answer> runs = (_, _) -> {};
  private Consumer<Schedule> scheduler = _ -> {};
  private boolean hasNews;
  private Duration now = Duration.ZERO;

  public SimulatedDirectory() {
    this(SETTINGS);
  }

  SimulatedDirectory(PlacementSettings settings) {
    allocation = new NodeAllocation("n0:1", settings, ROOT);
  }

  /** {@code delivery}: gets each message to the directory with the name of its sender, and lets it arrive later. */
  public void connect(
      BiConsumer<String, Runnable> delivery, BiConsumer<String, NodeProtocol.Answer> answers, Consumer<Schedule> schedules) {
    network = delivery;
    runs = answers;
    scheduler = schedules;
  }

  /** A node that has just been started. */
  public static Member member(String name, String... roles) {
    NodeProcess process = new NodeProcess(1, HEAP, List.of(), "", 1, Instant.EPOCH);
    NodeFacts.Membership membership = new NodeFacts.Membership(
        name + ":1", "", new NodeFacts.LinkAddress("", 0),
        List.of(roles.length > 0 ? roles : new String[] {NodeFacts.CONTROLLER, NodeFacts.WORKER}), process,
        new NodeMemory(HEAP / 2, HEAP / 2, 2 * HEAP));
    return new Member(
        new NodeFacts(name, Capacity.ofThreads(1), 1, membership),
        TestInbox.<ShardProtocol.Order>create(name + UUID.randomUUID()).getRef());
  }

  public void join(String name, String... roles) {
    members.put(name, member(name, roles));
    on(new NodeDirectory.MemberChanged(name + ":1", true));
    register();
  }

  public void lose(String name) {
    members.remove(name);
    register();
    on(new NodeDirectory.MemberChanged(name + ":1", false));
  }

  private void register() {
    on(new NodeDirectory.Registered(members.values().stream().map(Member::manager).collect(Collectors.toSet())));
  }

  public void want(Demand... queue) {
    on(new NodeDirectory.Wanted(List.of(queue)));
  }

  void reserve(String run) {
    request(run, new NodeProtocol.Reserve(null));
  }

  public void request(String run, NodeProtocol.Request request) {
    on(new NodeProtocol.FromRun(run, ROOT + "/" + run, request, null));
  }

  void pass(Duration time) {
    now = now.plus(time);
    reconcile();
  }

  public void on(NodeDirectory.News news) {
    allocation.learn(news);
    if (!hasNews) {
      hasNews = true;
      network.accept("directory", this::reconcile);
    }
    deliver();
  }

  private void reconcile() {
    hasNews = false;
    for (Effect effect : allocation.reconcile(now)) {
      switch (effect) {
        case Effect.Describe(var manager) -> members.values().stream().filter(node -> node.manager().equals(manager))
            .forEach(node -> answer(node, new NodeDirectory.Described(node)));
        case Effect.Ask(Member node, NodeCheck check) -> Optional.ofNullable(readings.apply(node.name(), check.directory()))
            .ifPresent(reading -> answer(node, new NodeDirectory.Checked(new ShardProtocol.Probed(node.facts(), check.nonce(), reading))));
        case Effect.Report(Schedule schedule) -> scheduler.accept(schedule);
        case Effect.Answer(String run, NodeProtocol.Answer answer) -> {
          effects.add(effect);
          runs.accept(run, answer);
        }
        case Effect.Dismiss _, Effect.HandOver _ -> effects.add(effect);
      }
    }
    deliver();
  }

  private void deliver() {
    while (!messages.isEmpty()) {
      messages.remove().run();
    }
  }

  private void answer(Member node, NodeDirectory.News answer) {
    network.accept(node.name(), () -> {
      if (members.containsValue(node)) {
        on(answer);
      }
    });
  }

  /** The effects of one kind since the last call. */
  <T extends Effect> List<T> take(Class<T> kind) {
    List<T> taken = effects.stream().filter(kind::isInstance).map(kind::cast).toList();
    effects.removeIf(kind::isInstance);
    return taken;
  }

  /** The answers to a run since the last call. */
  List<NodeProtocol.Answer> answers(String run) {
    List<Effect.Answer> all = take(Effect.Answer.class);
    all.stream().filter(answer -> !answer.run().equals(run)).forEach(effects::add);
    return all.stream().filter(answer -> answer.run().equals(run)).map(Effect.Answer::answer).toList();
  }

  /** The nodes that the last of these answers gives to a run. */
  List<String> granted(String run) {
    List<Member> nodes = List.of();
    for (NodeProtocol.Answer answer : answers(run)) {
      nodes = switch (answer) {
        case NodeProtocol.Reserved reserved -> reserved.members();
        case NodeProtocol.Offer offer -> offer.nodes();
        default -> nodes;
      };
    }
    return nodes.stream().map(Member::name).toList();
  }
}
