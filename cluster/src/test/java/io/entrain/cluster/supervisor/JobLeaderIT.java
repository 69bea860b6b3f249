package io.entrain.cluster.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cluster.placement.Demand;
import io.entrain.cluster.placement.NodeProtocol;
import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.JobProtocol;
import io.entrain.cluster.run.FailureKind;
import io.entrain.cluster.run.RetryPolicy;
import io.entrain.cluster.run.RunOptions;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.run.operation.OperationKind;
import io.entrain.cluster.supervisor.JobSupervisor.Action;
import io.entrain.cluster.supervisor.JobSupervisor.Effect;
import io.entrain.training.TrainOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobLeaderIT extends LedJob {
  @Test
  void shouldRepeatTheJobWhenItsNodeIsLost() {
    work();
    assertThat(on(new JobSupervisor.Lost(attempt))).contains(Action.RELEASE);
    assertThat(run.state()).isEqualTo(RunState.RECOVERING);
    assertThat(ended(true, null)).as("a late report of the lost node").isEmpty();
    pass(Duration.ofHours(1));
    assertCompletes();
    assertThat(run.record().recoveries().total()).isOne();
  }

  @Test
  void shouldGiveUpAJobThatLosesEveryNode() {
    while (!leader.hasEnded() && attempt <= RetryPolicy.DEFAULT.maxFailures()) {
      work();
      on(new JobSupervisor.Lost(attempt));
      pass(Duration.ofHours(1));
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
      pass(Duration.ofHours(1));
    }
    assertCompletes();
  }

  @Test
  void shouldKeepItsNodeUntilTheJobHasStoppedForAPause() {
    work();
    assertThat(request(OperationKind.PAUSE)).contains(new Effect.Tell(host, new JobProtocol.Stop("the run is paused")))
        .doesNotContain(Action.RELEASE);
    assertThat(ended(false, null)).containsExactly(new Effect.Unwatch(attempt), Action.RELEASE, done(OperationKind.PAUSE, "paused"));
    assertThat(request(OperationKind.RESUME)).contains(done(OperationKind.RESUME, ""));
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
    assertThat(request(OperationKind.CANCEL)).contains(
        new Effect.Tell(host, new JobProtocol.Stop("the node is released", true)), Action.RELEASE,
        done(OperationKind.CANCEL, "the run is cancelled"));
    assertThat(leader.hasEnded()).isTrue();
  }

  @Test
  void shouldGiveWayAlsoBeforeTheJobHasStarted() {
    grantNode();
    reclaim("n1", "run x needs n1");
    assertThat(started()).contains(new Effect.Tell(host, new JobProtocol.Stop("run x needs n1")));
    assertThat(ended(false, null)).startsWith(new Effect.Unwatch(attempt), Action.RELEASE);
    assertCompletes();
    assertThat(run.record().recoveries().total()).isZero();
  }

  @Test
  void shouldTryAgainIfTheNodeDoesNotStartTheJob() {
    grantNode();
    assertThat(pass(JobWorkers.MAX_START_TIME)).contains(Action.RELEASE);
    assertThat(started()).containsExactly(new Effect.Tell(host, new JobProtocol.Stop("another attempt has begun")));
    pass(Duration.ofHours(1));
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

  @Test
  void shouldLetTheProcessGoOnAfterATrainingAndGiveUpTheOtherNodes() {
    train();
    assertThat(reserved(NODE, OTHER)).containsExactly(new Effect.ToShards(new NodeProtocol.Reserved(List.of(NODE, OTHER))));
    on(new JobSupervisor.FromShards(1, new TrainingEvent.Ended(RunState.COMPLETED)));
    assertThat(on(new JobSupervisor.ShardsStopped(1)))
        .containsExactly(new Effect.Tell(host, new JobProtocol.Done()), new Effect.Use(use));
    assertThat(use.work()).isEqualTo(Demand.Work.ofProcess("n1"));
    assertThat(use.used()).containsExactly("n1");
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
    pass(Duration.ofHours(1));
    assertCompletes();
    assertThat(run.record().recoveries().total()).isOne();
  }

  @Test
  void shouldMoveTheProcessIfTheShardsGetOtherNodes() {
    train();
    assertThat(reserved(OTHER))
        .contains(Action.SAVE_AND_STOP_SHARDS, new Effect.Tell(host, new JobProtocol.Stop("n1 is needed elsewhere")));
    on(new JobSupervisor.ShardsStopped(1));
    assertThat(ended(false, null)).startsWith(new Effect.Unwatch(attempt), Action.RELEASE);
    assertThat(run.record().recoveries().total()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"true, RECOVERING", "false, FAILED"})
  void shouldCountOnlyNewStagesAsProgress(boolean isNew, RunState expected) {
    while (!leader.hasEnded() && attempt <= 2 * RetryPolicy.DEFAULT.maxFailures()) {
      work();
      call(new JobProtocol.StageBegan(attempt, "reading"));
      call(new JobProtocol.StageBegan(attempt, "stage " + (isNew ? attempt : 0)));
      lose(attempt);
      pass(Duration.ofHours(1));
    }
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
      pass(Duration.ofHours(1));
    }
    assertThat(saved).isEqualTo(18);
    assertCompletes();
  }

  @Test
  void shouldFailForLackOfMemory() {
    work();
    ended(false, NO_MEMORY);
    assertThat(run.record().reason()).isEqualTo(NO_MEMORY.message());
  }

  @Test
  void shouldRepeatAJobWhoseFirstProcessIsKilledUntilItsNodeIsLeftOut() {
    for (int failure = 0; failure < JobWorkers.MAX_FAILURES_OF_NODE; failure++) {
      assertThat(use.leftOut()).isEmpty();
      work();
      ended(false, KILLED);
      pass(Duration.ofHours(1));
    }
    assertThat(use.leftOut().get("n1")).endsWith(KILLED.message());
    assertThat(offer(NODE, OTHER)).contains(new Effect.Start(attempt + 1, OTHER, false));
  }

  @Test
  void shouldIgnoreAnOfferForAnEarlierAttempt() {
    int stage = use.stage();
    work();
    on(new JobSupervisor.Lost(attempt));
    pass(Duration.ofHours(1));
    assertThat(fromNodes(new NodeProtocol.Offer(++offers, stage, List.of(NODE), 1, Map.of()))).noneMatch(Effect.Start.class::isInstance);
  }

  @Test
  void shouldRemoveTheFilesOfTheTasksOfAPausedJobThatIsCancelled() {
    work();
    request(OperationKind.PAUSE);
    assertThat(ended(false, null)).doesNotContain(Action.REMOVE_TASK_FILES);
    assertThat(request(OperationKind.CANCEL)).contains(Action.REMOVE_TASK_FILES);
  }
}
