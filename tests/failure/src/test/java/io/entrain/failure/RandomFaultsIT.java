package io.entrain.failure;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * A long test with random failures: nodes are killed, suspended, slowed down and terminated, alone and together; others with another token,
 * a read-only directory or too little memory try to join; and the connections of actors, spikes and clients are reset, or dropped in
 * silence. One run lasts for the whole test, and shares the nodes with short runs of different sizes and priorities, and with fits, tests,
 * perturbations and cross-validations, which are often divided, and whose processes are killed or hang. Run it manually with
 * {@code mvn verify -Dtest=none -Dit.test=RandomFaultsIT -Dentrain.soak.minutes=30}.
 */
@EnabledIfSystemProperty(named = "entrain.soak.minutes", matches = "\\d+")
@Tag("slow")
class RandomFaultsIT {
  /** The cells with the most state, groups of neurons that share their inputs, and noise. */
  private static final String NETWORK =
      """
      cell_model = glif5
      sig = 0.5
      plastic_wiring {
        plugin = io.entrain.network.SharedPlasticWiring
        args { group = 8 }
      }
      """;

  private static final int SHORT_LOOPS = 40;
  private static final int SHORT_RUNS_AT_ONCE = 3;

  @TempDir
  Path folder;
  private final List<NetworkProxy> proxies = new ArrayList<>();

  @AfterEach
  void closeProxies() {
    proxies.forEach(NetworkProxy::close);
  }

  @Test
  void shouldGiveTheSameBitsAsWithoutFailures() throws IOException {
    long seed = Long.getLong("entrain.soak.seed", System.nanoTime());
    RandomGenerator random = RandomGeneratorFactory.of("L64X128MixRandom").create(seed);
    Instant end = Instant.now().plus(Duration.ofMinutes(Integer.getInteger("entrain.soak.minutes")));
    print("seed " + seed);
    try (ProcessCluster cluster = ProxiedCluster.cluster(folder, proxies)) {
      cluster.addParameters(NETWORK);
      cluster.init("data");
      Laptop laptop = new Laptop(folder.resolve("laptop"), cluster);
      RandomJobs jobs = new RandomJobs(cluster, laptop, random);
      Resources resources = new Resources(cluster.nodes());
      String run = cluster.submit("data", 1_000_000, 20);
      cluster.enableRestarts();
      int faults = 0;
      int submitted = 0;
      Map<String, String> shortRuns = new HashMap<>();
      while (Instant.now().isBefore(end)) {
        shortRuns.entrySet().removeIf(other -> hasEndedLikeReference(cluster, other.getKey(), other.getValue()));
        for (int count = random.nextInt(SHORT_RUNS_AT_ONCE + 1); shortRuns.size() < count;) {
          String name = "short" + ++submitted;
          int nodes = random.nextInt(4); // a run of all nodes can start only ahead of the long one
          shortRuns.put(cluster.submitOn(nodes, nodes == 3 ? 1 : random.nextInt(2), name, SHORT_LOOPS), name);
        }
        jobs.keepBusy();
        LockSupport.parkNanos(Duration.ofMillis(random.nextInt(500, 15_000)).toNanos());
        if (faults % 10 == 4) {
          disturbClient(cluster, laptop, "client" + faults, random);
        } else if (faults % 2 == 0) {
          resetNodes(random);
        } else {
          injectFault(cluster, random, folder);
        }
        if (random.nextInt(3) == 0) {
          NodeProcess target = cluster.node(random.nextInt(1, 4));
          String signal = random.nextBoolean() ? "KILL" : "STOP";
          print("send " + signal + " to the process of the job on " + target.name());
          target.signalJob(signal);
        }
        if (++faults % 3 == 0) {
          dropConnection(random);
        }
        resources.measure();
        JsonNode view = cluster.awaitState(run, "running");
        cluster.awaitLoop(run, view.path("completed_loop").asInt() + 1);
      }
      cluster.awaitNodes(3);
      JsonNode view = cluster.assertStoppedLikeReference(run, "data");
      shortRuns.forEach((other, name) -> cluster.assertCompletedLikeReference(other, name, SHORT_LOOPS));
      print(
          "%d faults, %d recoveries, %d loops, %d short runs, %s"
              .formatted(
                  faults, view.path("recoveries").asInt(), view.path("completed_loop").asInt(), submitted, jobs.assertLikeReference()));
      resources.assertLevel();
    }
  }

  /** Whether a short run has ended. It must then be complete, and equal to the reference. */
  private static boolean hasEndedLikeReference(ProcessCluster cluster, String run, String name) {
    JsonNode view = cluster.api().run(run);
    if (List.of("queued", "running", "recovering").contains(view.path("state").asText())) {
      return false;
    }
    assertThat(view.path("state").asText()).as("%s", view).isEqualTo("completed");
    cluster.assertLikeReference(view, name, SHORT_LOOPS);
    return true;
  }

  private static Duration outage(RandomGenerator random) {
    return Duration.ofMillis(random.nextInt(500, 5001));
  }

