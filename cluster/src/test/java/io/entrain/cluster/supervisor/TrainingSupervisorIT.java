package io.entrain.cluster.supervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import io.entrain.cluster.SmallNetwork;
import io.entrain.cluster.host.NodeManager;
import io.entrain.cluster.placement.Member;
import io.entrain.cluster.placement.SingleNodeDirectory;
import io.entrain.cluster.protocol.EpochKind;
import io.entrain.cluster.protocol.EpochOrder;
import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.cluster.run.FailureKind;
import io.entrain.cluster.run.RetryPolicy;
import io.entrain.cluster.run.RunCommand;
import io.entrain.cluster.run.RunOptions;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.run.operation.OperationKind;
import io.entrain.cluster.run.store.RunEntry;
import io.entrain.cluster.shard.DataDirectoryShards;
import io.entrain.cluster.shard.EpochShards;
import io.entrain.cluster.shard.NodeHardware;
import io.entrain.cluster.shard.ShardOpener;
import io.entrain.config.ConfigException;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.LoadedConfig;
import io.entrain.engine.simulation.NetworkPartLostException;
import io.entrain.files.LockOwner;
import io.entrain.files.RunLock;
import io.entrain.training.LoopSummary;
import io.entrain.training.PlannedLoop;
import io.entrain.training.checkpoint.CheckpointStore;
import io.entrain.training.metrics.PartSummary;
import io.entrain.training.plugin.PluginLoader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Operations of users, and failures of shards during a loop. */
class TrainingSupervisorIT {
  private static final int LOOPS = 8;
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @TempDir
  Path directory;

  private final ActorTestKit kit = ActorTestKit.create();
  private final TestProbe<TrainingEvent> observer = kit.createTestProbe();
  private final AtomicReference<EpochShards> shards = new AtomicReference<>();

  @AfterEach
  void shutDown() {
    kit.shutdownTestKit();
  }

  private static RetryPolicy retries(int failures) {
    return new RetryPolicy(Duration.ofMillis(1), 1, Duration.ofMillis(1), Duration.ofMinutes(1), 0, failures);
  }

  private EpochShards open(EpochOrder order) {
    shards.set(new DataDirectoryShards(null, NodeHardware.processors(1), PluginLoader.ofAnySource()).open(order));
    return shards.get();
  }

  /** Starts a run with three shards, which {@code opener} builds. */
  private ActorRef<TrainingSupervisor.Command> begin(int loops, int failures, ShardOpener opener) {
    return begin(failures, opener, local(loops));
  }

  private ActorRef<TrainingSupervisor.Command> begin(int failures, ShardOpener opener, RunSetup.RunOpener record) {
    NodeFacts facts = NodeFacts.alone("here", 1, 3);
    var manager = kit.spawn(NodeManager.create(facts, NodeHardware.processors(1), opener, null, () -> {}));
    var nodes = kit.spawn(SingleNodeDirectory.create(new Member(facts, manager)));
    LoadedConfig loaded = ConfigLoader.loadOrDrawSeed(directory);
    CheckpointStore store = new CheckpointStore(directory, loaded.experiment().digest());
    RunSetup setup = new RunSetup("test", directory, loaded, store, retries(failures), record, PluginLoader.ofAnySource(), Map::of);
    return kit.spawn(TrainingSupervisor.create(setup, nodes, observer.ref()::tell));
  }

  private TrainingEvent next() {
    return observer.receiveMessage(TIMEOUT);
  }

  /** Skips other events until one of this kind arrives. */
  private <T extends TrainingEvent> T next(Class<T> kind) {
    TrainingEvent event = next();
    while (!kind.isInstance(event)) {
      assertThat(event).isNotInstanceOf(TrainingEvent.Failed.class).isNotInstanceOf(TrainingEvent.Ended.class);
      event = next();
    }
    return kind.cast(event);
  }

