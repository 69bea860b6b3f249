package io.entrain.failure;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.training.LocalExperiment;
import io.entrain.training.checkpoint.CheckpointComparison;
import io.entrain.training.checkpoint.CheckpointLocation;
import io.entrain.training.checkpoint.ComparisonReport;
import io.entrain.training.checkpoint.RestorePoint;
import io.entrain.training.initialisation.InitOptions;
import java.io.IOException;
import java.net.BindException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A cluster of node processes for one test, with reference runs without failures to compare with. Tests may use the same cluster one after
 * the other; each test then has its own directories, idempotency keys and logs.
 */
final class ProcessCluster implements AutoCloseable {
  private static final int FIRST_PORT = 10_000;
  private static final int LAST_PORT = 30_000;
  /** Token of all nodes. The first node creates the loopback certificates beside it. */
  static final Path TOKEN = Path.of("target", "user", "token").toAbsolutePath();
  private static final Set<Integer> USED_PORTS = new HashSet<>();
  private static final String EXPERIMENT =
      """
      seed = 5
      Ncells = 400
      pree = 0.2
      L = 8
      synaptic_delay = 0.2 ms
      train_duration = 150 ms
      stim_on = 30 ms
      stim_off = 40 ms
      u0_skip_time = 50 ms
      penlambda = 0.5
      sig = 0.2
      """;

  private final Path folder;
  private final List<NodeProcess> nodes = new ArrayList<>();
  private final List<Integer> ports = new ArrayList<>();
  private final List<Integer> apiPorts = new ArrayList<>();
  private Api api = new Api(TOKEN, this::answeringPorts);
  private String experiment = EXPERIMENT;
  private final RestartLoop restartLoop = new RestartLoop(nodes);
  private int test;

  private ProcessCluster(Path folder) {
    this.folder = folder;
  }

  /** Starts a cluster of {@code count} nodes and waits until all have joined. */
  static ProcessCluster of(Path folder, int count) throws IOException {
    return of(folder, count, List.of());
  }

  /** Starts a cluster of {@code count} nodes with these JVM options and waits until all have joined. */
  static ProcessCluster of(Path folder, int count, List<String> jvm) throws IOException {
    ProcessCluster cluster = prepared(folder, count, jvm);
    return cluster.closeUnless(cluster::startAll);
  }

  /** Prepares {@code count} nodes without starting them. */
  static ProcessCluster prepared(Path folder, int count, List<String> jvm) throws IOException {
    ProcessCluster cluster = new ProcessCluster(folder);
    Files.createDirectories(cluster.root());
    cluster.ports.addAll(freePorts(count));
    for (int node = 0; node < count; node++) {
      cluster.prepare(node, jvm, List.of());
    }
    return cluster;
  }

  /** Creates a cluster without nodes. Nodes added later use these ports for messages. */
  static ProcessCluster withPorts(Path folder, List<Integer> ports) throws IOException {
    ProcessCluster cluster = new ProcessCluster(folder);
    Files.createDirectories(cluster.root());
    cluster.ports.addAll(ports);
    return cluster;
  }

  /** Starts all nodes that are not running, and waits until all have joined. */
  void startAll() {
    nodes.stream().filter(node -> !node.alive()).forEach(NodeProcess::start);
    nodes.forEach(NodeProcess::awaitUp);
    awaitNodes(nodes.size());
  }

  /** Prepares this cluster for another test: starts all nodes that have ended and uses new directories and logs. */
  ProcessCluster renew() {
    test++;
    experiment = EXPERIMENT;
    restartLoop.stop();
    nodes.forEach(NodeProcess::forgetLog);
    return closeUnless(this::startAll);
  }

  private ProcessCluster closeUnless(Runnable succeeds) {
    boolean succeeded = false;
    try {
      succeeds.run();
      succeeded = true;
      return this;
    } finally {
      if (!succeeded) {
        close();
      }
    }
  }

  /** API ports of nodes that can answer. A suspended node, or one that has not joined, accepts connections but does not answer. */
  private List<Integer> answeringPorts() {
    return IntStream.range(0, nodes.size()).filter(node -> nodes.get(node).answers()).mapToObj(apiPorts::get).toList();
  }

  /** Address of the API of a node that can answer. */
  String apiAddress() {
    return "http://127.0.0.1:" + answeringPorts().getFirst();
  }

  /** Addresses of all nodes that can answer, as clients take them. */
  String apiAddresses() {
    return answeringPorts().stream().map(port -> "http://127.0.0.1:" + port).collect(Collectors.joining(","));
  }

  /** Uses HTTPS from now on, for nodes with certificates of this authority. */
  void trust(Path authority) {
    api = api.secure(authority);
  }

  /** Adds a node without starting it. */
  NodeProcess prepare(int node, List<String> jvm, List<String> options) throws IOException {
    return prepare(node, root(), jvm, options);
  }