  /** Resets the connections of actors, those of spikes, or both, to one node or to all. */
  private void resetNodes(RandomGenerator random) {
    String kind = List.of("actors", "spikes", "actors and spikes").get(random.nextInt(3));
    List<Integer> nodes = random.nextBoolean() ? List.of(1, 2, 3) : List.of(random.nextInt(1, 4));
    Duration outage = outage(random);
    print("reset " + kind + " of nodes " + nodes + " for " + outage);
    NetworkProxy.reset(
        Stream.concat(
            nodes.stream().filter(_ -> kind.contains("actors")).map(node -> ProxiedCluster.arteryOf(proxies, node)),
            nodes.stream().filter(_ -> kind.contains("spikes")).map(node -> ProxiedCluster.dataOf(proxies, node))).toList(),
        outage);
  }

  /** Drops one connection of actors or spikes in silence. The next fault may come before the nodes have noticed this one. */
  private void dropConnection(RandomGenerator random) {
    int node = random.nextInt(1, 4);
    boolean ofActors = random.nextInt(4) > 0;
    List<NetworkProxy.Connection> open =
        (ofActors ? ProxiedCluster.arteryOf(proxies, node) : ProxiedCluster.dataOf(proxies, node)).connections();
    if (!open.isEmpty()) {
      print("drop a connection of " + (ofActors ? "actors" : "spikes") + " to node " + node);
      open.get(random.nextInt(open.size())).forget();
    }
  }

  /** Resets or drops the only connection of a client as soon as its run is submitted. The client must still see the end of the run. */
  private static void disturbClient(ProcessCluster cluster, Laptop laptop, String name, RandomGenerator random) throws IOException {
    boolean silently = random.nextBoolean();
    Duration outage = outage(random);
    print(silently ? "drop the connection of a client" : "reset a client for " + outage);
    Path data = cluster.init(name);
    cluster.awaitNodes(3);
    try (NetworkProxy proxy = new NetworkProxy(URI.create(cluster.apiAddress()).getPort())) {
      CompletableFuture<String> client = CompletableFuture.supplyAsync(
          () -> laptop.entrain(
              "submit", cluster.root().relativize(data).toString(), "-n", String.valueOf(SHORT_LOOPS), "--priority", "2", "--wait",
              "--address", "http://127.0.0.1:" + proxy.port()),
          Thread.ofVirtual()::start);
      Patience.await("the submission").until(() -> client.isDone() || Files.exists(data.resolve("events.jsonl")));
      if (silently) {
        proxy.connections().forEach(NetworkProxy.Connection::forget);
      } else {
        NetworkProxy.reset(List.of(proxy), outage);
      }
      assertThat(client).succeedsWithin(Patience.LIMIT);
      cluster.assertCompletedLikeReference(Laptop.idOf(client.join()), name, SHORT_LOOPS);
    }
  }

  private static void injectFault(ProcessCluster cluster, RandomGenerator random, Path folder) {
    NodeProcess target = cluster.node(random.nextInt(1, 4));
    switch (random.nextInt(10)) {
      case 0, 1 -> {
        print("kill " + target.name());
        target.kill();
      }
      case 2 -> {
        Duration duration = Duration.ofMillis(random.nextInt(200, 25_000));
        print("stop " + target.name() + " for " + duration);
        target.suspend();
        LockSupport.parkNanos(duration.toNanos());
        target.resume();
      }
      case 3 -> {
        print("terminate " + target.name());
        target.terminate();
      }
      case 4 -> {
        print("kill all but " + target.name());
        cluster.nodes().stream().filter(node -> node != target).forEach(NodeProcess::kill);
      }
      case 5 -> {
        print("kill all");
        cluster.nodes().forEach(NodeProcess::kill);
      }
      case 6 -> {
        print("slow down " + target.name());
        for (int i = 0; i < 200; i++) {
          target.suspend();
          LockSupport.parkNanos(Duration.ofMillis(40).toNanos());
          target.resume();
        }
      }
      case 7 -> joinWithAnotherToken(cluster, folder.resolve("other-token"));
      case 8 -> joinWithAReadOnlyDirectory(cluster);
      default -> joinWithLittleMemory(cluster, Duration.ofSeconds(random.nextInt(15)));
    }
  }

  private static void joinWithAnotherToken(ProcessCluster cluster, Path token) {
    print("a node with another token");
    try (NodeProcess stranger = cluster.guest("stranger", List.of(), token).start()) {
      Patience.await("the refusal").until(() -> stranger.sinceStart().matches("(?s).*(copy the file|same --token file).*"));
    }
  }

  private static void joinWithAReadOnlyDirectory(ProcessCluster cluster) {
    print("a node with a read-only directory");
    try (NodeProcess reader = cluster.guest("reader", List.of(), ProcessCluster.TOKEN).withReadOnly(cluster.root()).start().awaitUp()) {
      Patience.await("the exclusion").until(() -> cluster.api().get("/api/v1/nodes").body().toString().contains("reader is left out"));
      reader.terminate();
      reader.awaitExit();
    }
  }

  private static void joinWithLittleMemory(ProcessCluster cluster, Duration stay) {
    print("a node with little memory");
    try (NodeProcess small = cluster.guest("small", List.of("-Xmx40m"), ProcessCluster.TOKEN).start().awaitUp()) {
      LockSupport.parkNanos(stay.toNanos());
      small.terminate();
      small.awaitExit();
    }
  }

  private static void print(String what) {
    System.out.println(Instant.now() + " " + what);
  }
}
