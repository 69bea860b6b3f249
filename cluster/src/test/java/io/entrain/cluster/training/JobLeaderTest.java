package io.entrain.cluster.training;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.ActorRef;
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
import io.entrain.job.Share;
import io.entrain.training.TrainOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JobLeaderTest {
  private static final Member NODE = new Member(NodeFacts.alone("n1", 1, 1), null);
  private static final Member OTHER = new Member(NodeFacts.alone("n2", 1, 1), null);
  private static final RunEntry ENTRY = new RunEntry(
      RunId.create(Instant.EPOCH, new SplittableRandom(1)), new RunRequest(new SubmitKey("key"), "net", RunOptions.of(Job.Fit.of("s.h5"))),
      1, Instant.EPOCH);

  private final ActorRef<JobProtocol.Command> host = TestInbox.<JobProtocol.Command>create().getRef();

  @TempDir
  Path directory;

  private SubmittedRun run;
  private JobLeader leader;
  private int attempt;

  @BeforeEach
  void begin() throws IOException {
    Files.createDirectories(directory.resolve(RunRequest.JOB_FOLDER));
    run = new SubmittedRun(directory, ENTRY, "leader", _ -> false, _ -> {});
    leader = new JobLeader(run, RetryPolicy.DEFAULT);
    attempt = 0;
    assertThat(on(Timer.RETRY)).contains(new Effect.Reserve(1, ""));
  }

  @AfterEach
  void close() {
    run.close();
  }

  private List<Effect> on(JobSupervisor.Command command) {
    return leader.on(command, Duration.ZERO);
  }

  private void grantNode() {
    assertThat(on(new JobSupervisor.FromNodes(new NodeProtocol.Reserved(List.of(NODE))))).contains(new Effect.Start(++attempt, NODE, null));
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
    assertThat(ended(false, null)).containsExactly(Action.RELEASE, done(OperationKind.PAUSE, "paused"));
    assertThat(request(OperationKind.RESUME)).contains(done(OperationKind.RESUME, ""), new Effect.Reserve(1, ""));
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
    assertThat(ended(false, null)).containsExactly(Action.RELEASE, new Effect.Reserve(1, ""));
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
    JobProtocol.Train train = new JobProtocol.Train(attempt, "net", new RunOptions(TrainOptions.ofLoops(2), 0, true), true);
    assertThat(call(train)).containsExactly(new Effect.Serve(1, train, "n1"));
  }

  @Test
  void shouldLetTheProcessGoOnAfterATrainingOnlyWhenTheRunHasItsNodeAgain() {
    train();
    assertThat(reserved(NODE, OTHER)).containsExactly(new Effect.ToShards(new NodeProtocol.Reserved(List.of(NODE, OTHER))));
    on(new JobSupervisor.FromShards(1, new TrainingEvent.Ended(RunState.COMPLETED)));
    assertThat(on(new JobSupervisor.ShardsStopped(1))).containsExactly(new Effect.Reserve(1, "n1"));
    assertThat(reserved(NODE)).containsExactly(new Effect.Tell(host, new JobProtocol.Done(1)));
  }

  @Test
  void shouldPauseOnlyAfterTheShardsHaveSaved() {
    train();
    assertThat(request(OperationKind.PAUSE)).contains(Action.SAVE_AND_STOP_SHARDS);
    assertThat(ended(false, null)).isEmpty();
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
    assertThat(ended(false, null)).containsExactly(Action.RELEASE, new Effect.Reserve(1, ""));
    assertThat(run.record().recoveries().total()).isZero();
  }

  @Test
  void shouldGiveSharesToOtherNodesAndWaitForThem() {
    work();
    assertThat(call(new JobProtocol.Divide(attempt, 5))).containsExactly(new Effect.Reserve(5, "n1"));
    assertThat(reserved(NODE, OTHER))
        .contains(new Effect.Start(attempt + 1, OTHER, new Share(1, 2)), new Effect.Tell(host, new JobProtocol.Done(2)));
    assertThat(call(new JobProtocol.Gather(attempt))).isEmpty();
    assertThat(call(new JobProtocol.Ended(attempt + 1, true, null))).containsExactly(new Effect.Reserve(1, "n1"));
    assertThat(reserved(NODE)).containsExactly(new Effect.Tell(host, new JobProtocol.Done(1)));
  }
}