  @Test
  void shouldRepeatLostLoopsWithTheSameBits() throws IOException {
    SmallNetwork.init(directory);
    List<Long> expected = SmallNetwork.digests(SmallNetwork.trainLocally(directory, LOOPS));
    TreeMap<Integer, LoopSummary> loops = new TreeMap<>();
    Set<Integer> repeated = new HashSet<>();
    begin(LOOPS, 5, this::open);
    int losses = 0;
    int recoveries = 0;
    TrainingEvent event = next();
    while (!(event instanceof TrainingEvent.Ended)) {
      switch (event) {
        case TrainingEvent.LoopCompleted(LoopSummary summary) -> {
          loops.put(summary.loop(), summary);
          if ((summary.loop() == 1 && losses == 0) || (summary.loop() == 5 && losses == 1)) {
            losses++;
            shards.get().abort("shard lost");
          }
        }
        case TrainingEvent.LoopRepeated(int loop) -> repeated.add(loop);
        case TrainingEvent.Recovering recovering -> {
          recoveries++;
          assertThat(recovering.failure().message()).contains("shard lost");
        }
        case TrainingEvent.Failed(Failure failure) -> throw new AssertionError(failure.message(), failure.cause());
        default -> {}
      }
      event = next();
    }
    assertThat(recoveries).isEqualTo(2);
    assertThat(repeated).contains(1, 5);
    assertThat(SmallNetwork.digests(List.copyOf(loops.values()))).isEqualTo(expected);
  }

  @Test
  void shouldGiveUpWhenNoRetriesAreLeft() throws IOException {
    SmallNetwork.init(directory);
    begin(
        LOOPS,
        2,
        order -> {
          EpochShards opened = open(order);
          opened.abort("shard unavailable");
          return opened;
        });
    next(TrainingEvent.Recovering.class);
    next(TrainingEvent.Recovering.class);
    assertThat(failure().message()).contains("3 failures in a row").contains("shard unavailable");
  }

  @Test
  void shouldNotRetryAPermanentFailure() throws IOException {
    Failure failure = failureOf(_ -> {
      throw new ConfigException("a bad file");
    });
    assertThat(failure).isEqualTo(new Failure(FailureKind.BAD_INPUT, "a bad file", null));
  }

  @Test
  void shouldReportALackOfMemory() throws IOException {
    Failure failure = failureOf(_ -> {
      throw new OutOfMemoryError("heap");
    });
    assertThat(failure.kind()).isEqualTo(FailureKind.OUT_OF_MEMORY);
    assertThat(failure.message()).contains("memory");
  }

  @Test
  void shouldSavePauseAndResume() throws IOException {
    SmallNetwork.init(directory);
    List<Long> expected = SmallNetwork.digests(SmallNetwork.trainLocally(directory, 40));
    ActorRef<TrainingSupervisor.Command> supervisor = begin(40, 0, this::open);
    next(TrainingEvent.LoopCompleted.class);
    supervisor.tell(new TrainingSupervisor.Request(OperationKind.CHECKPOINT, "a"));
    expectAnswer("a", true);
    supervisor.tell(new TrainingSupervisor.Request(OperationKind.PAUSE, "b"));
    expectAnswer("b", true);
    supervisor.tell(new TrainingSupervisor.Request(OperationKind.CHECKPOINT, "c"));
    expectAnswer("c", false);
    supervisor.tell(new TrainingSupervisor.Request(OperationKind.RESUME, "d"));
    expectAnswer("d", true);
    LoopSummary last = next(TrainingEvent.LoopCompleted.class).summary();
    while (last.loop() < 40) {
      last = next(TrainingEvent.LoopCompleted.class).summary();
    }
    assertThat(last.digest()).isEqualTo(expected.getLast());
    assertThat(next(TrainingEvent.Ended.class).state()).isEqualTo(RunState.COMPLETED);
  }

  @Test
  void shouldAnswerAPauseThatIsRevokedBeforeItsLoopHasEnded() throws IOException {
    SmallNetwork.init(directory);
    CountDownLatch resumed = new CountDownLatch(1);
    ActorRef<TrainingSupervisor.Command> supervisor =
        begin(
            3,
            0,
            order -> new WrappedShards(open(order)) {
              @Override
              public PartSummary run(int shard, PlannedLoop loop) {
                if (loop.loop() == 2) {
                  await(resumed);
                }
                return super.run(shard, loop);
              }
            });
    next(TrainingEvent.LoopCompleted.class);
    supervisor.tell(new TrainingSupervisor.Request(OperationKind.PAUSE, "a"));
    supervisor.tell(new TrainingSupervisor.Request(OperationKind.RESUME, "b"));
    expectAnswer("a", false);
    expectAnswer("b", true);
    resumed.countDown();
    assertThat(next(TrainingEvent.Ended.class).state()).isEqualTo(RunState.COMPLETED);
  }

