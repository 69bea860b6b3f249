package io.entrain.cluster.node;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.entrain.cluster.protocol.ControlProtocol;
import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.cluster.protocol.Requester;
import io.entrain.cluster.protocol.RunView;
import io.entrain.cluster.run.RunOptions;
import io.entrain.training.TrainOptions;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** A cluster of nodes in this process, on free loopback ports. */
public final class TestCluster implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private final Path root;
  private final Path token;
  private final Config actors;
  private final List<TestNode> nodes = new ArrayList<>();

  public TestCluster(Path root, Path token) {
    this(root, token, "");
  }

  /** Creates a cluster; {@code actors} contains settings of Akka. */
  public TestCluster(Path root, Path token, String actors) {
    this.root = root;
    this.token = token;
    this.actors = ConfigFactory.parseString(actors);
  }

  /** A node and the parameters of its API server. */
  public record TestNode(EntrainNode node, CompletableFuture<EntrainNode.ServerContext> server) {
    /** Waits until the node has joined and returns its description. */
    NodeFacts facts() {
      return node.started().orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    }

    /** Waits until the node has joined and returns its address in the cluster. */
    String address() {
      return facts().membership().address();
    }

    public ActorSystem<?> system() {
      return server.join().system();
    }

    ActorRef<ControlProtocol.Request> scheduler() {
      return server.join().scheduler();
    }
  }

  /** Starts a node and waits until it has joined. */
  public TestNode start(String name, Map<String, Object> settings) {
    TestNode node = startWithoutWaiting(name, settings);
    node.facts();
    return node;
  }

  /** Starts a node without waiting. {@code settings} of the block {@code entrain.node} override the defaults of this class. */
  TestNode startWithoutWaiting(String name, Map<String, Object> settings) {
    Map<String, Object> values = new HashMap<>();
    values.put("name", name);
    values.put("root", root.toString());
    values.put("token", token.toString());
    values.put("port", 0);
    values.put("api-port", 0);
    values.put("data-port", 0);
    values.put("threads", 1);
    values.put("rebalance-after", "1h");
    values.put("size-trial", "0s");
    values.put("recovery.first-wait", "100ms");
    values.put("closing", "1s");
    if (!nodes.isEmpty()) {
      values.put("join", List.of(nodes.getFirst().address()));
    }
    values.putAll(settings);
    CompletableFuture<EntrainNode.ServerContext> server = new CompletableFuture<>();
    EntrainNode node =
        EntrainNode.start(
            ConfigFactory.parseMap(values).atPath("entrain.node").withFallback(actors),
            "test",
            opened -> {
              server.complete(opened);
              return CompletableFuture.completedFuture(new InetSocketAddress(java.net.InetAddress.getLoopbackAddress(), 1));
            },
            _ -> {});
    TestNode started = new TestNode(node, server);
    nodes.add(started);
    return started;
  }

  public static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0)) {
      return socket.getLocalPort();
    }
  }

  /** Sends a request to the scheduler through a node. */
  public static ControlProtocol.Reply ask(TestNode node, Function<ActorRef<ControlProtocol.Reply>, ControlProtocol.Request> request)
      throws Exception {
    return AskPattern.<ControlProtocol.Request,
        ControlProtocol.Reply>ask(node.scheduler(), request::apply, TIMEOUT, node.system().scheduler())
        .toCompletableFuture()
        .get();
  }

  /** Submits a run and returns its name. */
  public static String submit(TestNode node, String directory, int loops) throws Exception {
    return submit(node, directory, new TrainOptions(loops, 1, false, null, Duration.ofHours(1), 2));
  }

  static String submit(TestNode node, String directory, TrainOptions options) throws Exception {
    return submit(node, directory, new RunOptions(options, 0));
  }

  public static String submit(TestNode node, String directory, RunOptions settings) throws Exception {
    ControlProtocol.Reply reply =
        ask(node, replyTo -> new ControlProtocol.Submit("key-" + directory, directory, settings, 0, 0, Requester.CLUSTER, replyTo));
    return ((ControlProtocol.Submitted) reply).run().id();
  }

  public static RunView run(TestNode node, String run) throws Exception {
    return ((ControlProtocol.Run) ask(node, replyTo -> new ControlProtocol.GetRun(run, replyTo))).run();
  }

  /** Terminates a node without leaving the cluster. */
  void crash(TestNode node) {
    nodes.remove(node);
    node.system().terminate();
    node.node().awaitEnd();
  }

  @Override
  public void close() {
    for (TestNode node : nodes) {
      node.system().terminate();
    }
    nodes.forEach(node -> node.node().awaitEnd());
  }
}
