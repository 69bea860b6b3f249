package io.entrain.cluster.training;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.ActorRef;
import io.entrain.cluster.memory.Footprint;
import io.entrain.cluster.placement.Demand;
import io.entrain.cluster.placement.Member;
import io.entrain.cluster.placement.NodeProtocol;
import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.JobProtocol;
import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.cluster.run.Cause;
import io.entrain.cluster.run.FailureKind;
import io.entrain.cluster.run.Job;
import io.entrain.cluster.run.RetryPolicy;
import io.entrain.cluster.run.RunId;
import io.entrain.cluster.run.RunOptions;
import io.entrain.cluster.run.RunRequest;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.run.SubmitKey;
import io.entrain.cluster.run.operation.OperationKind;
import io.entrain.cluster.run.store.RunEntry;
import io.entrain.cluster.training.JobSupervisor.Action;
import io.entrain.cluster.training.JobSupervisor.Effect;
import io.entrain.cluster.training.JobSupervisor.Timer;
import io.entrain.job.task.TaskKind;
import io.entrain.training.TrainOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobLeaderTest {
  private static final Member NODE = new Member(NodeFacts.alone("n1", 1, 1), null);
  private static final Member OTHER = new Member(NodeFacts.alone("n2", 1, 1), null, true);
  private static final Failure NO_MEMORY = new Failure(FailureKind.OUT_OF_MEMORY, "out of memory", null);
  private static final Effect RESERVE_LARGER = new Effect.Reserve(Demand.Work.ONE_PROCESS.needing(OTHER.facts().largerJobHeapBytes()));
  private static final RunEntry ENTRY = new RunEntry(
      RunId.create(Instant.EPOCH, new SplittableRandom(1)), new RunRequest(new SubmitKey("key"), "net", RunOptions.of(Job.Fit.of("s.h5"))),
      1, Instant.EPOCH);

  private final ActorRef<JobProtocol.Command> host = TestInbox.<JobProtocol.Command>create().getRef();
  private final ActorRef<JobProtocol.Command> otherHost = TestInbox.<JobProtocol.Command>create().getRef();

  @TempDir
  Path directory;

  private SubmittedRun run;
  private JobLeader leader;
  private int attempt;
  private Duration now = Duration.ZERO;

  @BeforeEach
  void begin() throws IOException {
    Files.createDirectories(directory.resolve(RunRequest.JOB_FOLDER));
    run = new SubmittedRun(directory, ENTRY, "leader", _ -> false, _ -> {});
    leader = new JobLeader(run, RetryPolicy.DEFAULT);
    attempt = 0;
    assertThat(on(Timer.RETRY)).contains(new Effect.Reserve(Demand.Work.ONE_PROCESS));
  }

  @AfterEach
  void close() {
    run.close();
  }

  private List<Effect> on(JobSupervisor.Command command) {
    return leader.on(command, now);
  }

  private void grantNode() {
    assertThat(on(new JobSupervisor.FromNodes(new NodeProtocol.Reserved(List.of(NODE)))))
        .contains(new Effect.Start(++attempt, NODE, false));
  }

  private List<Effect> started() {
    return on(new JobSupervisor.FromHost(new JobProtocol.Started(attempt, host)));
  }

  private void work() {
    grantNode();
    started();
  }

  private List<Effect> ended(boolean complete, Failure failure) {
    return on(new JobSupervisor.FromHost(new JobProtocol.Ended(attempt, complete, failure)));
  }

  private List<Effect> request(OperationKind kind) {
    return on(new JobSupervisor.FromScheduler(new TrainingSupervisor.Request(kind, kind.toString())));
  }

  private static Effect done(OperationKind kind, String detail) {
    return new Effect.Report(new TrainingEvent.Answered(kind.toString(), true, detail));
  }

  private void assertCompletes() {
    work();
    assertThat(ended(true, null)).contains(Action.RELEASE, new Effect.Report(new TrainingEvent.Ended(RunState.COMPLETED)));
    assertThat(leader.hasEnded()).isTrue();
  }

  @Test
  void shouldRepeatTheJobWhenItsNodeIsLost() {
    work();
    assertThat(on(new JobSupervisor.Lost(attempt))).contains(Action.RELEASE);
    assertThat(run.state()).isEqualTo(RunState.RECOVERING);
    assertThat(ended(true, null)).as("a late report of the lost node").isEmpty();
    on(Timer.RETRY);
    assertCompletes();
    assertThat(run.record().recoveries().total()).isOne();
  }

  @Test
  void shouldGiveUpAJobThatLosesEveryNode() {
    while (!leader.hasEnded() && attempt <= RetryPolicy.DEFAULT.maxFailures()) {
      work();
      on(new JobSupervisor.Lost(attempt));
      on(Timer.RETRY);
    }
    assertThat(run.state()).isEqualTo(RunState.FAILED);
    assertThat(run.record().reason()).endsWith("node n1 was lost");
  }

  @Test
  void shouldNotRepeatAJobWithBadInput() {
    work();
    ended(false, new Failure(FailureKind.BAD_INPUT, "no folds", null));
    assertThat(run.state()).isEqualTo(RunState.FAILED);
    assertThat(run.record().reason()).isEqualTo("no folds");
  }

  @Test
  void shouldWaitWithoutLimitForAnEarlierAttempt() {
    for (int i = 0; i <= RetryPolicy.DEFAULT.maxFailures(); i++) {
      grantNode();
      ended(false, new Failure(FailureKind.OCCUPIED, "is in use", null));
      on(Timer.RETRY);
    }
    assertCompletes();
  }

  @Test
  void shouldKeepItsNodeUntilTheJobHasStoppedForAPause() {
    work();
    assertThat(request(OperationKind.PAUSE)).contains(new Effect.Tell(host, new JobProtocol.Stop("the run is paused")))
        .doesNotContain(Action.RELEASE);
    assertThat(ended(false, null)).containsExactly(new Effect.Unwatch(attempt), Action.RELEASE, done(OperationKind.PAUSE, "paused"));
    assertThat(request(OperationKind.RESUME)).contains(done(OperationKind.RESUME, ""), new Effect.Reserve(Demand.Work.ONE_PROCESS));
    assertCompletes();
  }

  @Test
  void shouldCompleteAJobThatAPauseCameTooLateFor() {
    work();
    request(OperationKind.PAUSE);
    ended(true, null);
    assertThat(run.state()).isEqualTo(RunState.COMPLETED);
  }

  @Test
  void shouldEndAStoppedRunAfterItsJob() {
    work();
    request(OperationKind.STOP);
    assertThat(run.state()).isEqualTo(RunState.STOPPING);
    assertThat(ended(false, null)).contains(done(OperationKind.STOP, "the run is stopped"));
  }

  @Test
  void shouldEndACancelledRunAtOnce() {
    work();
    assertThat(request(OperationKind.CANCEL)).contains(Action.RELEASE, done(OperationKind.CANCEL, "the run is cancelled"));
    assertThat(leader.hasEnded()).isTrue();
  }

  @Test
  void shouldGiveWayAlsoBeforeTheJobHasStarted() {
    grantNode();
    on(new JobSupervisor.FromNodes(new NodeProtocol.Changed("run x needs n1", Cause.PREEMPTED)));
    assertThat(started()).contains(new Effect.Tell(host, new JobProtocol.Stop("run x needs n1")));
    assertThat(ended(false, null))
        .containsExactly(new Effect.Unwatch(attempt), Action.RELEASE, new Effect.Reserve(Demand.Work.ONE_PROCESS));
    assertCompletes();
    assertThat(run.record().recoveries().total()).isZero();
  }

  @Test
  void shouldTryAgainIfTheNodeDoesNotStartTheJob() {
    grantNode();
    assertThat(on(Timer.START)).contains(Action.RELEASE);
    assertThat(started()).containsExactly(new Effect.Tell(host, new JobProtocol.Stop("another attempt has begun")));
    on(Timer.RETRY);
    assertCompletes();
  }

  @Test
  void shouldContinueTheJobOfAnEarlierLeadingNode() throws IOException {
    work();
    on(new JobSupervisor.FromScheduler(TrainingSupervisor.HandOver.HAND_OVER));
    close();
    begin();
    assertThat(run.state()).isEqualTo(RunState.RECOVERING);
    assertCompletes();
  }

  private List<Effect> call(JobProtocol.Report call) {
    return on(new JobSupervisor.FromHost(call));
  }

  private List<Effect> reserved(Member... members) {
    return on(new JobSupervisor.FromNodes(new NodeProtocol.Reserved(List.of(members))));
  }

  private void train() {
    work();
    JobProtocol.Train train = new JobProtocol.Train(attempt, "net", new RunOptions(TrainOptions.ofLoops(2), 0, true), true, 0);
    assertThat(call(train)).containsExactly(new Effect.Serve(1, train, "n1"));
  }

  @Test
  void shouldLetTheProcessGoOnAfterATrainingOnlyWhenTheRunHasItsNodeAgain() {
    train();
    assertThat(reserved(NODE, OTHER)).containsExactly(new Effect.ToShards(new NodeProtocol.Reserved(List.of(NODE, OTHER))));
    on(new JobSupervisor.FromShards(1, new TrainingEvent.Ended(RunState.COMPLETED)));
    assertThat(on(new JobSupervisor.ShardsStopped(1))).containsExactly(new Effect.Reserve(new Demand.Work(Footprint.UNKNOWN, 1, "n1")));
    assertThat(reserved(NODE)).containsExactly(new Effect.Tell(host, new JobProtocol.Done()));
  }

  @Test
  void shouldPauseOnlyAfterTheShardsHaveSaved() {
    train();
    assertThat(request(OperationKind.PAUSE)).contains(Action.SAVE_AND_STOP_SHARDS);
    assertThat(ended(false, null)).containsExactly(new Effect.Unwatch(attempt));
    assertThat(on(new JobSupervisor.ShardsStopped(1))).containsExactly(Action.RELEASE, done(OperationKind.PAUSE, "paused"));
  }

  @Test
  void shouldRepeatTheAttemptWhenItsShardsLoseANode() {
    train();
    assertThat(on(new JobSupervisor.FromShards(1, new TrainingEvent.Recovering(Failure.loss("n2 is lost"), Duration.ZERO))))
        .contains(Action.RELEASE);
    assertThat(on(new JobSupervisor.ShardsStopped(1))).isEmpty();
    on(Timer.RETRY);
    assertCompletes();
    assertThat(run.record().recoveries().total()).isOne();
  }

  @Test
  void shouldMoveTheProcessIfTheShardsGetOtherNodes() {
    train();
    assertThat(reserved(OTHER))
        .contains(Action.SAVE_AND_STOP_SHARDS, new Effect.Tell(host, new JobProtocol.Stop("n1 is needed elsewhere")));
    on(new JobSupervisor.ShardsStopped(1));
    assertThat(ended(false, null))
        .containsExactly(new Effect.Unwatch(attempt), Action.RELEASE, new Effect.Reserve(Demand.Work.ONE_PROCESS));
    assertThat(run.record().recoveries().total()).isZero();
  }

  private List<Effect> fromNodes(NodeProtocol.Answer answer) {
    return on(new JobSupervisor.FromNodes(answer));
  }

  /** Lets process 1 on n1 run task 0, and process 2 on n2 task 1. */
  private void runTasks(int count) {
    runTasks(TaskKind.NETWORKS, count);
  }

  private List<Effect> askForTasks(int process, TaskKind kind, int count) {
    return call(new JobProtocol.Ready(process, kind, "", count, IntStream.range(0, count).boxed().toList(), 1, 1));
  }

  private void runTasks(TaskKind kind, int count) {
    work();
    assertThat(askForTasks(attempt, kind, count)).contains(new Effect.Reserve(Demand.Work.ofTasks(count, "n1")));
    assertThat(fromNodes(new NodeProtocol.Planned(2))).contains(new Effect.Tell(host, new JobProtocol.RunTask(0, 1, "")));
    assertThat(joinOther()).contains(new Effect.Tell(otherHost, new JobProtocol.RunTask(1, 1, "")));
  }

  private List<Effect> joinOther() {
    assertThat(fromNodes(new NodeProtocol.Granted(OTHER))).contains(new Effect.Start(++attempt, OTHER, true));
    call(new JobProtocol.Started(attempt, otherHost));
    return call(JobProtocol.Ready.joining(attempt, 1));
  }

  private List<Effect> completeTask(int process, int task) {
    return call(new JobProtocol.TaskEnded(process, task, "task" + task, true, null));
  }

  /** Loses a process, and lets the time pass until its task may be tried again. */
  private void lose(int process) {
    on(new JobSupervisor.Lost(process));
    now = now.plusHours(1);
  }

  @Test
  void shouldInterruptOnlyTheTaskOfANodeThatIsReclaimed() {
    runTasks(2);
    assertThat(fromNodes(new NodeProtocol.Reclaimed("n2", "why"))).filteredOn(Effect.Tell.class::isInstance)
        .containsExactly(new Effect.Tell(otherHost, new JobProtocol.Stop("why")));
    assertThat(ended(false, null)).contains(new Effect.Resize(2, List.of("n2")));
    assertThat(completeTask(1, 0)).contains(new Effect.Tell(host, new JobProtocol.RunTask(1, 1, "")));
    assertThat(run.record().recoveries().total()).isZero();
  }

  @Test
  void shouldLetAnotherProcessCollectTheResultsIfTheFirstIsLost() {
    runTasks(2);
    lose(1);
    assertThat(run.state()).isEqualTo(RunState.RUNNING);
    assertThat(completeTask(2, 1)).contains(new Effect.Tell(otherHost, new JobProtocol.RunTask(0, 1, "")));
    assertThat(completeTask(2, 0)).contains(new Effect.Tell(otherHost, new JobProtocol.Done()));
    ended(true, null);
    assertThat(run.state()).isEqualTo(RunState.COMPLETED);
  }

  @Test
  void shouldGiveEachTaskItsOwnRetries() {
    runTasks(4);
    for (int task = 1; task <= 2; task++) {
      for (int i = 0; i < RetryPolicy.DEFAULT.maxFailures(); i++) {
        lose(attempt);
        assertThat(joinOther()).contains(new Effect.Tell(otherHost, new JobProtocol.RunTask(task, 1, "")));
      }
      completeTask(attempt, 1);
    }
    call(new JobProtocol.TaskStarted(attempt, 2, "fold3-seed1"));
    lose(attempt);
    assertThat(run.record().reason()).isEqualTo("fold3-seed1 has failed 11 times: node n2 was lost");
  }

  @Test
  void shouldWaitWithoutLimitForATaskWhoseProcessHangs() {
    runTasks(2);
    for (int i = 0; i <= RetryPolicy.DEFAULT.maxFailures(); i++) {
      assertThat(call(new JobProtocol.TaskEnded(2, 1, "task1", false, new Failure(FailureKind.OCCUPIED, "is in use", null))))
          .contains(new Effect.Wait(Timer.RETRY, JobLeader.OCCUPIED_WAIT));
      now = now.plus(JobLeader.OCCUPIED_WAIT);
      assertThat(on(Timer.RETRY)).containsExactly(new Effect.Tell(otherHost, new JobProtocol.RunTask(1, 1, "")));
    }
  }

  @Test
  void shouldPauseTasksThatHaveNoNode() {
    runTasks(2);
    lose(1);
    lose(2);
    assertThat(request(OperationKind.PAUSE)).contains(Action.RELEASE, done(OperationKind.PAUSE, "paused"));
  }

  @ParameterizedTest
  @CsvSource({"true, RECOVERING", "false, FAILED"})
  void shouldCountOnlyNewStagesAsProgress(boolean isNew, RunState expected) {
    while (!leader.hasEnded() && attempt <= 2 * RetryPolicy.DEFAULT.maxFailures()) {
      work();
      call(new JobProtocol.StageBegan(attempt, "reading"));
      call(new JobProtocol.StageBegan(attempt, "stage " + (isNew ? attempt : 0)));
      lose(attempt);
      on(Timer.RETRY);
    }
    assertThat(run.state()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"true, RUNNING", "false, FAILED"})
  void shouldGiveATaskItsRetriesBackOnlyForANewCheckpoint(boolean isNew, RunState expected) {
    runTasks(2);
    for (int outage = 0; outage < RetryPolicy.DEFAULT.maxFailures(); outage++) {
      call(new JobProtocol.CheckpointSaved(attempt, "study/fold2-seed1", isNew ? outage : 0));
      lose(attempt);
      joinOther();
    }
    lose(attempt);
    assertThat(run.state()).isEqualTo(expected);
  }

  @Test
  void shouldAdvanceAPilotRunWhoseOutagesAreMoreFrequentThanItsCheckpoints() {
    int saved = 0;
    for (int outage = 1; outage <= 20; outage++) {
      work();
      call(new JobProtocol.Train(attempt, "net/pilot", new RunOptions(TrainOptions.ofLoops(100), 0, true), false, 0));
      for (int loop : IntStream.rangeClosed(saved + 1, saved + 4).toArray()) {
        if (on(new JobSupervisor.FromShards(outage, new TrainingEvent.LoopCompleted(null))).contains(Action.SAVE_SHARDS)) {
          saved = loop;
          on(new JobSupervisor.FromShards(outage, new TrainingEvent.CheckpointSaved(loop)));
        }
      }
      on(new JobSupervisor.FromShards(outage, new TrainingEvent.Recovering(Failure.loss("connection reset"), Duration.ZERO)));
      on(Timer.RETRY);
    }
    assertThat(saved).isEqualTo(18);
    assertCompletes();
  }

  @Test
  void shouldFailForLackOfMemoryOnlyOnTheLargestNode() {
    reserved(OTHER);
    attempt++;
    assertThat(ended(false, NO_MEMORY)).endsWith(Action.RELEASE, RESERVE_LARGER);
    work();
    ended(false, NO_MEMORY);
    assertThat(run.state()).isEqualTo(RunState.FAILED);
  }

  @Test
  void shouldTryATaskOnALargerNodeAfterTheOthersHaveEnded() {
    runTasks(2);
    call(new JobProtocol.TaskEnded(2, 1, "task1", false, NO_MEMORY));
    ended(false, null);
    assertThat(completeTask(1, 0)).filteredOn(Effect.Tell.class::isInstance)
        .containsExactly(new Effect.Tell(host, new JobProtocol.Stop("the remaining tasks need a larger node")));
    assertThat(call(new JobProtocol.Ended(1, false, null))).endsWith(RESERVE_LARGER);
    assertCompletes();
  }

  @Test
  void shouldCollectTheResultsIfATaskLacksMemoryOnTheLargestNode() {
    runTasks(2);
    completeTask(2, 1);
    ended(false, null);
    assertThat(call(new JobProtocol.TaskEnded(1, 0, "task0", false, NO_MEMORY))).contains(new Effect.Tell(host, new JobProtocol.Done()));
  }

  @Test
  void shouldWaitIfACommandHasLockedTheDirectoryOfItsTasks() {
    runTasks(2);
    assertThat(ended(false, new Failure(FailureKind.OCCUPIED, "is in use", null)))
        .contains(Action.RELEASE, new Effect.Wait(Timer.RETRY, JobLeader.OCCUPIED_WAIT));
    assertThat(run.record().recoveries().total()).isZero();
  }

  @Test
  void shouldKeepAnIdleProcessForTheNextStepButGiveItsNodeBack() {
    runTasks(TaskKind.SESSIONS, 2);
    assertThat(completeTask(2, 1)).containsExactly(new Effect.Resize(1, List.of("n2")));
    assertThat(completeTask(1, 0)).containsExactly(new Effect.Tell(host, new JobProtocol.Done()));
    assertThat(askForTasks(1, TaskKind.PARTS, 3)).containsExactly(new Effect.Resize(3, List.of()));
    fromNodes(new NodeProtocol.Planned(2));
    assertThat(fromNodes(new NodeProtocol.Granted(OTHER))).containsExactly(new Effect.Tell(otherHost, new JobProtocol.RunTask(1, 1, "")));
  }

  @Test
  void shouldNotMindTheLossOfAnIdleProcess() {
    runTasks(TaskKind.SESSIONS, 2);
    completeTask(2, 1);
    assertThat(on(new JobSupervisor.Lost(2))).containsExactly(new Effect.Unwatch(2));
    assertThat(run.record().recoveries().total()).isZero();
  }

  @Test
  void shouldEndAnIdleProcessWhoseMemoryShardsNeed() {
    runTasks(TaskKind.SESSIONS, 2);
    completeTask(2, 1);
    completeTask(1, 0);
    assertThat(call(new JobProtocol.Train(1, "net", new RunOptions(TrainOptions.ofLoops(2), 0, true), true, 1)))
        .contains(new Effect.Tell(otherHost, new JobProtocol.Stop("shards need the memory")));
  }

  @ParameterizedTest
  @CsvSource({"SESSIONS, RECOVERING", "PARTS, FAILED"})
  void shouldRepeatTheAttemptWithoutItsFirstProcessAndCountOnlyStoredTasksAsProgress(TaskKind kind, RunState expected) {
    for (int outage = 0; outage <= RetryPolicy.DEFAULT.maxFailures(); outage++) {
      runTasks(kind, 3);
      completeTask(attempt, 1);
      assertThat(on(new JobSupervisor.Lost(attempt - 1))).contains(Action.RELEASE);
      on(Timer.RETRY);
    }
    assertThat(run.state()).isEqualTo(expected);
  }
}