  private NodeProcess prepare(int node, Path runs, List<String> jvm, List<String> options) throws IOException {
    if (node >= ports.size()) {
      ports.add(freePorts(1).getFirst());
    }
    int apiPort = freePorts(1).getFirst();
    List<String> all = new ArrayList<>(
        List.of("--root", runs.toString(), "--token", TOKEN.toString(), "--threads", "1"));
    all.addAll(List.of("--port", "" + ports.get(node), "--api-port", "" + apiPort, "--config", config().toString()));
    all.addAll(List.of("--join", String.join(",", ports.stream().limit(3).map(port -> "127.0.0.1:" + port).toList())));
    all.addAll(options);
    List<String> flags = new ArrayList<>(List.of("-Dentrain.node.data-port=0"));
    flags.addAll(StartupCache.flags());
    flags.addAll(jvm);
    NodeProcess process = new NodeProcess("node" + (node + 1), folder, flags, all);
    nodes.add(process);
    apiPorts.add(apiPort);
    return process;
  }

  /** Adds a node that uses the root directory of another cluster, without starting it. */
  NodeProcess prepareOn(Path otherRoot) throws IOException {
    return prepare(0, otherRoot, List.of(), List.of("--min-nodes", "1"));
  }

  /** Creates a node that wants to join this cluster for a while, without starting it. It is not one of {@link #nodes}. */
  NodeProcess guest(String name, List<String> jvm, Path token) {
    String join = nodes.stream().map(node -> "127.0.0.1:" + ports.get(nodes.indexOf(node))).collect(Collectors.joining(","));
    return new NodeProcess(
        name, folder, jvm,
        List.of(
            "--root", root().toString(), "--token", token.toString(), "--threads", "1", "--port", "0", "--api-port", "0", "--data-port",
            "0", "--join", join));
  }

  /** Restarts nodes automatically from now on, as a service manager does. */
  void enableRestarts() {
    restartLoop.start();
  }

  private Path config() throws IOException {
    Path file = folder.resolve("node.conf");
    if (!Files.exists(file)) {
      Files.writeString(
          file,
          """
          entrain.node {
            links { opening = 1m, spin = 0s }
            recovery { first-wait = 1s, longest-wait = 4s }
            rebalance-after = 3s
            size-trial = 0s
            min-nodes = 2
          }
          """);
    }
    return file;
  }

  /** Root directory of the runs. */
  Path root() {
    return folder.resolve("root");
  }

  /** Data directory of this test. */
  Path data(String name) {
    return root().resolve(directory(name));
  }

  private String directory(String name) {
    return "test" + test + "/" + name;
  }

  /** Submits a run in a directory of this test. Always uses the same idempotency key for a directory. */
  String submit(String name, int loops, int checkpointLoops) {
    return submit(name, loops, checkpointLoops, 0);
  }

  /** Submits a run whose directory the nodes initialise for {@code initTasks} tasks; 0: it is already initialised. */
  String submit(String name, int loops, int checkpointLoops, int initTasks) {
    return api.submit(directory(name), directory(name), loops, checkpointLoops, initTasks);
  }

  /** Submits a run with a priority and a fixed number of nodes (0: none), whose directory the nodes initialise. */
  String submitOn(int nodeCount, int priority, String name, int loops) throws IOException {
    writeParameters(name);
    return api.submit(directory(name), directory(name), loops, 5, 1, "\"nodes\": %d, \"priority\": %d,".formatted(nodeCount, priority));
  }

  /** Waits until a run holds shards on exactly {@code count} nodes. */
  void awaitNodesOf(String run, int count) {
    Patience.await(count + " nodes of " + run).untilAsserted(
        () -> assertThat(api.get("/api/v1/nodes").body().path("nodes"))
            .filteredOn(node -> node.path("run").asText().equals(run) && !node.path("shards").isEmpty())
            .hasSize(count));
  }

  Api api() {
    return api;
  }

  /** A client that asks only this node. */
  Api apiOf(NodeProcess node) {
    return new Api(TOKEN, () -> List.of(apiPorts.get(nodes.indexOf(node))));
  }

  NodeProcess node(int number) {
    return nodes.get(number - 1);
  }

  List<NodeProcess> nodes() {
    return nodes;
  }

  /** Returns the number of the leading node. */
  int leader() {
    JsonNode all = Patience.await("nodes").until(() -> api.get("/api/v1/nodes").body().path("nodes"), list -> !list.isEmpty());
    for (JsonNode node : all) {
      if (node.path("supervises").asBoolean()) {
        return Integer.parseInt(node.path("name").asText().substring("node".length()));
      }
    }
    throw new AssertionError("no node leads: " + all);
  }

  /** Returns the number of a node that is not the leading node. */
  int worker() {
    int leader = leader();
    return IntStream.rangeClosed(1, nodes.size()).filter(node -> node != leader).findFirst().orElseThrow();
  }

  /** Adds parameters to the experiment of this test. */
  void addParameters(String parameters) {
    experiment = EXPERIMENT + parameters;
  }

