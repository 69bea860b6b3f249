package io.entrain.cluster.queue;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import io.entrain.cluster.protocol.ControlProtocol;
import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.RunView;
import io.entrain.cluster.run.FailureKind;
import io.entrain.cluster.run.RunCommand;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.run.operation.Operation;
import io.entrain.cluster.run.operation.OperationKind;
import io.entrain.cluster.run.operation.OperationLog;
import io.entrain.cluster.run.store.RunEntry;
import io.entrain.cluster.supervisor.TrainingEvent;
import io.entrain.cluster.supervisor.TrainingSupervisor;
import io.entrain.training.experiment.ExperimentIdentity;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ActiveRunTest {
  private final ActorTestKit kit = ActorTestKit.create();
  private final OperationLog operations = new OperationLog("test", 10, List.of(), _ -> {});

  @TempDir
  Path root;

  @AfterEach
  void shutDown() {
    kit.shutdownTestKit();
  }

  private String begin(RunEntry entry, OperationKind kind) {
    return operations.begin(null, kind, entry.id(), entry.submitted()).id();
  }

  @Test
  void shouldFailOperationsThatTheSupervisorDidNotAnswer() {
    RunEntry entry = QueuedRuns.submit(root, "1");
    TestProbe<TrainingSupervisor.Command> supervisor = kit.createTestProbe();
    ActiveRun run = new ActiveRun(
        entry, root, supervisor.ref(), QueuedRuns.queue(root), new EventFeed(null, 0, (_, _) -> {}, ActorRef::tell), operations);
    String answered = begin(entry, OperationKind.PAUSE);
    String tooLate = begin(entry, OperationKind.CHECKPOINT);
    run.request(OperationKind.PAUSE, answered);
    run.request(OperationKind.CHECKPOINT, tooLate);
    run.onEvent(new TrainingEvent.Answered(answered, true, "paused"));
    run.failPending();
    assertThat(operations.find(answered)).map(Operation::state).contains(Operation.State.DONE);
    assertThat(operations.find(tooLate)).map(Operation::state).contains(Operation.State.FAILED);
  }

  /** Its supervisor could not write to the disk that it has failed. */
  @Test
  void shouldShowAFailureThatIsNotOnDiskUntilTheRunIsResumed() {
    RunEntry entry = QueuedRuns.submit(root, "1");
    RunQueue queue = QueuedRuns.queue(root);
    ActiveRun run =
        new ActiveRun(
            entry, root.resolve("1"), kit.<TrainingSupervisor.Command>createTestProbe().ref(), queue,
            new EventFeed(null, 0, (_, _) -> {}, ActorRef::tell),
            operations);
    queue.change(entry, RunCommand.START, "");
    run.onEvent(new TrainingEvent.Failed(new Failure(FailureKind.STORAGE_FULL, "no space left", null)));
    RunView shown = queue.view(queue.find(entry.id().value()).orElseThrow());
    assertThat(shown.state()).isEqualTo(RunState.FAILED);
    assertThat(shown.progress().reason()).isEqualTo("no space left");
    assertThat(QueuedRuns.next(QueuedRuns.queue(root))).as("to be trained by another leading node").isEmpty();
    queue.change(entry, RunCommand.RESUME, "");
    assertThat(QueuedRuns.next(queue)).map(RunEntry::id).contains(entry.id());
  }

  @Test
  void shouldEndAsLostAndWriteNothingWhenTheDirectoryHoldsAnotherExperiment() {
    RunEntry entry = QueuedRuns.submit(root, "1");
    Path directory = root.resolve("1");
    RunQueue queue = QueuedRuns.queue(root);
    EventFeed events = new EventFeed(null, 0, (_, _) -> {}, ActorRef::tell);
    ActiveRun run = new ActiveRun(entry, directory, kit.<TrainingSupervisor.Command>createTestProbe().ref(), queue, events, operations);
    ExperimentIdentity.create(directory);
    run.onEvent(new TrainingEvent.Failed(new Failure(FailureKind.CLAIM_LOST, "fenced", null)));
    TestProbe<ControlProtocol.Reply> client = kit.createTestProbe();
    events.answer(new ControlProtocol.GetEvents(entry.id().value(), 0, 10, 0, client.ref()), null);
    assertThat(client.expectMessageClass(ControlProtocol.Events.class).events()).extracting("state").containsExactly(RunState.LOST);
    assertThat(queue.view(entry).progress().reason()).contains("no longer holds the experiment");
    assertThat(directory.resolve(EventLog.FILE)).doesNotExist();
  }
}
