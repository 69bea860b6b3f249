package io.entrain.cluster.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cluster.placement.Demand;
import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.JobProtocol;
import io.entrain.cluster.run.FailureKind;
import io.entrain.cluster.run.RetryPolicy;
import io.entrain.cluster.run.RunOptions;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.run.operation.OperationKind;
import io.entrain.cluster.supervisor.JobSupervisor.Action;
import io.entrain.cluster.supervisor.JobSupervisor.Effect;
import io.entrain.job.task.TaskKind;
import io.entrain.training.TrainOptions;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests how the processes of a job share its tasks, through its leader. */
class JobWorkersTest extends LedJob {
  private static List<String> warnings(List<Effect> effects) {
    return effects.stream()
        .flatMap(effect -> effect instanceof Effect.Report(TrainingEvent.Warned warning) ? Stream.of(warning.message()) : Stream.empty())
        .toList();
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
    askForTasks(attempt, kind, count);
    assertThat(use.work()).isEqualTo(Demand.Work.ofTasks(count, kind.isStep() ? "n1" : ""));
    assertThat(offer(NODE)).contains(new Effect.Tell(host, new JobProtocol.RunTask(0, 1, "")));
    assertThat(joinOther()).contains(new Effect.Tell(otherHost, new JobProtocol.RunTask(1, 1, "")));
  }

  private List<Effect> joinOther() {
    assertThat(offer(NODE, OTHER)).contains(new Effect.Start(++attempt, OTHER, true));
    call(new JobProtocol.Started(attempt, otherHost));
    return call(JobProtocol.Ready.joining(attempt, 1));
  }

  private List<Effect> completeTask(int process, int task) {
    return call(new JobProtocol.TaskEnded(process, task, "task" + task, true, null));
  }