  /** Writes the parameters of the experiment to a data directory. */
  Path writeParameters(String name) throws IOException {
    Path data = Files.createDirectories(data(name));
    Files.writeString(data.resolve("entrain.conf"), experiment);
    return data;
  }

  /** Initialises a data directory for the experiment. */
  Path init(String name) throws IOException {
    Path data = writeParameters(name);
    LocalExperiment.open(data).init(new InitOptions(0, null, 1), ProgressListener.NONE);
    return data;
  }

  /** Waits until the cluster has exactly {@code count} nodes, all of them up. */
  void awaitNodes(int count) {
    Patience.await(count + " nodes").untilAsserted(() -> {
      JsonNode all = api.get("/api/v1/nodes").body().path("nodes");
      assertThat(all).hasSize(count).allMatch(node -> node.path("status").asText().equals("up"));
    });
  }

  /** Waits until a node holds shards. */
  void awaitShards(NodeProcess holder) {
    Patience.await("shards on " + holder.name()).until(() -> holdsShards(holder.name()));
  }

  private boolean holdsShards(String node) {
    for (JsonNode each : api.get("/api/v1/nodes").body().path("nodes")) {
      if (each.path("name").asText().equals(node)) {
        return !each.path("shards").isEmpty();
      }
    }
    return false;
  }

  /** Waits until the other nodes have removed a node from the cluster. */
  void awaitRemoved(NodeProcess removed) {
    String address = "Leader is removing unreachable node [akka://entrain@127.0.0.1:" + removed.ports().getFirst() + "]";
    awaitLogged(address);
  }

  /** Waits until any node has logged this text. */
  void awaitLogged(String text) {
    Patience.await(text).until(() -> nodes.stream().anyMatch(node -> node.log().contains(text)));
  }

  /** All events of a run as text. */
  String events(String run) {
    return api.get("/api/v1/runs/" + run + "/events").body().path("events").toString();
  }

  JsonNode awaitLoop(String run, int loop) {
    return Patience.await("loop " + loop)
        .pollInterval(Duration.ofMillis(100))
        .until(() -> api.get("/api/v1/runs/" + run).body(), view -> view.path("completed_loop").asInt() >= loop);
  }

  JsonNode awaitState(String run, String... states) {
    List<String> expected = List.of(states);
    return Patience.await("state " + expected)
        .pollInterval(Duration.ofMillis(200))
        .until(() -> api.get("/api/v1/runs/" + run).body(), view -> expected.contains(view.path("state").asText()));
  }

  /** Requests an operation on a run and waits for the resulting state. */
  void operate(String run, String operation, String state) {
    assertThat(api.operate(run, operation).status()).as(operation).isEqualTo(202);
    awaitState(run, state);
  }

  /** Waits until the run is complete, and checks that its checkpoint is identical to that of the reference run. */
  void assertCompletedLikeReference(String run, String name, int loops) {
    assertLikeReference(awaitState(run, "completed"), name, loops);
  }

  /** Stops the run, and checks that its checkpoint is identical to that of the reference run after the same number of loops. */
  JsonNode assertStoppedLikeReference(String run, String name) {
    operate(run, "stop", "stopped");
    JsonNode view = api.run(run);
    assertLikeReference(view, name, view.path("completed_loop").asInt());
    return view;
  }

  /** Checks that the checkpoint of an ended run is identical to that of the reference run after {@code loops} loops. */
  void assertLikeReference(JsonNode view, String name, int loops) {
    References.Reference expected = References.trained(experiment, loops);
    assertThat(view.path("last_loop_result").path("digest").asText())
        .as("digest after loop %d", loops)
        .isEqualTo(HexFormat.of().toHexDigits(expected.digest()));
    ComparisonReport report = CheckpointComparison.compare(newestCheckpoint(expected.data()), newestCheckpoint(data(name)));
    assertThat(report.identical()).as("%s", report).isTrue();
  }

  private static CheckpointLocation newestCheckpoint(Path data) {
    return new CheckpointLocation.InDirectory(data, new RestorePoint.Latest());
  }

  /**
   * Returns free ports, each only once. They are below the range that the system uses for outgoing connections, so that no connection can
   * take one before the node starts.
   */
  static synchronized List<Integer> freePorts(int count) throws IOException {
    List<Integer> ports = new ArrayList<>();
    while (ports.size() < count) {
      int port = ThreadLocalRandom.current().nextInt(FIRST_PORT, LAST_PORT);
      if (isFree(port) && USED_PORTS.add(port)) {
        ports.add(port);
      }
    }
    return ports;
  }

  private static boolean isFree(int port) throws IOException {
    try (ServerSocket _ = new ServerSocket(port)) {
      return true;
    } catch (BindException _) {
      return false;
    }
  }

  @Override
  public void close() {
    restartLoop.stop();
    nodes.forEach(NodeProcess::close);
  }
}
