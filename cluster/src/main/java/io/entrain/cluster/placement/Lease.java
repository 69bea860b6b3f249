package io.entrain.cluster.placement;

import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.run.Cause;
import io.entrain.cluster.run.FailureKind;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of one run that has a supervisor. {@link #follow} compares them with the plan, and takes the steps towards it that are
 * possible. Shards get all their nodes at once, and give them back at a checkpoint. The processes of a job get and return them one at a
 * time. Not thread-safe.
 */
final class Lease {
  final String run;
  /** The nodes that it uses, or may begin to use. No node is in two leases. */
  final Set<String> held = new TreeSet<>();
  final NodeCheck check;
  final SlowNodes slowNodes = new SlowNodes();
  /** Why the files of the run could not be written, while it waits for the check of the root. */
  @Nullable
  Failure unwritten;

  private final NodeTable nodes;
  private final PlacementSettings settings;
  private final Consumer<Effect> effects;
  private Phase phase = Phase.IDLE;
  /** What a job has last asked for; null: what its demand says. It outlasts a release, so that a job that ends asks for nothing new. */
  private Demand.@Nullable Work work;
  /** The last request for processes, and the last answer to it. */
  private NodeProtocol.@Nullable Use use;
  private NodeProtocol.@Nullable Offer offer;
  private int offers;
  /** The nodes that the plan has beside those of its shards, and since when. */
  private Set<String> gains = Set.of();
  private Duration gainsSince = Duration.ZERO;
  /** Why nodes cannot use the directory of the run, by their names. */
  private final Map<String, String> obstacles = new TreeMap<>();
  private final Set<String> notices = new HashSet<>();
  private String waitingFor = "";

  private enum Phase {
    IDLE,
    /** Shards wait for their nodes. */
    RESERVING,
    RESERVED,
    /** The shards were told to release their nodes at a checkpoint. */
    RELEASING,
    /** The processes of a job get offers. */
    OFFERING
  }

  Lease(String run, NodeCheck check, NodeTable nodes, PlacementSettings settings, Consumer<Effect> effects) {
    this.run = run;
    this.check = check;
    this.nodes = nodes;
    this.settings = settings;
    this.effects = effects;
  }

  void reserve(Demand.@Nullable Work wanted) {
    release();
    work = wanted;
    phase = Phase.RESERVING;
  }

  /** A job may still begin to use the nodes of an earlier offer, until it has seen the last one. */
  void use(NodeProtocol.Use request) {
    phase = Phase.OFFERING;
    work = request.work();
    use = request;
    if (offer == null || offer.number() == request.seenOffer()) {
      held.clear();
      Optional.ofNullable(offer).ifPresent(last -> last.nodes().forEach(node -> held.add(node.name())));
    }
    held.addAll(request.used());
  }

  void release() {
    phase = Phase.IDLE;
    held.clear();
    check.renew();
    use = null;
    offer = null;
    gains = Set.of();
    waitingFor = "";
  }

  boolean isIdle() {
    return phase == Phase.IDLE;
  }

  /** Whether the run has asked for nodes, and has none. */
  boolean isWaiting() {
    return phase != Phase.IDLE && held.isEmpty();
  }

  Demand.Work work(Demand demand) {
    return work == null ? demand.work() : work;
  }

  /** The nodes on which its shards or processes are working. */
  Set<String> used() {
    return use == null ? Set.copyOf(held) : use.used();
  }

  /** Whether nothing says that a node cannot use the directory of the run. */
  boolean trusts(Member node, Duration now) {
    return !check.isSilent(node.name(), now) && !obstacles.containsKey(node.name());
  }

  List<Member> usable(List<Member> available, Duration now) {
    return available.stream().filter(node -> trusts(node, now) && (use == null || !use.leftOut().containsKey(node.name()))).toList();
  }

  Map<String, String> obstacles() {
    return obstacles;
  }

  /**
   * Takes note of the nodes that cannot use the directory. If there are any, all others are asked first: a run that none of them can work
   * for must not take the nodes of other runs, one after the other.
   */
  void findObstacles(List<Member> available, Duration now) {
    Map<String, String> found = new TreeMap<>();
    available.forEach(node -> check.obstacle(node.name(), now).ifPresent(obstacle -> found.put(node.name(), obstacle)));
    obstacles.keySet().retainAll(found.keySet());
    if (!found.equals(obstacles)) {
      ask(available, now);
      if (available.stream().allMatch(node -> check.reading(node.name()).isPresent() || check.isSilent(node.name(), now))) {
        obstacles.putAll(found);
      }
    }
  }

  private void ask(List<Member> asked, Duration now) {
    asked.stream().filter(node -> check.isDue(node.name(), now)).forEach(node -> effects.accept(check.ask(node, now)));
  }

  /** Takes the next steps towards a plan. {@code taken}: the nodes that other runs hold. */
  void follow(NodePlan plan, List<Member> available, Set<String> taken, Duration now) {
    Set<String> planned = plan.nodesOf(run);
    ask(available.stream().filter(node -> planned.contains(node.name()) || !trusts(node, now)).toList(), now);
    if (isWaiting() && !canBegin(available, now)) {
      return;
    }
    Map<String, String> leftOut = nodes.leftOut();
    leftOut.putAll(obstacles);
    List<Member> ready = available.stream()
        .filter(node -> planned.contains(node.name()) && !taken.contains(node.name()) && check.isConfirmed(node.name())).toList();
    List<String> unseeing = planned.stream().filter(node -> check.reading(node).filter(read -> !read.found()).isPresent()).toList();
    if (isWaiting() && !unseeing.isEmpty()) {
      waitFor("these nodes do not see the data directory yet: " + unseeing);
    }
    leftOut.forEach((node, reason) -> notice(NodeTable.messages(Map.of(node, reason)).getFirst(), causeOfLeavingOut(node)));
    switch (phase) {
      case RESERVING -> grant(ready, planned);
      case RESERVED -> change(plan, ready, leftOut, now);
      case OFFERING -> offer(Objects.requireNonNull(use), plan, ready, leftOut);
      case IDLE, RELEASING -> {}
    }
  }

  /** Whether enough nodes can work for the run. If each one has a reason why it cannot, the run is refused. */
  private boolean canBegin(List<Member> available, Duration now) {
    Map<String, String> reasons = new TreeMap<>(use == null ? Map.of() : use.leftOut());
    reasons.putAll(obstacles);
    String leftOut = String.join("; ", NodeTable.messages(reasons));
    if (!available.isEmpty() && available.stream().map(Member::name).allMatch(reasons::containsKey)) {
      boolean readOnly = obstacles.size() == available.size()
          && obstacles.keySet().stream().allMatch(node -> check.reading(node).orElseThrow().found());
      refuse(new Failure(readOnly ? FailureKind.STORAGE_REFUSED : FailureKind.BAD_INPUT, leftOut, null));
      return false;
    }
    long trusted = available.stream().filter(node -> trusts(node, now)).count();
    if (trusted < settings.minNodes()) {
      waitFor(
          "waiting for nodes: %d available, at least %d needed".formatted(trusted, settings.minNodes())
              + (leftOut.isEmpty() ? "" : "; " + leftOut));
    }
    return trusted >= settings.minNodes();
  }

  private void grant(List<Member> ready, Set<String> planned) {
    if (!ready.isEmpty() && ready.size() == planned.size()) {
      phase = Phase.RESERVED;
      held.addAll(planned);
      slowNodes.clear();
      answer(
          new NodeProtocol.Reserved(
              ready.stream().map(node -> work == null ? node : new Member(work.on(node.facts()), node.manager())).toList()));
    }
  }

  /** Shards give up nodes at once, but grow only after a while, so that nodes that arrive together cause only one interruption. */
  private void change(NodePlan plan, List<Member> ready, Map<String, String> leftOut, Duration now) {
    Set<String> more = new TreeSet<>(plan.nodesOf(run));
    more.removeAll(held);
    if (!gains.containsAll(more)) {
      gainsSince = now;
    }
    gains = more;
    List<String> lost = lost(held, plan);
    if (!lost.isEmpty()) {
      phase = Phase.RELEASING;
      answer(whyLost(lost, plan, leftOut));
    } else if (!more.isEmpty() && now.minus(gainsSince).compareTo(settings.rebalanceAfter()) >= 0
        && ready.stream().map(Member::name).toList().containsAll(more)) {
      phase = Phase.RELEASING;
      answer(new NodeProtocol.Changed("it can use " + String.join(", ", more) + " now", Cause.PROGRESS));
    }
  }

  /** A job with a fixed number of nodes begins only when it has all of them, as its shards will need them. */
  private void offer(NodeProtocol.Use request, NodePlan plan, List<Member> ready, Map<String, String> leftOut) {
    int planned = plan.nodesOf(run).size();
    List<Member> offered = request.work().tasks() || ready.size() == planned ? ready : List.of();
    Map<String, NodeProtocol.Changed> reclaimed = new TreeMap<>();
    lost(request.used(), plan).forEach(node -> reclaimed.put(node, whyLost(List.of(node), plan, leftOut)));
    if (!new NodeProtocol.Offer(offers, request.stage(), offered, planned, reclaimed).equals(offer)) {
      offer = new NodeProtocol.Offer(++offers, request.stage(), offered, planned, reclaimed);
      offered.forEach(node -> held.add(node.name()));
      answer(offer);
    }
  }

  private List<String> lost(Set<String> used, NodePlan plan) {
    return used.stream().filter(node -> nodes.isPresent(node) && !plan.nodesOf(run).contains(node)).sorted().toList();
  }

  private NodeProtocol.Changed whyLost(List<String> lost, NodePlan plan, Map<String, String> leftOut) {
    for (String node : lost) {
      if (nodes.isDraining(node)) {
        return new NodeProtocol.Changed(node + " is being drained", Cause.PREEMPTED);
      }
      if (leftOut.containsKey(node)) {
        return new NodeProtocol.Changed(NodeTable.messages(Map.of(node, leftOut.get(node))).getFirst(), causeOfLeavingOut(node));
      }
    }
    List<String> takers = lost.stream().flatMap(node -> plan.ownerOf(node).stream()).distinct().toList();
    String forWhom = takers.isEmpty() ? "" : " for " + NodePlan.named(takers);
    return new NodeProtocol.Changed("it gives up " + String.join(", ", lost) + forWhom, Cause.PROGRESS);
  }

  private Cause causeOfLeavingOut(String node) {
    return nodes.leftOut().containsKey(node) && !nodes.hasObstacle(node) ? Cause.PROGRESS : Cause.DISK;
  }

  void refuse(Failure failure) {
    release();
    answer(new NodeProtocol.Unusable(failure));
  }

  private void waitFor(String reason) {
    if (!reason.equals(waitingFor)) {
      waitingFor = reason;
      answer(new NodeProtocol.Waiting(reason));
    }
  }

  private void notice(String message, Cause cause) {
    if (notices.add(message)) {
      answer(new NodeProtocol.Noticed(message, cause));
    }
  }

  void answer(NodeProtocol.Answer answer) {
    effects.accept(new Effect.Answer(run, answer));
  }
}
