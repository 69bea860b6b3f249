package io.entrain.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cluster.memory.Footprint;
import io.entrain.cluster.run.store.SharedDirectoryProbe.Reading;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Lets simulated runs share the nodes of a {@link NodeAllocation}, while runs are submitted, paused and interrupted, nodes come and go, and
 * the leading node changes. Answers, timers and the steps of runs happen in a random order. The managers are the names of their nodes.
 */
class SharedNodesTest {
  private static final int NODES = 5;

  private final Set<String> joined = new TreeSet<>();
  private final Set<String> draining = new HashSet<>();
  private final List<Run> queue = new ArrayList<>();
  /** Messages and timers that are under way. */
  private final List<Runnable> pending = new ArrayList<>();
  private final Set<MembershipProbe> files = new HashSet<>();
  private Random random;
  private NodeAllocation<String> allocation;
  private boolean faulty;
  private int numbers;
  private int completed;

  private static final class Run {
    final Demand demand;
    final Set<String> held = new HashSet<>();
    int loops;
    boolean supervised;
    boolean paused;
    boolean told;

    Run(Demand demand, int loops) {
      this.demand = demand;
      this.loops = loops;
    }

    String id() {
      return demand.run();
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void shouldCompleteAllRunsAndNeverGiveANodeToTwo(long seed) {
    begin(seed);
    for (int round = 0; round < 25; round++) {
      faulty = true;
      for (int i = 0; i < 400; i++) {
        disturb();
        step();
      }
      faulty = false;
      queue.forEach(run -> run.paused = false);
      demand();
      for (int i = 0; i < 100_000 && !(queue.isEmpty() && pending.isEmpty()); i++) {
        IntStream.range(0, NODES).mapToObj(node -> "n" + node).filter(node -> !joined.contains(node)).forEach(this::join);
        step();
      }
      assertThat(queue).as("runs that starve").isEmpty();
      assertThat(files).as("files of probes").isEmpty();
    }
    assertThat(completed).isGreaterThan(100);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void shouldCompleteAWideRunAheadOfNarrowOnesThatNeverEnd(long seed) {
    begin(seed);
    submit(1, 20);
    Run wide = submit(NODES, 5);
    for (int i = 0; i < 2 * NODES; i++) {
      submit(random.nextInt(2), Integer.MAX_VALUE);
    }
    for (int i = 0; i < 100_000 && queue.contains(wide); i++) {
      step();
    }
    assertThat(wide.loops).isZero();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void shouldShrinkALongRunForAShortOneAndLetItGrowAgain(long seed) {
    begin(seed);
    Run endless = submit(0, Integer.MAX_VALUE);
    steps(2000);
    assertThat(endless.held).hasSize(NODES);
    Run brief = submit(0, 5);
    steps(2000);
    assertThat(brief.loops).isZero();
    assertThat(endless.held).hasSize(NODES);
  }

  private void begin(long seed) {
    random = new Random(seed);
    IntStream.range(0, NODES).forEach(node -> joined.add("n" + node));
    changeLeader();
  }

  private void steps(int count) {
    IntStream.range(0, count).forEach(_ -> step());
  }

  /** Delivers a message, or lets a run complete a loop. */
  private void step() {
    if (!pending.isEmpty() && random.nextInt(4) > 0) {
      pending.remove(random.nextInt(4) == 0 ? random.nextInt(pending.size()) : 0).run();
    } else if (random.nextInt(50) == 0) {
      perform(allocation.testWriting());
    } else if (!queue.isEmpty()) {
      Run run = queue.get(random.nextInt(queue.size()));
      if (!run.held.isEmpty()) {
        completeLoop(run);
      }
    }
  }

  private void completeLoop(Run run) {
    if (!joined.containsAll(run.held)) {
      restart(run);
    } else if (--run.loops == 0) {
      completed++;
      queue.remove(run);
      release(run);
      demand();
      perform(allocation.end(run.id()));
    } else if (run.told || run.paused) {
      restart(run);
    }
  }

  private void disturb() {
    String node = "n" + random.nextInt(NODES);
    Run run = queue.isEmpty() ? null : queue.get(random.nextInt(queue.size()));
    int kind = random.nextInt(300);
    if (kind < 5 || run == null) {
      submit(random.nextBoolean() ? 0 : random.nextInt(1, NODES + 1), random.nextInt(1, 10));
    } else if (kind < 7) {
      queue.remove(run);
      queue.addFirst(run);
      demand();
    } else if (kind < 9 && run.supervised) {
      run.paused = !run.paused;
      demand();
      if (run.held.isEmpty()) {
        restart(run);
      }
    } else if (kind < 11 && run.supervised) {
      restart(run);
    } else if (kind < 13) {
      leave(node);
    } else if (kind < 14 && joined.contains(node) && allocation.nodes().get(node) != null) {
      draining.add(node);
      perform(allocation.drain(node));
    } else if (kind < 22 && !joined.contains(node)) {
      join(node);
    } else if (kind == 22) {
      changeLeader();
    }
  }

  /** The new leading node knows only the queue, and learns of the nodes one by one. */
  private void changeLeader() {
    allocation = new NodeAllocation<>("leader:1", new PlacementSettings(1, Duration.ZERO, Duration.ZERO, 0, Duration.ZERO), "/root");
    pending.clear();
    files.clear();
    draining.clear();
    queue.forEach(run -> run.held.clear());
    joined.forEach(node -> perform(allocation.up(node + ":1")));
    perform(allocation.register(joined));
    demand();
    queue.stream().filter(run -> run.supervised).forEach(this::restart);
  }

  private void join(String node) {
    joined.add(node);
    perform(allocation.up(node + ":1"));
    perform(allocation.register(joined));
  }

  private void leave(String node) {
    joined.remove(node);
    draining.remove(node);
    perform(allocation.removed(node + ":1"));
    perform(allocation.register(joined));
  }

  private Run submit(int nodes, int loops) {
    Run run = new Run(new Demand("run" + ++numbers, nodes, Footprint.UNKNOWN), loops);
    queue.add(run);
    demand();
    return run;
  }

  private void demand() {
    List<Run> resumed = queue.stream().filter(run -> !run.paused && run.supervised && isIdle(run)).toList();
    perform(allocation.demand(queue.stream().filter(run -> !run.paused).map(run -> run.demand).toList()));
    resumed.forEach(this::restart);
  }

  private boolean isIdle(Run run) {
    return allocation.leases().find(run.id()).filter(lease -> lease.phase == Lease.Phase.IDLE).isPresent();
  }

  private void release(Run run) {
    run.held.clear();
    run.told = false;
    perform(allocation.release(run.id()));
  }

  /** Ends the epoch of a run, and begins the next one unless it is paused. */
  private void restart(Run run) {
    release(run);
    MembershipProbe probe = new MembershipProbe("/root/" + run.id(), "probe" + ++numbers, Duration.ZERO);
    files.add(probe);
    perform(allocation.request(run.id(), probe));
    if (run.paused) {
      release(run);
    }
  }

  private Optional<Run> find(String id) {
    return queue.stream().filter(run -> run.id().equals(id)).findFirst();
  }

  /** Lets a node answer later, if it is still there. */
  private void answer(String node, Supplier<List<Effect<String>>> answer) {
    pending.add(() -> perform(joined.contains(node) ? answer.get() : List.of()));
  }

  private void describe(String node) {
    answer(node, () -> allocation.described(NodeAllocationTest.facts(node), node, Duration.ZERO));
  }

  private String problem() {
    return faulty && random.nextInt(20) == 0 ? "cannot write" : "";
  }

  private void perform(List<Effect<String>> effects) {
    effects.forEach(this::perform);
  }

  private void perform(Effect<String> effect) {
    switch (effect) {
      case Effect.Describe(List<String> nodes) -> nodes.forEach(this::describe);
      case Effect.Ask(String run, MembershipProbe probe, List<String> nodes) -> {
        assertThat(files).contains(probe);
        assertThat(nodes).noneMatch(draining::contains);
        for (String node : nodes) {
          describe(node);
          answer(node, () -> allocation.read(node, probe.nonce(), new Reading("probe", true, "", problem()), Duration.ZERO));
        }
        startTimer(run, "probe", () -> allocation.timeout(run, Duration.ZERO));
      }
      case Effect.EndProbe(String _, MembershipProbe probe) -> assertThat(files.remove(probe)).isTrue();
      case Effect.Grant(String run, List<NodeTable.Node<String>> nodes) ->
          grant(find(run).orElseThrow(), nodes.stream().map(NodeTable.Node::manager).toList());
      case Effect.GrantOne<String> _ -> throw new AssertionError("no run has tasks");
      case Effect.Answer(String run, NodeProtocol.Changed _) -> find(run).orElseThrow().told = true;
      case Effect.Answer(String run, NodeProtocol.Unusable _) -> pending.add(() -> find(run).ifPresent(this::restart));
      case Effect.Answer<String> _,Effect.HandOver<String> _ -> {}
      case Effect.RebalanceLater(String run) -> startTimer(run, "rebalance", () -> allocation.rebalance(run));
      case Effect.TestWriting(String run, String directory, List<String> nodes) -> {
        nodes.forEach(node -> answer(node, () -> allocation.writingTested(node, directory, problem())));
        startTimer(run, "writing", () -> allocation.writingTimeout(run));
      }
      case Effect.Dismiss(List<String> nodes) -> {
        assertThat(nodes).isSubsetOf(draining).noneMatch(this::isHeld);
        nodes.forEach(node -> pending.add(() -> leave(node)));
      }
      case Effect.Report(Schedule schedule) -> schedule.placed().forEach(run -> pending.add(() -> find(run).ifPresent(this::supervise)));
    }
  }

  /** A timer replaces the earlier one of its run with the same name. */
  private record Timer(String key, Runnable action) implements Runnable {
    @Override
    public void run() {
      action.run();
    }
  }

  private void startTimer(String run, String name, Supplier<List<Effect<String>>> expiry) {
    pending.removeIf(other -> other instanceof Timer timer && timer.key().equals(run + name));
    pending.add(new Timer(run + name, () -> perform(expiry.get())));
  }

  private void supervise(Run run) {
    if (!run.supervised) {
      run.supervised = true;
      restart(run);
    }
  }

  private boolean isHeld(String node) {
    return queue.stream().anyMatch(run -> run.held.contains(node));
  }

  private void grant(Run run, List<String> nodes) {
    assertThat(nodes).isNotEmpty().isSubsetOf(joined).noneMatch(draining::contains).noneMatch(this::isHeld);
    assertThat(run.demand.nodes()).isIn(0, nodes.size());
    assertThat(run.paused).isFalse();
    run.held.addAll(nodes);
  }
}
