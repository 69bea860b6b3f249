package io.entrain.cluster.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static picocli.CommandLine.populateCommand;

import akka.actor.ExtendedActorSystem;
import akka.serialization.JSerializer;
import akka.serialization.SerializationExtension;
import io.entrain.cluster.SmallNetwork;
import io.entrain.cluster.node.TestCluster;
import io.entrain.cluster.node.TestCluster.TestNode;
import io.entrain.cluster.protocol.ControlProtocol;
import io.entrain.cluster.protocol.JobProtocol;
import io.entrain.cluster.protocol.RunView;
import io.entrain.cluster.protocol.ShardProtocol;
import io.entrain.cluster.run.Job;
import io.entrain.cluster.run.RunOptions;
import io.entrain.cluster.run.RunState;
import io.entrain.request.SweepRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Node a leads, and node b does all work, so that all messages of a run cross the network. */
@Tag("slow")
class UnsendableMessagesIT {
  /** The next message of this class cannot be serialised. */
  private static final AtomicReference<Class<?>> UNWRITABLE = new AtomicReference<>();
  /** The next message of this class becomes bytes that cannot be deserialised. */
  private static final AtomicReference<Class<?>> UNREADABLE = new AtomicReference<>();

  private static Path root;
  private static TestCluster cluster;
  private static TestNode leader;
  private static TestNode worker;

  /** Passes all other messages to the serialiser of the nodes. */
  public static final class FailingSerializer extends JSerializer {
    private final ExtendedActorSystem system;

    public FailingSerializer(ExtendedActorSystem system) {
      this.system = system;
    }

    @Override
    public byte[] toBinary(Object message) {
      if (UNWRITABLE.compareAndSet(message.getClass(), null)) {
        throw new IllegalStateException("it fails on purpose");
      }
      return UNREADABLE.compareAndSet(message.getClass(), null)
          ? "damaged".getBytes(StandardCharsets.UTF_8)
          : SerializationExtension.get(system).findSerializerFor(ShardProtocol.Idle.IDLE).toBinary(message);
    }

    @Override
    public Object fromBinaryJava(byte[] bytes, Class<?> manifest) {
      throw new UnsupportedOperationException("an envelope is opened by the serialiser of the nodes");
    }

    @Override
    public boolean includeManifest() {
      return true;
    }

    @Override
    public int identifier() {
      return 101;
    }
  }

  @BeforeAll
  static void startNodes(@TempDir Path folder) throws Exception {
    root = Files.createDirectory(folder.resolve("root"));
    String bindings = Stream.of(
        ShardProtocol.Order.class, ShardProtocol.Task.class, ShardProtocol.Report.class, JobProtocol.Command.class,
        JobProtocol.Report.class, ControlProtocol.Reply.class)
        .map(kind -> "\"" + kind.getName() + "\" = failing")
        .collect(Collectors.joining(", "));
    cluster = new TestCluster(root, folder.resolve("token"), """
        akka.actor { serializers.failing = "%s", serialization-bindings { %s } }
        akka.serialization.jackson.allowed-class-prefix = ["io.entrain.cluster.protocol."]
        """.formatted(FailingSerializer.class.getName(), bindings));
    leader = cluster.start("a", Map.of("roles", List.of("controller")));
    worker = cluster.start("b", Map.of("roles", List.of("worker")));
  }

  @AfterAll
  static void stopNodes() {
    cluster.close();
  }

  private static String reasonOfFailure(String run) {
    RunView view = Awaitility.await().atMost(Duration.ofMinutes(5)).until(() -> TestCluster.run(leader, run), now -> now.state().ended());
    assertThat(view.state()).isEqualTo(RunState.FAILED);
    assertThat(view.progress().recoveries()).isZero();
    return view.progress().reason();
  }

  private static String reason(Class<?> kind) {
    boolean ofWorker = ShardProtocol.Report.class.isAssignableFrom(kind) || JobProtocol.Report.class.isAssignableFrom(kind);
    return "node %s cannot send the message %s to node %s: it fails on purpose"
        .formatted(ofWorker ? "b" : "a", kind.getSimpleName(), ofWorker ? "a" : "b");
  }

  @ParameterizedTest
  @ValueSource(
      classes = {ShardProtocol.OpenShards.class, ShardProtocol.ShardsOpened.class, ShardProtocol.RunLoop.class,
        ShardProtocol.LoopDone.class,
        ShardProtocol.SavePart.class, ShardProtocol.StateCopied.class, ShardProtocol.PartSaved.class})
  void shouldFailATrainingWithTheReason(Class<?> kind) throws Exception {
    SmallNetwork.init(root.resolve(kind.getSimpleName()));
    UNWRITABLE.set(kind);
    assertThat(reasonOfFailure(TestCluster.submit(leader, kind.getSimpleName(), 6))).isEqualTo(reason(kind));
  }

  /** The process of the last case outlives its run, and its end would take the fault of a later case. */
  @ParameterizedTest
  @ValueSource(
      classes = {ShardProtocol.StartJob.class, JobProtocol.Started.class, JobProtocol.Ready.class, JobProtocol.Ended.class,
        JobProtocol.RunTask.class})
  void shouldFailAJobWithTheReason(Class<?> kind) throws Exception {
    SmallNetwork.init(root.resolve(kind.getSimpleName()));
    UNWRITABLE.set(kind);
    String run = TestCluster.submit(
        leader, kind.getSimpleName(),
        RunOptions.of(Job.of(populateCommand(new SweepRequest(), "net", "--seeds=1", "-n=1", "--ntrials=2"))));
    assertThat(reasonOfFailure(run)).isEqualTo(reason(kind));
  }

  @Test
  void shouldFailARunIfTheRecipientCouldNotReadItsMessage() throws Exception {
    SmallNetwork.init(root.resolve("unreadable"));
    UNREADABLE.set(ShardProtocol.LoopDone.class);
    assertThat(reasonOfFailure(TestCluster.submit(leader, "unreadable", 2)))
        .startsWith("node b cannot send the message LoopDone to node a: ");
  }

  @Test
  void shouldTellAClientWhyItsReplyCannotBeSent() throws Exception {
    UNWRITABLE.set(ControlProtocol.Nodes.class);
    assertThat(TestCluster.ask(worker, ControlProtocol.ListNodes::new))
        .isEqualTo(new ControlProtocol.Refused(ControlProtocol.Reason.UNAVAILABLE, reason(ControlProtocol.Nodes.class)));
  }

  /** JSON can carry half of a surrogate pair, but CBOR cannot. */
  @Test
  void shouldRefuseARequestWithInvalidUnicode() throws Exception {
    assertThat(TestCluster.ask(worker, replyTo -> new ControlProtocol.GetRun("\ud800", replyTo)))
        .isInstanceOfSatisfying(ControlProtocol.Refused.class, refused -> {
          assertThat(refused.reason()).isEqualTo(ControlProtocol.Reason.INVALID);
          assertThat(refused.message()).startsWith("node b cannot send the message GetRun to node a: ").contains("surrogate");
        });
  }
}
