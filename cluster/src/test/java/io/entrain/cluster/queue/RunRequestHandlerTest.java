package io.entrain.cluster.queue;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.ActorRef;
import io.entrain.cluster.protocol.ControlProtocol;
import io.entrain.cluster.protocol.ControlProtocol.Reason;
import io.entrain.cluster.protocol.ControlProtocol.Refused;
import io.entrain.cluster.protocol.OperationView;
import io.entrain.cluster.protocol.Requester;
import io.entrain.cluster.protocol.RunView;
import io.entrain.cluster.run.RunId;
import io.entrain.cluster.run.RunOptions;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.run.operation.Operation;
import io.entrain.cluster.run.operation.OperationKind;
import io.entrain.cluster.run.operation.OperationLog;
import io.entrain.training.TrainOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RunRequestHandlerTest {
  private final TestInbox<ControlProtocol.Reply> client = TestInbox.create();

  @TempDir
  Path root;

  private RunRequestHandler handler;

  @BeforeEach
  void createDirectories() throws IOException {
    for (String name : new String[] {"data", "other"}) {
      Files.createDirectory(root.resolve(name));
      Files.writeString(root.resolve(name).resolve("entrain.conf"), "seed = 1\n");
    }
    handler = new RunRequestHandler(
        QueuedRuns.queue(root), new EventFeed(null, 0, (_, _) -> {}, ActorRef::tell), new OperationLog("test", 10, List.of(), _ -> {}),
        ActorRef::tell);
  }

  private ControlProtocol.Reply ask(Function<ActorRef<ControlProtocol.Reply>, ControlProtocol.Request> request) {
    handler.answer(request.apply(client.getRef()), Map.of());
    return client.receiveMessage();
  }

  private ControlProtocol.Reply submit(String key, String directory) {
    RunOptions settings = new RunOptions(TrainOptions.ofLoops(10), 0);
    return ask(replyTo -> new ControlProtocol.Submit(key, directory, settings, 0, 0, Requester.CLUSTER, replyTo));
  }

  private RunView submitted() {
    return ((ControlProtocol.Submitted) submit("key", "data")).run();
  }

  private ControlProtocol.Reply operate(String run, OperationKind kind, String key) {
    return ask(replyTo -> new ControlProtocol.Operate(run, kind, key, Requester.CLUSTER, replyTo));
  }

  private RunState state(String run) {
    return ((ControlProtocol.Run) ask(replyTo -> new ControlProtocol.GetRun(run, replyTo))).run().state();
  }

  private static void assertRefused(ControlProtocol.Reply reply, Reason reason) {
    assertThat(reply)
        .isInstanceOfSatisfying(Refused.class, refused -> assertThat(refused.reason()).as(refused.message()).isEqualTo(reason));
  }

  @Test
  void shouldStartOneRunForRepeatedSubmissions() {
    RunView run = submitted();
    assertThat(submit("key", "data")).isEqualTo(new ControlProtocol.Submitted(run, false));
  }

  @ParameterizedTest
  @CsvSource({"key, other, CONFLICT", "new, ../data, INVALID", "new, none, INVALID"})
  void shouldRefuseASubmission(String key, String directory, Reason reason) {
    submitted();
    assertRefused(submit(key, directory), reason);
  }

  @ParameterizedTest
  @ValueSource(strings = {"20261124-120000-00000001", "../data", ""})
  void shouldNotFindAnUnknownRun(String run) {
    assertRefused(ask(replyTo -> new ControlProtocol.GetRun(run, replyTo)), Reason.NOT_FOUND);
  }

  @Test
  void shouldOperateOnAQueuedRunAtOnce() {
    String run = submitted().id();
    OperationView operation = ((ControlProtocol.OperationIs) operate(run, OperationKind.STOP, null)).operation();
    assertThat(operation.state()).isEqualTo(Operation.State.DONE);
    assertThat(state(run)).isEqualTo(RunState.STOPPED);
  }

  @Test
  void shouldExecuteAnOperationOnceForAKey() {
    String run = submitted().id();
    ControlProtocol.Reply first = operate(run, OperationKind.STOP, "once");
    operate(run, OperationKind.RESUME, null);
    assertThat(operate(run, OperationKind.STOP, "once")).isEqualTo(first);
    assertThat(state(run)).isEqualTo(RunState.QUEUED);
  }

  /** The leading node was lost after it had accepted the operation. */
  @Test
  void shouldContinueWithOperationsOfAnEarlierLeadingNode() {
    RunView run = submitted();
    OperationLog earlier = new OperationLog("earlier", 10, List.of(), _ -> {});
    earlier.begin("key", OperationKind.STOP, new RunId(run.id()), run.times().submitted());
    OperationLog operations = new OperationLog("test", 10, earlier.pending(), _ -> {});
    handler =
        new RunRequestHandler(QueuedRuns.queue(root), new EventFeed(null, 0, (_, _) -> {}, ActorRef::tell), operations, ActorRef::tell);
    handler.continueOperations(Map.of());
    assertThat(state(run.id())).isEqualTo(RunState.STOPPED);
    assertThat(operations.pending()).isEmpty();
  }

  private ControlProtocol.Submitted submitAs(String person, int nodes) {
    RunOptions settings = new RunOptions(TrainOptions.ofLoops(10), 0);
    return (ControlProtocol.Submitted) ask(
        replyTo -> new ControlProtocol.Submit("key", "data", settings, 0, nodes, new Requester(person, true), replyTo));
  }

  private ControlProtocol.Reply cancel(String run, Requester requester) {
    return ask(replyTo -> new ControlProtocol.Operate(run, OperationKind.CANCEL, null, requester, replyTo));
  }

  @Test
  void shouldKeepTheNodesOfTheFirstSubmissionAndTheKeysOfPeopleApart() {
    submitAs("ada", 2);
    assertThat(submitAs("bob", 1).created()).isTrue();
    ControlProtocol.Submitted again = submitAs("ada", 1);
    assertThat(again.created()).isFalse();
    assertThat(again.run().sharing()).extracting("owner", "nodes").containsExactly("ada", 2);
  }

  @Test
  void shouldLetAPersonalTokenChangeOnlyItsOwnRuns() {
    String run = submitAs("ada", 0).run().id();
    Requester bob = new Requester("bob", true);
    assertRefused(cancel(run, bob), Reason.FORBIDDEN);
    assertRefused(ask(replyTo -> new ControlProtocol.Prioritise(run, 1, bob, replyTo)), Reason.FORBIDDEN);
    assertThat(state(run)).isEqualTo(RunState.QUEUED);
    cancel(run, new Requester("ada", true));
    assertThat(state(run)).isEqualTo(RunState.CANCELLED);
  }

  @Test
  void shouldSayWhoHasSubmittedAndWhoHasCancelledARun() {
    String run = submitAs("ada", 0).run().id();
    cancel(run, new Requester("bob", false));
    assertThat(((ControlProtocol.Events) ask(replyTo -> new ControlProtocol.GetEvents(run, 0, 10, 0, replyTo))).events()).extracting("text")
        .containsExactly("submitted for data (by ada)", "the run is cancelled (by bob)");
    cancel(run, new Requester("eve", false));
    assertThat(((ControlProtocol.Run) ask(replyTo -> new ControlProtocol.GetRun(run, replyTo))).run().sharing().changedBy())
        .isEqualTo("bob");
  }

  @Test
  void shouldRefuseACheckpointOfARunThatIsNotTrained() {
    assertRefused(operate(submitted().id(), OperationKind.CHECKPOINT, null), Reason.INVALID);
  }
}
