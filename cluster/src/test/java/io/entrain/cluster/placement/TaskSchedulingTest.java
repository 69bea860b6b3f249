package io.entrain.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cluster.run.RunCommand;
import io.entrain.cluster.run.RunId;
import io.entrain.cluster.run.RunRequest;
import io.entrain.cluster.run.Samples;
import io.entrain.cluster.run.SubmitKey;
import io.entrain.cluster.run.store.RunEntry;
import io.entrain.cluster.run.store.RunRegistry.RunStatus;
import io.entrain.cluster.run.store.SharedDirectoryProbe.Reading;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Simulates {@link FairOrder}, {@link NodeAllocation} and the {@link TaskQueue} of each job together, while jobs of several owners arrive
 * and nodes are lost. Messages between two parties keep their order, but those of different parties cross at random.
 */
class TaskSchedulingTest {
  private static final int NODES = 64;
  private static final int TASKS = 1000;
  private static final List<String> OWNERS = List.of("a", "a", "a", "b", "c", "d");

  private final NodeAllocation<String> allocation =
      new NodeAllocation<>("leader:1", new PlacementSettings(1, Duration.ZERO, Duration.ZERO, 0, Duration.ZERO), "/root");
  private final Set<String> nodes = new TreeSet<>();
  /** The job that has a process on each node. */
  private final Map<String, Study> processes = new TreeMap<>();
  private final Map<String, Study> active = new LinkedHashMap<>();
  private final List<RunStatus> ended = new ArrayList<>();
  private final Map<String, Deque<Runnable>> mailboxes = new TreeMap<>();
  private Random random;
  private int clock;
  private int submitted;
  private int finished;
  private int interrupted;

  /** A job, with as much of its supervisor as passes messages. */
  private final class Study {
    final RunEntry entry;
    final String id;
    final TaskQueue queue;
    final Set<Integer> open;
    final Map<Integer, String> running = new TreeMap<>();
    boolean supervised;
    int requested;

    Study(String owner, int tasks) {
      id = "job" + submitted;
      RunRequest request = new RunRequest(new SubmitKey(id), id, null, Samples.options(1), 0, owner);
      entry = new RunEntry(new RunId(id), request, submitted, Instant.ofEpochSecond(clock));
      open = IntStream.range(0, tasks).boxed().collect(Collectors.toSet());
      queue = new TaskQueue(open, random.nextInt(1, 4));
    }

    void request(Demand.Work work) {
      requested = work.usefulNodes();
      MembershipProbe probe = new MembershipProbe("/root/" + id, id + work.tasks(), Duration.ZERO);
      send("from " + id, () -> perform(allocation.request(id, work, probe)));
    }

    void supervise() {
      if (!supervised) {
        supervised = true;
        request(Demand.Work.ONE_PROCESS);
      }
    }

    boolean start(String node) {
      boolean needed = queue.offer(node);
      if (needed) {
        assertThat(processes.put(node, this)).as("another job on %s", node).isNull();
        queue.ready(node, 1);
      }
      return needed;
    }

    void stop(String node) {
      send(node, () -> endProcess(node));
    }

    void endProcess(String node) {
      processes.remove(node);
      interrupted += running.values().remove(node) ? 1 : 0;
      queue.remove(node);
      dispatch(List.of(node));
    }

    void finishTask(String node) {
      int task = queue.tasksOf(node).getFirst();
      open.remove(task);
      running.remove(task);
      finished++;
      queue.finish(node, task);
      dispatch(List.of());
    }

    void dispatch(List<String> returned) {
      for (TaskQueue.Order order : queue.dispatch(Duration.ZERO)) {
        switch (order) {
          case TaskQueue.Run run -> assertThat(open.contains(run.task()) && running.put(run.task(), run.node()) == null)
              .as("%s is neither finished nor running", run).isTrue();
          case TaskQueue.Dismiss(String node) -> stop(node);
          case TaskQueue.Collect(String node) -> end(node);
        }
      }
      int wanted = queue.wantedNodes();
      if (wanted != requested || !returned.isEmpty()) {
        requested = wanted;
        send("from " + id, () -> perform(allocation.resizeTasks(id, wanted, returned)));
      }
    }

    private void end(String node) {
      assertThat(open).isEmpty();
      processes.remove(node);
      active.remove(id);
      Instant now = Instant.ofEpochSecond(clock);
      ended.add(new RunStatus(entry, entry.queued().after(RunCommand.START, now).after(RunCommand.COMPLETE, now)));
      demand();
      perform(allocation.end(id));
    }
  }

