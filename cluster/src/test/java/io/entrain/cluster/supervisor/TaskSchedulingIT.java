package io.entrain.cluster.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.ActorRef;
import io.entrain.cluster.placement.Demand;
import io.entrain.cluster.placement.FairOrder;
import io.entrain.cluster.placement.Member;
import io.entrain.cluster.placement.NodeDirectory;
import io.entrain.cluster.placement.NodeProtocol;
import io.entrain.cluster.placement.SimulatedDirectory;
import io.entrain.cluster.protocol.JobProtocol;
import io.entrain.cluster.run.RetryPolicy;
import io.entrain.cluster.run.RunCommand;
import io.entrain.cluster.run.RunId;
import io.entrain.cluster.run.RunRequest;
import io.entrain.cluster.run.Samples;
import io.entrain.cluster.run.SubmitKey;
import io.entrain.cluster.run.store.RunEntry;
import io.entrain.cluster.run.store.RunRegistry.RunStatus;
import io.entrain.cluster.supervisor.JobSupervisor.Effect;
import io.entrain.job.task.TaskKind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
 * Simulates {@link FairOrder}, the directory of nodes and the {@link JobWorkers} of each job together, while jobs of several owners arrive
 * and nodes are lost. Messages between two parties keep their order, but those of different parties cross at random.
 */
class TaskSchedulingIT {
  private static final int NODES = 64;
  private static final int TASKS = 1000;
  private static final List<String> OWNERS = List.of("a", "a", "a", "b", "c", "d");
  private static final RetryPolicy AT_ONCE = new RetryPolicy(Duration.ZERO, 1, Duration.ZERO, Duration.ZERO, 0, TASKS);

  private final SimulatedDirectory directory = new SimulatedDirectory();
  private final ActorRef<JobProtocol.Command> anyHost = TestInbox.<JobProtocol.Command>create().getRef();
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
    final Set<Integer> open;
    final JobWorkers workers = new JobWorkers(this::perform);
    final Set<JobWorker> stopped = new HashSet<>();
    boolean supervised;

    Study(String owner, int tasks) {
      id = "job" + submitted;
      RunRequest request = new RunRequest(new SubmitKey(id), id, null, Samples.options(1), 0, owner);
      entry = new RunEntry(new RunId(id), request, submitted, Instant.ofEpochSecond(clock));
      open = IntStream.range(0, tasks).boxed().collect(Collectors.toSet());
    }

    void perform(Effect effect) {
      switch (effect) {
        case Effect.Use(NodeProtocol.Use use) -> send("from " + id, () -> {
          if (active.containsKey(id)) {
            directory.request(id, use);
          }
        });
        case Effect.Start(int number, Member node, boolean _) -> {
          assertThat(processes.put(node.name(), this)).as("another job on %s", node.name()).isNull();
          send(node.name(), () -> workers.find(number).ifPresent(this::ready));
        }
        case Effect.Tell(var _, JobProtocol.RunTask task) -> assertThat(open).contains(task.task());
        case Effect.Tell(var _, JobProtocol.Done _) -> send("from " + id, this::end);
        default -> {}
      }
    }

    void ready(JobWorker worker) {
      worker.started(anyHost);
      worker.slots = 1;
      if (workers.first().isPresent() && !worker.isStopping()) {
        JobProtocol.Ready call = new JobProtocol.Ready(0, TaskKind.NETWORKS, "", open.size(), List.copyOf(open), random.nextInt(1, 4), 1);
        workers.beginTasks(new TaskQueue(call, AT_ONCE, _ -> {}));
      }
      reconcile();
    }

    void reconcile() {
      workers.reconcile(Duration.ofMinutes(clock));
      workers.all().stream().filter(worker -> worker.isStopping() && stopped.add(worker))
          .forEach(worker -> send(worker.node.name(), () -> endProcess(worker)));
      assertThat(running()).doesNotHaveDuplicates();
    }

    void endProcess(JobWorker worker) {
      processes.remove(worker.node.name());
      interrupted += worker.tasks.size();
      workers.onEnded(worker, null, Duration.ofMinutes(clock));
      reconcile();
    }

    JobWorker on(String node) {
      return workers.all().stream().filter(worker -> worker.node.name().equals(node)).findFirst().orElseThrow();
    }

    List<Integer> running() {
      return workers.all().stream().flatMap(worker -> worker.tasks.stream()).toList();
    }

    void finishTask(String node) {
      int task = on(node).tasks.iterator().next();
      open.remove(task);
      finished++;
      workers.tasks().orElseThrow().onEnded(on(node), new JobProtocol.TaskEnded(0, task, "", true, null), Duration.ZERO);
      reconcile();
    }

    private void end() {
      assertThat(open).isEmpty();
      processes.values().remove(this);
      active.remove(id);
      Instant now = Instant.ofEpochSecond(clock);
      ended.add(new RunStatus(entry, entry.queued().after(RunCommand.START, now).after(RunCommand.COMPLETE, now)));
      demand();
      directory.on(new NodeDirectory.RunEnded(id));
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
      assertThat(newcomer.running()).hasSize(NODES / active.size());
      assertThat(interrupted).isEqualTo(active.size() == 1 ? 0 : newcomer.running().size());
    }
  }

  private void begin(long seed) {
    random = new Random(seed);
    directory.connect(this::send, this::onAnswer, schedule -> schedule.placed().forEach(run -> tell(run, job -> {
      if (!job.supervised) {
        job.supervised = true;
        job.reconcile();
      }
    })));
    IntStream.range(0, NODES).forEach(node -> join("n" + node));
    settle();
  }

  private void onAnswer(String run, NodeProtocol.Answer answer) {
    tell(run, job -> {
      assertThat(job.workers.onOffer((NodeProtocol.Offer) answer)).as("why a first process gives up").isEmpty();
      job.reconcile();
    });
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
    assertThat(active.values().stream().mapToInt(job -> job.running().size()).sum()).as("running tasks in step %d", clock)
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
    directory.want(order.stream().map(run -> new Demand(run.id().value(), 0, Demand.Work.ofProcess(""), false)).toArray(Demand[]::new));
  }

  private void join(String node) {
    nodes.add(node);
    directory.join(node);
  }

  private void lose(String node) {
    nodes.remove(node);
    directory.lose(node);
    Study job = processes.get(node);
    if (job != null) {
      JobWorker worker = job.on(node);
      send(node, () -> job.endProcess(worker));
    }
  }

  private void send(String mailbox, Runnable message) {
    mailboxes.computeIfAbsent(mailbox, _ -> new ArrayDeque<>()).add(message);
  }

  private void tell(String run, Consumer<Study> message) {
    send(run, () -> Optional.ofNullable(active.get(run)).ifPresent(message));
  }
}
