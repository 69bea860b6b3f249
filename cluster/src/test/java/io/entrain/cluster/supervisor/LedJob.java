package io.entrain.cluster.supervisor;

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
import io.entrain.cluster.supervisor.JobSupervisor.Action;
import io.entrain.cluster.supervisor.JobSupervisor.Effect;
import io.entrain.cluster.supervisor.JobSupervisor.Tick;
import io.entrain.training.TrainOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A {@link JobLeader} with the record of its run, and the messages that tests send to it. */
abstract class LedJob {
  static final Member NODE = new Member(NodeFacts.alone("n1", 1, 1), null);
  static final Member OTHER = new Member(NodeFacts.alone("n2", 1, 1), null);
  static final Failure NO_MEMORY = new Failure(FailureKind.OUT_OF_MEMORY, "out of memory", null);
  static final Failure KILLED = new Failure(FailureKind.PROCESS_LOST, "the process of the job on n2 was killed", null);
  static final RunEntry ENTRY = new RunEntry(
      RunId.create(Instant.EPOCH, new SplittableRandom(1)),
      new RunRequest(new SubmitKey("key"), "net", null, RunOptions.of(Job.Fit.of("s.h5")), 0, ""),
      1, Instant.EPOCH);

  final ActorRef<JobProtocol.Command> host = TestInbox.<JobProtocol.Command>create().getRef();
  final ActorRef<JobProtocol.Command> otherHost = TestInbox.<JobProtocol.Command>create().getRef();

  @TempDir
  Path directory;

  SubmittedRun run;
  JobLeader leader;
  int attempt;
  NodeProtocol.Use use;
  int offers;
  Duration now = Duration.ZERO;

  @BeforeEach
  void begin() throws IOException {
    Files.createDirectories(directory.resolve(RunRequest.JOB_FOLDER));
    run = new SubmittedRun(directory, ENTRY, "leader", _ -> false, _ -> {});
    leader = new JobLeader(run, RetryPolicy.DEFAULT);
    attempt = 0;
    assertThat(on(Tick.TICK)).anyMatch(Effect.Use.class::isInstance);
  }

  @AfterEach
  void close() {
    run.close();
  }

  List<Effect> on(JobSupervisor.Command command) {
    List<Effect> effects = leader.on(command, now);
    effects.stream().filter(Effect.Use.class::isInstance).forEach(effect -> use = ((Effect.Use) effect).request());
    return effects;
  }

  List<Effect> pass(Duration time) {
    now = now.plus(time);
    return on(Tick.TICK);
  }

  List<Effect> offer(Member... nodes) {
    return fromNodes(new NodeProtocol.Offer(++offers, use.stage(), List.of(nodes), 2, Map.of()));
  }

  List<Effect> reclaim(String node, String reason, Member... others) {
    return fromNodes(
        new NodeProtocol.Offer(++offers, use.stage(), List.of(others), 1, Map.of(node, new NodeProtocol.Changed(reason, Cause.PROGRESS))));
  }

  void grantNode() {
    assertThat(offer(NODE))
        .contains(new Effect.Start(++attempt, NODE, false));
  }

  List<Effect> started() {
    return on(new JobSupervisor.FromHost(new JobProtocol.Started(attempt, host)));
  }

  void work() {
    grantNode();
    started();
  }

  List<Effect> ended(boolean complete, Failure failure) {
    return on(new JobSupervisor.FromHost(new JobProtocol.Ended(attempt, complete, failure)));
  }

  List<Effect> request(OperationKind kind) {
    return on(new JobSupervisor.FromScheduler(new TrainingSupervisor.Request(kind, kind.toString())));
  }

  static Effect done(OperationKind kind, String detail) {
    return new Effect.Report(new TrainingEvent.Answered(kind.toString(), true, detail));
  }

  void assertCompletes() {
    work();
    assertThat(ended(true, null)).contains(Action.RELEASE, new Effect.Report(new TrainingEvent.Ended(RunState.COMPLETED)));
    assertThat(leader.hasEnded()).isTrue();
  }

  List<Effect> call(JobProtocol.Report call) {
    return on(new JobSupervisor.FromHost(call));
  }

  List<Effect> reserved(Member... members) {
    return on(new JobSupervisor.FromNodes(new NodeProtocol.Reserved(List.of(members))));
  }

  void train() {
    work();
    JobProtocol.Train train = new JobProtocol.Train(attempt, "net", new RunOptions(TrainOptions.ofLoops(2), 0, true), true, 0);
    assertThat(call(train)).containsExactly(new Effect.Serve(1, train, "n1"));
  }

  List<Effect> fromNodes(NodeProtocol.Answer answer) {
    return on(new JobSupervisor.FromNodes(answer));
  }

  /** Loses a process, and lets the time pass until its task may be tried again. */
  void lose(int process) {
    on(new JobSupervisor.Lost(process));
    offer(process == 1 ? OTHER : NODE);
    now = now.plusHours(1);
  }
}