  private static void await(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void shouldStopWhilePaused() throws IOException {
    SmallNetwork.init(directory);
    ActorRef<TrainingSupervisor.Command> supervisor = begin(100_000, 0, this::open);
    next(TrainingEvent.LoopCompleted.class);
    supervisor.tell(new TrainingSupervisor.Request(OperationKind.PAUSE, "a"));
    next(TrainingEvent.Answered.class);
    supervisor.tell(new TrainingSupervisor.Request(OperationKind.STOP, "b"));
    expectAnswer("b", true);
    assertThat(next(TrainingEvent.Ended.class).state()).isEqualTo(RunState.STOPPED);
  }

  @Test
  void shouldCancelDuringALoop() throws IOException {
    SmallNetwork.init(directory);
    ActorRef<TrainingSupervisor.Command> supervisor = begin(100_000, 0, this::open);
    next(TrainingEvent.LoopCompleted.class);
    supervisor.tell(new TrainingSupervisor.Request(OperationKind.CANCEL, "a"));
    assertThat(next(TrainingEvent.Ended.class).state()).isEqualTo(RunState.CANCELLED);
    assertThat(directory.resolve("ckpt1.json")).doesNotExist();
  }

  @Test
  void shouldEndAtOnceWhenTheRunHasLostItsDirectory() throws IOException {
    SmallNetwork.init(directory);
    ActorRef<TrainingSupervisor.Command> supervisor = begin(100_000, 0, this::open);
    next(TrainingEvent.LoopCompleted.class);
    supervisor.tell(new TrainingSupervisor.Request(OperationKind.PAUSE, "a"));
    next(TrainingEvent.Answered.class);
    supervisor.tell(new TrainingSupervisor.Abandon("directory removed"));
    assertThat(failure()).isEqualTo(new Failure(FailureKind.CLAIM_LOST, "directory removed", null));
  }

  /** Starts a run whose first epoch fails in loop 2, when {@code loseLoop} is released. */
  private ActorRef<TrainingSupervisor.Command> beginAndLoseLoopTwo(int failures, CountDownLatch loseLoop, RunSetup.RunOpener record) {
    return begin(
        failures,
        order -> new WrappedShards(open(order)) {
          @Override
          public PartSummary run(int shard, PlannedLoop loop) {
            if (order.epoch() == 1 && loop.loop() == 2) {
              await(loseLoop);
              throw new NetworkPartLostException("shard lost");
            }
            return super.run(shard, loop);
          }
        },
        record);
  }

  private RunSetup.RunOpener local(int loops) {
    return warnings -> new CommandRun(directory, new RunOptions(SmallNetwork.options(loops, null), 0), null, warnings);
  }

  /** A record that first calls {@code before} with the name and the arguments of each method. If that throws, the method is not called. */
  private RunSetup.RunOpener local(int loops, BiConsumer<String, Object[]> before) {
    return warnings -> {
      SupervisedRun record = local(loops).open(warnings);
      return (SupervisedRun) Proxy.newProxyInstance(
          getClass().getClassLoader(), new Class<?>[] {SupervisedRun.class}, (_, method, arguments) -> {
            before.accept(method.getName(), arguments);
            return method.invoke(record, arguments);
          });
    };
  }

  @Test
  void shouldPauseWhenTheCurrentLoopIsLost() throws IOException {
    SmallNetwork.init(directory);
    CountDownLatch loseLoop = new CountDownLatch(1);
    ActorRef<TrainingSupervisor.Command> supervisor = beginAndLoseLoopTwo(1, loseLoop, local(3));
    next(TrainingEvent.LoopCompleted.class);
    supervisor.tell(new TrainingSupervisor.Request(OperationKind.CHECKPOINT, "a"));
    supervisor.tell(new TrainingSupervisor.Request(OperationKind.PAUSE, "b"));
    while (next(TrainingEvent.StateChanged.class).state() != RunState.PAUSED) {
      // the run is still running
    }
    loseLoop.countDown();
    List<TrainingEvent.Answered> answers = List.of(next(TrainingEvent.Answered.class), next(TrainingEvent.Answered.class));
    assertThat(answers).extracting("operation", "done").containsExactlyInAnyOrder(tuple("a", false), tuple("b", true));
    assertThat(answers).extracting("detail").contains("paused after loop 0");
    supervisor.tell(new TrainingSupervisor.Request(OperationKind.RESUME, "c"));
    expectAnswer("c", true);
    assertThat(next(TrainingEvent.LoopCompleted.class).summary().loop()).isEqualTo(1);
    assertThat(next(TrainingEvent.Ended.class).state()).isEqualTo(RunState.COMPLETED);
  }

  @Test
  void shouldHandOverWhenTheCurrentLoopIsLost() throws IOException {
    SmallNetwork.init(directory);
    CountDownLatch loseLoop = new CountDownLatch(1);
    ActorRef<TrainingSupervisor.Command> supervisor = beginAndLoseLoopTwo(1, loseLoop, local(3));
    next(TrainingEvent.LoopCompleted.class);
    supervisor.tell(TrainingSupervisor.HandOver.HAND_OVER);
    loseLoop.countDown();
    kit.createTestProbe().expectTerminated(supervisor, TIMEOUT);
  }

  /** A failure counts once, even if it cannot be written to disk. */
  @Test
  void shouldCountAFailureOnceWhenItCannotBeRecorded() throws IOException {
    SmallNetwork.init(directory);
    AtomicInteger refused = new AtomicInteger();
    beginAndLoseLoopTwo(1, new CountDownLatch(0), local(3, (method, arguments) -> {
      if (method.equals("change") && arguments[0] == RunCommand.RECOVER) {
        refused.incrementAndGet();
        throw new UncheckedIOException(new IOException("Stale file handle"));
      }
    }));
    next(TrainingEvent.Recovering.class);
    assertThat(next(TrainingEvent.Ended.class).state()).isEqualTo(RunState.COMPLETED);
    assertThat(refused).hasValue(1);
  }

  /** A checkpoint that is not recorded cannot be used to continue, so the earlier ones are still needed. */
  @Test
  void shouldDeleteNoCheckpointWhileTheNewestCannotBeRecorded() throws IOException {
    SmallNetwork.init(directory);
    List<Long> expected = SmallNetwork.digests(SmallNetwork.trainLocally(directory, LOOPS));
    AtomicInteger refused = new AtomicInteger();
    List<Integer> kept = new ArrayList<>();
    begin(3, this::open, local(LOOPS, (method, arguments) -> {
      if (method.equals("saved") && (int) arguments[0] == 6 && refused.getAndIncrement() == 0) {
        new CheckpointStore(directory, ConfigLoader.load(directory).experiment().digest()).list()
            .forEach(checkpoint -> kept.add(checkpoint.loop()));
        throw new UncheckedIOException(new IOException("Stale file handle"));
      }
    }));
    assertThat(digestsToTheEnd()).isEqualTo(expected);
    assertThat(kept).containsExactly(6, 4, 2);
  }

  private Failure failure() {
    while (true) {
      if (next() instanceof TrainingEvent.Failed(Failure failure)) {
        return new Failure(failure.kind(), failure.message(), null);
      }
    }
  }

  /** The failure of a run whose shards cannot be built in its first epoch. */
  private Failure failureOf(ShardOpener opener) throws IOException {
    SmallNetwork.init(directory);
    begin(LOOPS, 5, opener);
    return failure();
  }

  private ActorRef<TrainingSupervisor.Command> beginWithInit(int tasks, ShardOpener opener) {
    return begin(5, opener, warnings -> new SubmittedRun(directory, SampleRun.entry(LOOPS, tasks), "here", _ -> false, warnings));
  }

  private List<Long> digestsToTheEnd() {
    TreeMap<Integer, Long> digests = new TreeMap<>();
    TrainingEvent event = next();
    while (!(event instanceof TrainingEvent.Ended)) {
      assertThat(event).isNotInstanceOf(TrainingEvent.Failed.class);
      if (event instanceof TrainingEvent.LoopCompleted(LoopSummary summary)) {
        digests.put(summary.loop(), summary.digest());
      }
      event = next();
    }
    return List.copyOf(digests.values());
  }

  @Test
  void shouldInitialiseADirectoryWithItsShards(@TempDir Path whole) throws IOException {
    SmallNetwork.init(whole);
    List<Long> expected = SmallNetwork.digests(SmallNetwork.trainLocally(whole, LOOPS));
    SmallNetwork.parameters(directory, "");
    beginWithInit(1, this::open);
    assertThat(next(TrainingEvent.EpochStarted.class).epoch()).isEqualTo(1);
    assertThat(next(TrainingEvent.Initialised.class).report().tasks()).isEqualTo(1);
    assertThat(next(TrainingEvent.EpochStarted.class).epoch()).isEqualTo(2);
    assertThat(digestsToTheEnd()).isEqualTo(expected);
    assertThat(directory.resolve("init.h5")).exists();
    assertThat(directory.resolve("w0Index.h5")).doesNotExist();
  }

  @Test
  void shouldRepeatALostInitialPass(@TempDir Path whole) throws IOException {
    SmallNetwork.init(whole);
    List<Long> expected = SmallNetwork.digests(SmallNetwork.trainLocally(whole, LOOPS));
    SmallNetwork.parameters(directory, "");
    beginWithInit(
        1,
        order -> {
          EpochShards opened = open(order);
          if (order.epoch() == 1) {
            opened.abort("shard lost");
          }
          return opened;
        });
    assertThat(next(TrainingEvent.Recovering.class).failure().message()).contains("shard lost");
    next(TrainingEvent.Initialised.class);
    assertThat(digestsToTheEnd()).isEqualTo(expected);
  }

  @Test
  void shouldNotInitialiseADirectoryTwice() throws IOException {
    SmallNetwork.init(directory);
    List<Long> expected = SmallNetwork.digests(SmallNetwork.trainLocally(directory, LOOPS));
    byte[] initial = Files.readAllBytes(directory.resolve("init.h5"));
    beginWithInit(1, this::open);
    assertThat(digestsToTheEnd()).isEqualTo(expected);
    assertThat(directory.resolve("init.h5")).hasBinaryContent(initial);
  }

  @Test
  void shouldPauseAndStopBetweenTheInitialPassAndTheFirstLoop() throws IOException {
    SmallNetwork.parameters(directory, "");
    AtomicReference<ActorRef<TrainingSupervisor.Command>> supervisor = new AtomicReference<>();
    supervisor.set(
        beginWithInit(
            1,
            order -> {
              if (order.kind() == EpochKind.TRAINING) {
                supervisor.get().tell(new TrainingSupervisor.Request(OperationKind.PAUSE, "a"));
              }
              return open(order);
            }));
    expectAnswer("a", true);
    supervisor.get().tell(new TrainingSupervisor.Request(OperationKind.STOP, "b"));
    expectAnswer("b", true);
    assertThat(next(TrainingEvent.Ended.class).state()).isEqualTo(RunState.STOPPED);
  }

  /** Parts of checkpoints are written only after the next loop. If no loop ran in the meantime, this test would wait forever. */
  @Test
  void shouldRunTheNextLoopWhileACheckpointIsWritten() throws IOException {
    SmallNetwork.init(directory);
    List<Long> expected = SmallNetwork.digests(SmallNetwork.trainLocally(directory, LOOPS));
    begin(LOOPS, 0, order -> new SlowlyWrittenShards(open(order), LOOPS));
    assertThat(digestsToTheEnd()).isEqualTo(expected);
  }

  /** Waiting does not count as a failure, so it may last longer than the retry policy allows. */
  @Test
  void shouldWaitForARunThatAnotherSupervisorHolds() throws IOException {
    SmallNetwork.init(directory);
    RunEntry entry = SampleRun.entry(LOOPS, 0);
    try (RunLock _ = RunLock.acquire(directory, LockOwner.here("other", Instant.now()), _ -> {})) {
      ActorRef<TrainingSupervisor.Command> supervisor =
          begin(0, this::open, warnings -> new SubmittedRun(directory, entry, "here", _ -> false, warnings));
      assertThat(next()).isInstanceOfSatisfying(
          TrainingEvent.Waiting.class, waiting -> assertThat(waiting.reason()).contains("is in use by process", "on other"));
      assertThat(next()).isInstanceOf(TrainingEvent.Waiting.class);
      supervisor.tell(new TrainingSupervisor.Request(OperationKind.STOP, "a"));
      expectAnswer("a", false);
    }
    assertThat(next(TrainingEvent.EpochStarted.class).epoch()).isEqualTo(1);
    for (int loop = 1; loop <= LOOPS; loop++) {
      assertThat(next(TrainingEvent.LoopCompleted.class).summary().loop()).isEqualTo(loop);
    }
    next(TrainingEvent.Ended.class);
  }

  private void expectAnswer(String operation, boolean done) {
    assertThat(next(TrainingEvent.Answered.class))
        .returns(operation, TrainingEvent.Answered::operation)
        .returns(done, TrainingEvent.Answered::done);
  }
}