  @Test
  void shouldInterruptOnlyTheTaskOfANodeThatIsReclaimed() {
    runTasks(2);
    assertThat(reclaim("n2", "why", NODE)).filteredOn(Effect.Tell.class::isInstance)
        .containsExactly(new Effect.Tell(otherHost, new JobProtocol.Stop("why")));
    ended(false, null);
    assertThat(use.used()).containsExactly("n1");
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
  void shouldWaitWithoutLimitForATaskThatAnotherProcessHasLocked() {
    runTasks(2);
    for (int i = 0; i <= RetryPolicy.DEFAULT.maxFailures(); i++) {
      assertThat(call(new JobProtocol.TaskEnded(2, 1, "task1", false, new Failure(FailureKind.OCCUPIED, "is in use", null))))
          .noneMatch(Effect.Tell.class::isInstance);
      assertThat(pass(RetryPolicy.OCCUPIED_WAIT)).contains(new Effect.Tell(otherHost, new JobProtocol.RunTask(1, 1, "")));
    }
  }

  @ParameterizedTest
  @CsvSource({"1, 60", "20, 200"})
  void shouldGiveATaskThatHangsInALivingProcessToTheFirstOne(int firstTaskSeconds, int hangSeconds) {
    runTasks(TaskKind.PARTS, 2);
    pass(Duration.ofSeconds(firstTaskSeconds));
    completeTask(1, 0);
    assertThat(pass(Duration.ofSeconds(hangSeconds - firstTaskSeconds - 1))).isEmpty();
    List<Effect> effects = pass(Duration.ofSeconds(1));
    assertThat(effects).contains(new Effect.Tell(otherHost, new JobProtocol.Stop("a task hangs")));
    assertThat(warnings(effects))
        .containsExactly("the job goes on without one process: the process of the job on n2 was stopped, because a task hung");
    assertThat(pass(Duration.ofHours(1))).contains(new Effect.Tell(host, new JobProtocol.RunTask(1, 1, "")));
  }

  @Test
  void shouldLeaveALongTaskAloneWhileTheFirstProcessWorks() {
    runTasks(TaskKind.PARTS, 2);
    assertThat(pass(Duration.ofDays(1))).isEmpty();
  }

  @Test
  void shouldPauseTasksThatHaveNoNode() {
    runTasks(2);
    on(new JobSupervisor.Lost(1));
    on(new JobSupervisor.Lost(2));
    assertThat(request(OperationKind.PAUSE)).contains(Action.RELEASE, done(OperationKind.PAUSE, "paused"));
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

  @ParameterizedTest
  @EnumSource(TaskKind.class)
  void shouldGiveTheTaskOfAKilledProcessToAnotherAndLeaveOutItsNodeTheSecondTime(TaskKind kind) {
    runTasks(kind, 2);
    assertThat(warnings(ended(false, KILLED))).containsExactly("the job goes on without one process: " + KILLED.message());
    now = now.plusHours(1);
    joinOther();
    assertThat(warnings(ended(false, KILLED))).endsWith("n2 is left out of this job, which has failed there 2 times");
    assertThat(use.leftOut()).containsOnlyKeys("n2");
    assertThat(pass(Duration.ofHours(1))).noneMatch(Effect.Start.class::isInstance);
    assertThat(completeTask(1, 0)).contains(new Effect.Tell(host, new JobProtocol.RunTask(1, 1, "")));
    assertThat(completeTask(1, 1)).contains(new Effect.Tell(host, new JobProtocol.Done()));
    assertThat(run.state()).isEqualTo(RunState.RUNNING);
  }

  @ParameterizedTest
  @EnumSource(TaskKind.class)
  void shouldGoOnIfAFurtherProcessCannotStart(TaskKind kind) {
    work();
    askForTasks(attempt++, kind, 2);
    offer(NODE, OTHER);
    assertThat(warnings(ended(false, new Failure(FailureKind.BAD_INPUT, "it was updated", null))))
        .containsExactly("the job goes on without one process: the process of the job on n2 has failed: it was updated");
    assertThat(run.state()).isEqualTo(RunState.RUNNING);
  }

  @Test
  void shouldFailIfANetworkFailsInAFurtherProcess() {
    runTasks(2);
    ended(false, new Failure(FailureKind.BAD_INPUT, "no folds", null));
    assertThat(run.record().reason()).isEqualTo("no folds");
  }

  @Test
  void shouldLeaveOutANodeThatCompletesNoneOfItsTasks() {
    runTasks(TaskKind.PARTS, 5);
    call(new JobProtocol.TaskEnded(2, 1, "part 2", false, null));
    assertThat(call(new JobProtocol.TaskEnded(2, 2, "part 3", false, null))).noneMatch(Effect.Tell.class::isInstance);
    assertThat(use.leftOut()).containsOnlyKeys("n2");
  }

  @Test
  void shouldNotWaitForAProcessThatIsStillStartingAtTheEndOfAStep() {
    work();
    askForTasks(1, TaskKind.SESSIONS, 2);
    assertThat(offer(NODE, OTHER)).contains(new Effect.Start(2, OTHER, true));
    completeTask(1, 0);
    assertThat(completeTask(1, 1)).contains(new Effect.Tell(host, new JobProtocol.Done()));
  }

  @Test
  void shouldCollectTheResultsIfATaskLacksMemory() {
    runTasks(2);
    completeTask(2, 1);
    ended(false, null);
    assertThat(call(new JobProtocol.TaskEnded(1, 0, "task0", false, NO_MEMORY))).contains(new Effect.Tell(host, new JobProtocol.Done()));
  }

  @Test
  void shouldWaitIfACommandHasLockedTheDirectoryOfItsTasks() {
    runTasks(2);
    assertThat(ended(false, new Failure(FailureKind.OCCUPIED, "is in use", null)))
        .contains(Action.RELEASE);
    assertThat(run.record().recoveries().total()).isZero();
  }

  @Test
  void shouldKeepAnIdleProcessForTheNextStepButGiveItsNodeBack() {
    runTasks(TaskKind.SESSIONS, 2);
    assertThat(completeTask(2, 1)).containsExactly(new Effect.Use(use));
    assertThat(use.used()).containsExactly("n1");
    assertThat(use.work().maxNodes()).isOne();
    assertThat(completeTask(1, 0)).containsExactly(new Effect.Tell(host, new JobProtocol.Done()));
    assertThat(askForTasks(1, TaskKind.PARTS, 3)).containsExactly(new Effect.Use(use));
    assertThat(offer(NODE, OTHER)).contains(new Effect.Tell(otherHost, new JobProtocol.RunTask(1, 1, "")))
        .noneMatch(Effect.Start.class::isInstance);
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
      pass(Duration.ofHours(1));
    }
    assertThat(run.state()).isEqualTo(expected);
  }
}