  @Test
  void shouldStarveNoJobAndLeaveNoNodeIdleBesideAWaitingTask() {
    begin(2);
    submit("a", 200);
    IntStream.range(0, NODES).forEach(_ -> submit("a", 1));
    demand();
    int losses = 0;
    for (settle(); clock < 5 * TASKS && (submitted < TASKS || !active.isEmpty()); settle()) {
      String node = "n" + random.nextInt(NODES);
      int event = random.nextInt(40);
      if (!nodes.contains(node)) {
        join(node);
      } else if (event == 0) {
        losses++;
        lose(node);
      } else if (event == 1 && submitted < TASKS) {
        submit(OWNERS.get(random.nextInt(OWNERS.size())), Math.min(TASKS - submitted, random.nextInt(1, 60)));
        demand();
      } else if (processes.containsKey(node)) {
        processes.get(node).finishTask(node);
      }
    }
    assertThat(active).as("jobs that starve").isEmpty();
    assertThat(finished).isEqualTo(TASKS);
    assertThat(losses).isGreaterThan(10);
  }

  @Test
  void shouldInterruptOnlyAsManyTasksAsANewJobGetsNodes() {
    begin(1);
    for (String owner : List.of("a", "b", "c", "d", "e")) {
      interrupted = 0;
      Study newcomer = submit(owner, 200);
      demand();
      settle();
      assertThat(newcomer.running).hasSize(NODES / active.size());
      assertThat(interrupted).isEqualTo(active.size() == 1 ? 0 : newcomer.running.size());
    }
  }

  private void begin(long seed) {
    random = new Random(seed);
    IntStream.range(0, NODES).forEach(node -> join("n" + node));
    settle();
  }

  /** Delivers all messages, and checks the state that follows. */
  private void settle() {
    clock++;
    for (int count = 0; !mailboxes.isEmpty(); count++) {
      assertThat(count).as("messages without an end").isLessThan(100_000);
      String name = List.copyOf(mailboxes.keySet()).get(random.nextInt(mailboxes.size()));
      Runnable message = mailboxes.get(name).remove();
      mailboxes.computeIfPresent(name, (_, rest) -> rest.isEmpty() ? null : rest);
      message.run();
    }
    int open = active.values().stream().mapToInt(job -> job.open.size()).sum();
    assertThat(active.values().stream().mapToInt(job -> job.running.size()).sum()).as("running tasks in step %d", clock)
        .isEqualTo(Math.min(open, nodes.size()));
    assertThat(owners(processes.values())).as("owners with a node").isEqualTo(owners(active.values()));
  }

  private static Set<String> owners(Collection<Study> jobs) {
    return jobs.stream().map(job -> job.entry.request().owner()).collect(Collectors.toSet());
  }

  private Study submit(String owner, int tasks) {
    Study job = new Study(owner, tasks);
    submitted += tasks;
    active.put(job.id, job);
    return job;
  }

  private void demand() {
    List<RunEntry> order = FairOrder.of(active.values().stream().map(job -> job.entry).toList(), ended);
    perform(allocation.demand(order.stream().map(run -> new Demand(run.id().value(), 0, Demand.Work.ONE_PROCESS, false)).toList()));
  }

  private void join(String node) {
    nodes.add(node);
    perform(allocation.up(node + ":1"));
    describe(node);
  }

  private void describe(String node) {
    perform(allocation.described(NodeAllocationTest.facts(node), node, Duration.ZERO));
  }

  private void lose(String node) {
    nodes.remove(node);
    perform(allocation.register(nodes));
    perform(allocation.removed(node + ":1"));
    Study job = processes.get(node);
    if (job != null && job.queue.stop(node)) {
      job.stop(node);
    }
  }

  private void send(String mailbox, Runnable message) {
    mailboxes.computeIfAbsent(mailbox, _ -> new ArrayDeque<>()).add(message);
  }

  private void tell(String run, Consumer<Study> message) {
    send(run, () -> Optional.ofNullable(active.get(run)).ifPresent(message));
  }

  private void perform(List<Effect<String>> effects) {
    for (Effect<String> effect : effects) {
      switch (effect) {
        case Effect.Report(Schedule schedule) ->
            schedule.placed().stream().map(active::get).filter(Objects::nonNull).forEach(Study::supervise);
        case Effect.Ask(String _, MembershipProbe probe, List<String> asked) -> asked.forEach(node -> send(node, () -> {
          describe(node);
          perform(allocation.read(node, probe.nonce(), new Reading("probe", true, "", ""), Duration.ZERO));
        }));
        case Effect.Grant(String run, var granted) -> tell(run, job -> {
          job.start(granted.getFirst().manager());
          job.request(Demand.Work.ofTasks(job.queue.wantedNodes(), granted.getFirst().manager()));
        });
        case Effect.GrantOne(String run, var node) ->
            tell(run, job -> job.dispatch(job.start(node.manager()) ? List.of() : List.of(node.manager())));
        case Effect.Answer(String run, NodeProtocol.Planned(int count)) -> tell(run, job -> {
          job.queue.plan(count);
          job.dispatch(List.of());
        });
        case Effect.Answer(String run, NodeProtocol.Reclaimed(String node, String _)) -> tell(run, job -> {
          if (job.queue.stop(node)) {
            job.stop(node);
          }
        });
        default -> {} // timers and files, which these nodes do not need
      }
    }
  }
}
