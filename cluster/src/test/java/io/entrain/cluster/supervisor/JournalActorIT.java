package io.entrain.cluster.supervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import io.entrain.cluster.SmallNetwork;
import io.entrain.cluster.protocol.EpochKind;
import io.entrain.cluster.protocol.EpochOrder;
import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.NodeShare;
import io.entrain.cluster.run.FailureKind;
import io.entrain.cluster.run.RetryPolicy;
import io.entrain.cluster.run.RunCommand;
import io.entrain.cluster.run.RunOptions;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.shard.DataDirectoryShards;
import io.entrain.cluster.shard.EpochShards;
import io.entrain.cluster.shard.NodeHardware;
import io.entrain.cluster.shard.StateCopy;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.LoadedConfig;
import io.entrain.engine.simulation.TrialTime;
import io.entrain.network.NeuronRange;
import io.entrain.training.LoopSummary;
import io.entrain.training.ShardTime;
import io.entrain.training.ShardTimesFile;
import io.entrain.training.checkpoint.CheckpointId;
import io.entrain.training.checkpoint.CheckpointStore;
import io.entrain.training.plugin.PluginLoader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Directives that arrive between two loops, and checkpoints that are written during a loop. */
class JournalActorIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @TempDir
  Path directory;

  private final ActorTestKit kit = ActorTestKit.create();
  private final TestProbe<JournalActor.Event> supervisor = kit.createTestProbe();
  private LoadedConfig loaded;
  private long epoch;
  private EpochShards shards;
  private Map<Integer, Long> earlierDigests = Map.of();

  @AfterEach
  void shutDown() {
    kit.shutdownTestKit();
  }

  private ActorRef<JournalActor.Command> begin(int loops) throws IOException {
    SmallNetwork.init(directory);
    loaded = ConfigLoader.load(directory);
    String digest = loaded.experiment().digest();
    RunSetup setup =
        new RunSetup(
            "test",
            directory,
            loaded,
            new CheckpointStore(directory, digest),
            RetryPolicy.DEFAULT,
            warnings -> new CommandRun(directory, new RunOptions(SmallNetwork.options(loops, null), 0), null, warnings),
            PluginLoader.ofAnySource(),
            () -> earlierDigests);
    ActorRef<JournalActor.Command> journal = kit.spawn(JournalActor.create(setup, supervisor.ref()));
    journal.tell(JournalActor.BeginEpoch.BEGIN_EPOCH);
    epoch = next(JournalActor.EpochPrepared.class).epoch();
    NodeShare all =
        new NodeShare(0, "here", List.of(new NeuronRange(0, loaded.experiment().population().neurons())), null, false);
    EpochOrder order = new EpochOrder("test", epoch, directory.toString(), digest, 0, List.of(all), EpochKind.TRAINING, null, null);
    shards = new DataDirectoryShards(null, NodeHardware.processors(1), PluginLoader.ofAnySource()).open(order);
    journal.tell(new JournalActor.ShardsReady(epoch, shards.tasks(), shards.digest(), shards.experiment()));
    return journal;
  }

  /** Skips other events until one of this kind arrives. */
  private <T extends JournalActor.Event> T next(Class<T> kind) {
    JournalActor.Event event = supervisor.receiveMessage(TIMEOUT);
    while (!kind.isInstance(event)) {
      assertThat(event).isNotInstanceOf(JournalActor.Failed.class);
      event = supervisor.receiveMessage(TIMEOUT);
    }
    return kind.cast(event);
  }

  private void runAndRecord(ActorRef<JournalActor.Command> journal) {
    journal.tell(new JournalActor.RecordLoop(epoch, run(next(JournalActor.Next.class)), List.of(), NextStep.CONTINUE));
  }

  private LoopSummary run(JournalActor.Next loop) {
    return LoopSummary.of(loop.loop(), 1, loop.correlations(), List.of(shards.run(0, loop.loop())), loaded.experiment().time());
  }

  private void skipAndSave(ActorRef<JournalActor.Command> journal, NextStep step) {
    assertThat(next(JournalActor.Next.class).loop().loop()).isEqualTo(2);
    journal.tell(new JournalActor.SkipLoop(epoch, step));
    JournalActor.SaveRequested requested = next(JournalActor.SaveRequested.class);
    assertThat(requested.id().loop()).isEqualTo(1);
    assertThat(requested.loopFollows()).isFalse();
    journal.tell(new JournalActor.Publish(epoch, List.of(shards.prepareSave(false).write(requested.id())), step));
    assertThat(next(JournalActor.Saved.class).loop()).isEqualTo(1);
  }

  @Test
  void shouldSaveTheLastLoopWhenStoppedBeforeTheNextOne() throws IOException {
    ActorRef<JournalActor.Command> journal = begin(4);
    runAndRecord(journal);
    journal.tell(new JournalActor.Change(RunCommand.STOP, new JournalActor.Origin.User("operation")));
    skipAndSave(journal, NextStep.END);
    assertThat(next(JournalActor.Changed.class).state()).isEqualTo(RunState.STOPPED);
    assertThat(new CheckpointStore(directory, loaded.experiment().digest()).list()).extracting("loop").containsExactly(1);
  }

  @Test
  void shouldWriteTheTimesOfAllLoopsBeforeItReportsTheEnd() throws IOException {
    ActorRef<JournalActor.Command> journal = begin(2);
    List<ShardTime> times = List.of(new ShardTime("here", new NeuronRange(0, 16), TrialTime.NONE));
    for (int loop = 1; loop <= 2; loop++) {
      journal.tell(new JournalActor.RecordLoop(epoch, run(next(JournalActor.Next.class)), times, NextStep.CONTINUE));
    }
    save(journal, beginToSave(journal, NextStep.CONTINUE), NextStep.CONTINUE);
    assertThat(next(JournalActor.Changed.class).state()).isEqualTo(RunState.COMPLETED);
    assertThat(directory.resolve(ShardTimesFile.NAME)).content().contains("here,1,16,2,");
  }

  @Test
  void shouldNotEndARunWhoseLastLoopWasNotStarted() throws IOException {
    ActorRef<JournalActor.Command> journal = begin(2);
    runAndRecord(journal);
    skipAndSave(journal, NextStep.HOLD);
    assertThat(supervisor.receiveMessage(TIMEOUT)).isEqualTo(JournalActor.Held.HELD);
  }

  @Test
  void shouldSaveNothingWhenNothingWasTrained() throws IOException {
    ActorRef<JournalActor.Command> journal = begin(1);
    next(JournalActor.Next.class);
    journal.tell(new JournalActor.SkipLoop(epoch, NextStep.HOLD));
    assertThat(supervisor.receiveMessage(TIMEOUT)).isEqualTo(JournalActor.Held.HELD);
  }

  /** A checkpoint whose state is copied but not yet written. */
  private record Saving(CheckpointId id, StateCopy copy) {}

  private Saving trainTwoLoopsAndBeginToSave(ActorRef<JournalActor.Command> journal) {
    runAndRecord(journal);
    runAndRecord(journal);
    return beginToSave(journal, NextStep.CONTINUE);
  }

  private Saving beginToSave(ActorRef<JournalActor.Command> journal, NextStep step) {
    Saving saving = new Saving(next(JournalActor.SaveRequested.class).id(), shards.prepareSave(true));
    journal.tell(new JournalActor.Copied(epoch, step));
    return saving;
  }

  private void save(ActorRef<JournalActor.Command> journal, Saving saving, NextStep step) {
    journal.tell(new JournalActor.Publish(epoch, List.of(saving.copy().write(saving.id())), step));
    assertThat(next(JournalActor.Saved.class).loop()).isEqualTo(saving.id().loop());
  }

  /** A checkpoint is due after every second loop. */
  @Test
  void shouldContinueWhileACheckpointIsWritten(@TempDir Path whole) throws IOException {
    ActorRef<JournalActor.Command> journal = begin(4);
    Saving second = trainTwoLoopsAndBeginToSave(journal);
    runAndRecord(journal);
    JournalActor.Next fourth = next(JournalActor.Next.class);
    assertThat(fourth.loop().loop()).isEqualTo(4);
    save(journal, second, NextStep.CONTINUE);
    journal.tell(new JournalActor.RecordLoop(epoch, run(fourth), List.of(), NextStep.CONTINUE));
    save(journal, beginToSave(journal, NextStep.CONTINUE), NextStep.CONTINUE);
    assertThat(next(JournalActor.Changed.class).state()).isEqualTo(RunState.COMPLETED);
    List<Long> expected = SmallNetwork.digests(SmallNetwork.trainLocally(SmallNetwork.init(whole), 4));
    assertThat(new CheckpointStore(directory, loaded.experiment().digest()).list())
        .extracting("loop", "weightsDigest")
        .containsExactly(tuple(4, expected.get(3)), tuple(2, expected.get(1)));
  }

  @ParameterizedTest
  @CsvSource({"2, false", "3, true"})
  void shouldCopyTheStateOnlyIfALoopFollows(int loops, boolean copied) throws IOException {
    ActorRef<JournalActor.Command> journal = begin(loops);
    runAndRecord(journal);
    runAndRecord(journal);
    assertThat(shards.prepareSave(next(JournalActor.SaveRequested.class).loopFollows()).copied()).isEqualTo(copied);
  }

  @Test
  void shouldFinishACheckpointBeforeTheNextOne() throws IOException {
    ActorRef<JournalActor.Command> journal = begin(9);
    Saving second = trainTwoLoopsAndBeginToSave(journal);
    runAndRecord(journal);
    runAndRecord(journal);
    supervisor.expectNoMessage();
    save(journal, second, NextStep.CONTINUE);
    assertThat(next(JournalActor.SaveRequested.class).id().loop()).isEqualTo(4);
  }

  /** Includes the loop that ran while the previous checkpoint was written. */
  @Test
  void shouldSaveEverythingBeforeItHolds() throws IOException {
    ActorRef<JournalActor.Command> journal = begin(9);
    Saving second = trainTwoLoopsAndBeginToSave(journal);
    runAndRecord(journal);
    next(JournalActor.Next.class);
    journal.tell(new JournalActor.SkipLoop(epoch, NextStep.HOLD));
    supervisor.expectNoMessage();
    save(journal, second, NextStep.HOLD);
    Saving third = beginToSave(journal, NextStep.HOLD);
    assertThat(third.id().loop()).isEqualTo(3);
    supervisor.expectNoMessage();
    save(journal, third, NextStep.HOLD);
    assertThat(supervisor.receiveMessage(TIMEOUT)).isEqualTo(JournalActor.Held.HELD);
  }

  @Test
  void shouldCompareRepeatedLoopsWithTheirFirstResult(@TempDir Path whole) throws IOException {
    List<Long> expected = SmallNetwork.digests(SmallNetwork.trainLocally(SmallNetwork.init(whole), 1));
    earlierDigests = Map.of(1, expected.getFirst());
    runAndRecord(begin(3));
    assertThat(next(JournalActor.Reported.class).event()).isEqualTo(new TrainingEvent.LoopRepeated(1));
  }

  /** For example, because a machine has computed wrong numbers before or after the loss. */
  @Test
  void shouldSaveNothingAfterARepeatedLoopThatGaveOtherWeights() throws IOException {
    earlierDigests = Map.of(3, 42L);
    ActorRef<JournalActor.Command> journal = begin(9);
    Saving second = trainTwoLoopsAndBeginToSave(journal);
    LoopSummary third = run(next(JournalActor.Next.class));
    journal.tell(new JournalActor.RecordLoop(epoch, third, List.of(), NextStep.SAVE));
    Failure failure = ((JournalActor.Failed) supervisor.receiveMessage(TIMEOUT)).failure();
    assertThat(failure.kind()).isEqualTo(FailureKind.DEFECT);
    assertThat(failure.message()).contains("loop 3", "000000000000002a", HexFormat.of().toHexDigits(third.digest()));
    journal.tell(new JournalActor.Publish(epoch, List.of(second.copy().write(second.id())), NextStep.CONTINUE));
    supervisor.expectNoMessage();
    assertThat(new CheckpointStore(directory, loaded.experiment().digest()).list()).isEmpty();
  }

  /** Two epochs may be requested in quick succession. The shards of the first one are then closed, and their messages must be ignored. */
  @Test
  void shouldIgnoreMessagesOfAnEarlierEpoch() throws IOException {
    ActorRef<JournalActor.Command> journal = begin(2);
    JournalActor.Next first = next(JournalActor.Next.class);
    long before = epoch;
    journal.tell(JournalActor.BeginEpoch.BEGIN_EPOCH);
    epoch = next(JournalActor.EpochPrepared.class).epoch();
    journal.tell(new JournalActor.RecordLoop(before, run(first), List.of(), NextStep.CONTINUE));
    journal.tell(new JournalActor.ShardsReady(before, shards.tasks(), shards.digest(), shards.experiment()));
    supervisor.expectNoMessage();
    journal.tell(new JournalActor.ShardsReady(epoch, shards.tasks(), shards.digest(), shards.experiment()));
    assertThat(next(JournalActor.Next.class).loop().loop()).isEqualTo(1);
  }

  /** The pause is written before the new epoch is ready. The supervisor learns of both too late to prevent the epoch from starting. */
  @Test
  void shouldNotTrainWithAnEpochThatIsReadyAfterAPause() throws IOException {
    JournalActor.Origin resume = new JournalActor.Origin.User("resume");
    ActorRef<JournalActor.Command> journal = begin(2);
    next(JournalActor.Next.class);
    journal.tell(new JournalActor.Change(RunCommand.RECOVER, new JournalActor.Origin.Fault(Failure.loss("lost"))));
    journal.tell(JournalActor.BeginEpoch.BEGIN_EPOCH);
    epoch = next(JournalActor.EpochPrepared.class).epoch();
    journal.tell(new JournalActor.Change(RunCommand.PAUSE, new JournalActor.Origin.User("pause")));
    journal.tell(new JournalActor.ShardsReady(epoch, shards.tasks(), shards.digest(), shards.experiment()));
    journal.tell(new JournalActor.Change(RunCommand.RESUME, resume));
    assertThat(next(JournalActor.Changed.class).state()).isEqualTo(RunState.PAUSED);
    assertThat(supervisor.receiveMessage(TIMEOUT)).isEqualTo(new JournalActor.Changed(RunState.RUNNING, resume));
    journal.tell(JournalActor.BeginEpoch.BEGIN_EPOCH);
    epoch = next(JournalActor.EpochPrepared.class).epoch();
    journal.tell(new JournalActor.ShardsReady(epoch, shards.tasks(), shards.digest(), shards.experiment()));
    assertThat(next(JournalActor.Next.class).loop().loop()).isEqualTo(1);
  }
}
