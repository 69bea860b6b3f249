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
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Lets simulated runs share the nodes of a {@link NodeAllocation}, while runs are submitted, paused and interrupted, nodes come and go, and
 * the leading node changes. Answers, timers and the steps of runs happen in a random order.
 */
class SharedNodesTest {
  private static final int NODES = 5;

  private final Set<String> joined = new TreeSet<>();
  private final Set<String> draining = new HashSet<>();
  private final List<Run> queue = new ArrayList<>();
  /** Messages and timers that are under way. */
  private final List<Runnable> pending = new ArrayList<>();
  private Random random;
  private SimulatedDirectory directory;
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
    boolean asking;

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
    for (Effect.Dismiss dismissal : directory.take(Effect.Dismiss.class)) {
      String node = dismissal.node().name();
      assertThat(isHeld(node)).isFalse();
      assertThat(draining).contains(node);
      leave(node);
    }
    if (!pending.isEmpty() && random.nextInt(4) > 0) {
      pending.remove(random.nextInt(4) == 0 ? random.nextInt(pending.size()) : 0).run();
    } else if (random.nextInt(10) == 0) {
      directory.pass(Duration.ofSeconds(1));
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
      directory.on(new NodeDirectory.RunEnded(run.id()));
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
    } else if (kind < 14 && joined.contains(node) && directory.allocation.nodes().isKnown(node)) {
      draining.add(node);
      directory.on(new NodeDirectory.Drain(node, null));
    } else if (kind < 22 && !joined.contains(node)) {
      join(node);
    } else if (kind == 22) {
      changeLeader();
    }
  }

  /** The new leading node knows only the queue, and learns of the nodes one by one. */
  private void changeLeader() {
    directory = new SimulatedDirectory();
    directory.readings = (_, _) -> new Reading("probe", true, "", faulty && random.nextInt(20) == 0 ? "cannot write" : "");
    directory.connect(
        (_, message) -> pending.add(message), this::onAnswer,
        schedule -> schedule.placed().forEach(run -> pending.add(() -> find(run).ifPresent(this::supervise))));
    pending.clear();
    draining.clear();
    queue.forEach(run -> run.held.clear());
    joined.forEach(directory::join);
    demand();
    queue.stream().filter(run -> run.supervised).forEach(this::restart);
  }

  private void join(String node) {
    joined.add(node);
    directory.join(node);
  }

  private void leave(String node) {
    joined.remove(node);
    draining.remove(node);
    directory.lose(node);
  }

  private Run submit(int nodes, int loops) {
    Run run = new Run(new Demand("run" + ++numbers, nodes, Demand.Work.ofShards(Footprint.UNKNOWN, ""), false), loops);
    queue.add(run);
    demand();
    return run;
  }

  private void demand() {
    List<Run> resumed = queue.stream().filter(run -> !run.paused && run.supervised && !run.asking).toList();
    directory.want(queue.stream().filter(run -> !run.paused).map(run -> run.demand).toArray(Demand[]::new));
    resumed.forEach(this::restart);
  }

  private void release(Run run) {
    run.held.clear();
    run.told = false;
    run.asking = false;
    directory.request(run.id(), new NodeProtocol.Release());
  }

  /** Ends the epoch of a run, and begins the next one unless it is paused. */
  private void restart(Run run) {
    release(run);
    run.asking = true;
    directory.reserve(run.id());
    if (run.paused) {
      release(run);
    }
  }

  private Optional<Run> find(String id) {
    return queue.stream().filter(run -> run.id().equals(id)).findFirst();
  }

  private void onAnswer(String run, NodeProtocol.Answer answer) {
    switch (answer) {
      case NodeProtocol.Reserved(List<Member> nodes) -> grant(find(run).orElseThrow(), nodes.stream().map(Member::name).toList());
      case NodeProtocol.Changed _ -> find(run).orElseThrow().told = true;
      case NodeProtocol.Unusable _ -> pending.add(() -> find(run).ifPresent(this::restart));
      default -> {}
    }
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
