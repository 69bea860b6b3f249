package io.entrain.cluster.job;

import static org.assertj.core.api.Assertions.assertThat;
import static picocli.CommandLine.populateCommand;

import akka.actor.typed.ActorRef;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.entrain.ConvertOptions;
import io.entrain.Entrain;
import io.entrain.cluster.SmallNetwork;
import io.entrain.cluster.delivery.LossySerializer;
import io.entrain.cluster.delivery.UnreliableMessages;
import io.entrain.cluster.link.TcpProxy;
import io.entrain.cluster.node.TestCluster;
import io.entrain.cluster.node.TestCluster.TestNode;
import io.entrain.cluster.protocol.ControlProtocol;
import io.entrain.cluster.protocol.JobProtocol;
import io.entrain.cluster.protocol.Requester;
import io.entrain.cluster.protocol.RunView;
import io.entrain.cluster.protocol.ShardProtocol;
import io.entrain.cluster.run.Job;
import io.entrain.cluster.run.RunOptions;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.run.operation.OperationKind;
import io.entrain.cluster.transfer.FileTree;
import io.entrain.files.Json;
import io.entrain.files.RunLock;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.fit.design.DesignOverrides;
import io.entrain.job.JobContext;
import io.entrain.job.JobListener;
import io.entrain.job.PerturbJob;
import io.entrain.job.TestJob;
import io.entrain.job.fit.FitJob;
import io.entrain.job.sweep.SweepJob;
import io.entrain.request.FitRequest;
import io.entrain.request.FitSpec;
import io.entrain.request.PerturbRequest;
import io.entrain.request.SweepRequest;
import io.entrain.request.TestRequest;
import io.entrain.training.checkpoint.RestorePoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs trainings and jobs on two nodes of this process, which lose the first message of each kind, and compares their files with those of
 * the same work without a cluster. Node b leads, while node a gets the requests and runs the jobs, so that all messages cross the network.
 */
class LostMessagesIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final JobContext ALONE = JobContext.local(1, JobListener.NONE);
  /** A node sends these only to itself. */
  private static final List<String> LOCAL_KINDS =
      Stream.of(ShardProtocol.AwaitIdle.class, ShardProtocol.Idle.class, ControlProtocol.HandOver.class).map(Class::getName).toList();

  @TempDir
  Path folder;
  private TestNode node;

  /** Pilot runs would send no further kind of message. */
  @BeforeEach
  void shortenFits() {
    System.setProperty(DesignOverrides.PROPERTY, "calibration=false,max_test_trials=4");
  }

  @AfterEach
  void restoreFits() {
    System.clearProperty(DesignOverrides.PROPERTY);
    System.clearProperty(SupervisorClient.SHARDED_TRIALS);
  }

  @Test
  void shouldGiveTheBitsOfOneProcessAlthoughEachKindOfMessageIsLostOnce() throws Exception {
    Path root = Files.createDirectory(folder.resolve("root"));
    int port = TestCluster.freePort();
    int dataPort = TestCluster.freePort();
    try (TcpProxy actors = proxy(port);
        TcpProxy spikes = proxy(dataPort);
        TestCluster cluster = new TestCluster(root, folder.resolve("token"), LossySerializer.SETTINGS)) {
      resetConnections(actors, spikes);
      cluster.start(
          "b",
          Map.of(
              "links.spin", "0s", "port", actors.address().getPort(), "bind-port", port, "data-port", spikes.address().getPort(),
              "bind-data-port", dataPort));
      node =
          cluster.start("a", Map.of("shards", 2, "links.spin", "0s"));
      trainPastADamagedCheckpoint();
      testPerturbAndSweep();
      fit();
      stopASweepAndControlTheCluster();
    }
    try (Stream<Path> files = Files.walk(root)) {
      assertThat(files.filter(file -> file.getFileName().toString().startsWith("probe-"))).as("only the root is still checked")
          .allMatch(file -> file.getParent().equals(root.resolve(".entrain")));
    }
    assertThat(UnreliableMessages.sent()).isEmpty();
    assertThat(LossySerializer.dropped()).as("a new kind of message needs a step of this test that sends it")
        .containsExactlyInAnyOrderElementsOf(LossySerializer.kinds().stream().filter(kind -> !LOCAL_KINDS.contains(kind)).toList());
  }

  private static TcpProxy proxy(int port) {
    return new TcpProxy(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 1 << 16);
  }

  /** The connections of the actors break in the first training, with a report in transit, and that of the spikes after the first trial. */
  private static void resetConnections(TcpProxy actors, TcpProxy spikes) {
    LossySerializer.before(ShardProtocol.LoopDone.class, 2, actors.toTarget()::hold);
    LossySerializer.before(ShardProtocol.LoopDone.class, 4, () -> {
      actors.cut();
      actors.toTarget().release();
    });
    LossySerializer.before(JobProtocol.TrialRecorded.class, 1, spikes::cut);
  }

  private <T> T ask(Class<T> expected, Function<ActorRef<ControlProtocol.Reply>, ControlProtocol.Request> request) throws Exception {
    ControlProtocol.Reply reply = TestCluster.ask(node, request);
    assertThat(reply).isInstanceOf(expected);
    return expected.cast(reply);
  }

  private String submit(String directory, RunOptions options, int nodes) throws Exception {
    String key = UUID.randomUUID().toString();
    return ask(ControlProtocol.Submitted.class, to -> new ControlProtocol.Submit(key, directory, options, 0, nodes, Requester.CLUSTER, to))
        .run().id();
  }

  private RunView awaitEnd(String run, RunState expected) {
    RunView view = Awaitility.await().atMost(TIMEOUT).until(() -> TestCluster.run(node, run), now -> now.state().ended());
    assertThat(view.state()).as(view.progress().reason()).isEqualTo(expected);
    assertThat(view.progress().recoveries()).isZero();
    return view;
  }

  private JobResult complete(String directory, Job job) throws Exception {
    String run = submit(directory, RunOptions.of(job), 2);
    awaitEnd(run, RunState.COMPLETED);
    ControlProtocol.Events events =
        ask(ControlProtocol.Events.class, replyTo -> new ControlProtocol.GetEvents(run, 0, 1000, 0, replyTo));
    assertThat(events.events())
        .anyMatch(event -> event.text().matches("the job has started on b|epoch .* a \\(neurons .* b \\(neurons .*"));
    return Json.read(new ObjectMapper().readTree(JobResult.file(folder.resolve("root").resolve(directory), run).toFile()), JobResult.class);
  }

  private static void assertSameFiles(Path actual, Path expected, String pattern, int count) throws IOException {
    assertThat(FileTree.of(expected).files().stream().map(FileTree.Entry::name).filter(name -> name.matches(pattern))).hasSize(count)
        .allSatisfy(name -> assertThat(actual.resolve(name)).hasSameBinaryContentAs(expected.resolve(name)));
  }

  private void trainPastADamagedCheckpoint() throws Exception {
    Path data = SmallNetwork.init(folder.resolve("root/trained"));
    long expected = SmallNetwork.trainLocally(data, 4).getLast().digest();
    try (Stream<Path> files = Files.list(data)) {
      for (Path part : files.filter(file -> file.getFileName().toString().matches(".*ckpt4.*\\.h5")).toList()) {
        Files.write(part, new byte[(int) Files.size(part)]);
      }
    }
    String run = submit("trained", new RunOptions(SmallNetwork.options(2, new RestorePoint.Latest()), 0), 2);
    assertThat(awaitEnd(run, RunState.COMPLETED).progress().lastLoopResult().digest()).isEqualTo(HexFormat.of().toHexDigits(expected));
  }

  private void testPerturbAndSweep() throws Exception {
    Path remote = folder.resolve("root/net");
    Path local = folder.resolve("net");
    for (Path directory : List.of(remote, local)) {
      SmallNetwork.trainLocally(SmallNetwork.init(directory, "LX = 4\nwpX = 1\n"), 3);
      Files.writeString(directory.resolve("changes.csv"), "silence,drive,cut\n25%,,\n,1:20: 0.3,\n,,from.neuron < 40\n");
    }
    TestJob.Result test =
        TestJob.run(populateCommand(new TestRequest(), local.toString(), "-n=10", "--spikes=all"), ALONE);
    PerturbJob.run(
        populateCommand(new PerturbRequest(), local.toString(), "--perturbations=" + local.resolve("changes.csv"), "-n=3"),
        ALONE);
    SweepJob.run(populateCommand(new SweepRequest(), local.toString(), "--seeds=3", "-n=2", "--ntrials=2"), ALONE);

    Job submitted = Job.of(populateCommand(new TestRequest(), "net", "-n=10", "--spikes=all", "--no-plot"));
    assertThat(complete("net", submitted)).as("divided by trials").isEqualTo(JobResult.Tested.of(test));
    assertSameFiles(remote, local, "(test|spikes)\\.h5", 2);
    LossySerializer.loseAgain(JobProtocol.Ready.class, JobProtocol.RunTask.class, JobProtocol.TaskEnded.class, JobProtocol.Done.class);
    System.setProperty(SupervisorClient.SHARDED_TRIALS, "true");
    assertThat(complete("net", submitted)).as("divided by neurons").isEqualTo(JobResult.Tested.of(test));
    complete("net", Job.of(populateCommand(new PerturbRequest(), "net", "--perturbations=net/changes.csv", "-n=3", "--no-plot")));
    System.clearProperty(SupervisorClient.SHARDED_TRIALS);
    // A process of an earlier attempt that hangs would hold this lock.
    try (RunLock _ = RunLock.shared(Files.createDirectory(remote.resolve("sweep")), _ -> {})) {
      assertThat(complete("net", Job.of(populateCommand(new SweepRequest(), "net", "--seeds=3", "-n=2", "--ntrials=2"))))
          .isInstanceOfSatisfying(JobResult.Swept.class, swept -> assertThat(swept.networks()).hasSize(3));
    }
    assertThat(remote.resolve("events.jsonl")).content().containsPattern("trial \\d+ is repeated");
    assertSameFiles(remote, local, "(test|spikes)\\.h5", 2);
    assertSameFiles(remote, local, "scans/changes\\.(h5|csv)", 2);
    assertSameFiles(remote, local, "sweep/.*(test\\.h5|sweep\\.csv)", 4);
  }

  /** Without inputs and with this penalty, the network learns nothing. So the training warns and stops early, and the fit fails. */
  private void fit() throws Exception {
    String spikes = new SplittableRandom(1).doubles(2000, 0, 4).filter(time -> time % 0.2 < 0.1).sorted()
        .mapToObj(time -> (int) (1e6 * time) % 20 + "," + time + "\n")
        .collect(Collectors.joining("", "unit,time\n", ""));
    String trials = IntStream.range(0, 20).mapToObj(trial -> 0.2 * trial + "," + (0.2 * trial + 0.16) + "\n")
        .collect(Collectors.joining("", "start_time,stop_time\n", ""));
    Path recording = Entrain.convert(
        Files.writeString(folder.resolve("spikes.csv"), spikes), folder.resolve("root/step.h5"),
        ConvertOptions.defaults().trials(Files.writeString(folder.resolve("trials.csv"), trials)).window(0, 0.16).folds(2)).file();
    FitSpec spec = populateCommand(new FitSpec(), "--no-couplings").withFold(1).withInputs(Inputs.NONE).withLoops(200).withSeed(1L)
        .withSettings(List.of("dt = 1 ms", "penlambda = 1000"));
    FitJob.run(FitRequest.of(folder.resolve("fit"), recording, spec), ALONE);
    // The fit must get node a, so that its reports cross the network. The run before it frees its nodes only after its end.
    Awaitility.await().atMost(TIMEOUT).until(
        () -> ask(ControlProtocol.Nodes.class, ControlProtocol.ListNodes::new).nodes().stream().allMatch(each -> each.run().isEmpty()));
    RunView ended =
        awaitEnd(submit("fit", RunOptions.of(Job.of(FitRequest.of(Path.of("net"), Path.of("step.h5"), spec))), 1), RunState.FAILED);
    assertThat(ended.progress().reason()).contains("This fit has failed");
    assertSameFiles(folder.resolve("root/fit"), folder.resolve("fit"), "test\\.h5", 1);
  }

  private void stopASweepAndControlTheCluster() throws Exception {
    String run =
        submit("trained", RunOptions.of(Job.of(populateCommand(new SweepRequest(), "net", "--seeds=1", "-n=1000000", "--ntrials=2"))), 1);
    Awaitility.await().atMost(TIMEOUT).until(() -> TestCluster.run(node, run).jobProgress().tasks() > 0);
    ask(ControlProtocol.Refused.class, to -> new ControlProtocol.Prioritise(run, 1, Requester.CLUSTER, to));
    String stop =
        ask(ControlProtocol.OperationIs.class, to -> new ControlProtocol.Operate(run, OperationKind.STOP, null, Requester.CLUSTER, to))
            .operation().id();
    awaitEnd(run, RunState.STOPPED);
    assertThat(folder.resolve("root/trained/sweep/sweep.csv")).content().contains("stopped");
    ask(ControlProtocol.OperationIs.class, to -> new ControlProtocol.GetOperation(stop, to));
    assertThat(ask(ControlProtocol.Removed.class, to -> new ControlProtocol.RemoveDirectory("net", to)).runs()).isEqualTo(4);
    assertThat(ask(ControlProtocol.Runs.class, to -> new ControlProtocol.ListRuns(null, 10, to)).runs()).hasSize(3);
    assertThat(ask(ControlProtocol.Nodes.class, ControlProtocol.ListNodes::new).nodes()).hasSize(2);
    ask(ControlProtocol.Draining.class, to -> new ControlProtocol.Drain("a", to));
    assertThat(CompletableFuture.supplyAsync(node.node()::awaitEnd)).succeedsWithin(TIMEOUT).isEqualTo(true);
  }
}
