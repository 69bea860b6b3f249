package io.entrain.cluster.node;

import com.typesafe.config.Config;
import io.entrain.cluster.job.JobHardware;
import io.entrain.cluster.link.LinkSettings;
import io.entrain.cluster.memory.HeapBudget;
import io.entrain.cluster.placement.PlacementSettings;
import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.cluster.run.RetryPolicy;
import io.entrain.cluster.security.AccessToken;
import io.entrain.cluster.security.Addresses;
import io.entrain.config.ConfigException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Settings of a node: the block {@code entrain.node}, described in {@code reference.conf}.
 *
 * @param name name of the node; empty: host and port
 * @param roles {@link NodeFacts#CONTROLLER}, {@link NodeFacts#WORKER} or both
 * @param address where the node is reached and where it listens
 * @param membership how the node joins and leaves its cluster
 * @param access who may connect to the node
 * @param simulation how the node simulates its part of a network
 * @param runs which runs the node leads, and how
 * @param links time limits for links
 */
public record NodeSettings(
    Optional<String> name,
    Set<String> roles,
    Address address,
    Membership membership,
    Access access,
    Simulation simulation,
    Runs runs,
    LinkSettings links) {
  /**
   * Where other nodes and clients reach the node, and where it listens. Port 0 is any free port.
   *
   * @param host host of all addresses under which the node is reached
   * @param port port for messages between nodes
   * @param apiPort port of the API
   * @param dataPort port for links
   * @param bindHost host or address on which the node listens
   * @param bindPort port on which it listens for messages
   * @param bindDataPort port on which it listens for links
   * @param hostTimeout longest wait until the node can listen at {@code bindHost}
   */
  public record Address(
      String host, int port, int apiPort, int dataPort, String bindHost, int bindPort, int bindDataPort, Duration hostTimeout) {}

  /**
   * How the node joins and leaves its cluster.
   *
   * @param join nodes to join, in the form of {@link Addresses#text}
   * @param quorum number of nodes that must reach each other to continue; 0: more than half
   * @param aloneAfter time after which the first node of {@code join} forms a cluster if the others are dead
   * @param grace longest time for loop and checkpoint when the node is asked to end
   * @param closing longest time to close connections when the node ends
   */
  public record Membership(List<String> join, int quorum, Duration aloneAfter, Duration grace, Duration closing) {}

  /**
   * Who may connect to the node.
   *
   * @param token file with the token
   * @param people file that lists the people with personal tokens; empty: beside the token
   * @param tls folder with the certificates of the node
   * @param insecure whether the node may listen beyond loopback without certificates
   */
  public record Access(Path token, Optional<Path> people, Optional<Path> tls, boolean insecure) {}

  /**
   * How the node simulates its part of a network.
   *
   * @param threads number of threads
   * @param shards preferred number of shards
   * @param gpus GPUs that take the place of the threads
   * @param plugins folder with source files of plugins
   * @param heaps how the node and the process of a job share the memory
   */
  public record Simulation(int threads, int shards, GpuUse gpus, Optional<Path> plugins, HeapBudget heaps) {
    /** A job that may use all processors chooses its number of threads, because a small network is faster with few. */
    public JobHardware forJobs() {
      return new JobHardware(
          threads < Runtime.getRuntime().availableProcessors() ? threads : null, gpus.count(), gpus.ids(), gpus.required(),
          heaps);
    }
  }

  /**
   * Whether the node simulates with GPUs.
   *
   * @param count number of GPUs; 0: none
   * @param ids numbers of the GPUs that the node may use, from 0; empty: all of the machine
   * @param required whether the node ends if they do not work, instead of using its processors
   * @param threadsEach number of threads that are about as fast as one GPU
   */
  public record GpuUse(int count, List<Integer> ids, boolean required, int threadsEach) {}

  /**
   * Which runs the node leads, and how.
   *
   * @param root directory that contains all runs
   * @param queue directory in which the folder {@code .entrain} has the queue and the members of this cluster
   * @param ended number of ended runs to keep in the list
   * @param notification command for the shell that is run when a run ends or waits; empty: none
   * @param placement when runs are placed on nodes
   * @param retries how lost nodes are handled
   */
  public record Runs(Path root, Path queue, int ended, String notification, PlacementSettings placement, RetryPolicy retries) {}

  private static final String BLOCK = "entrain.node";
  private static final Duration MAX_DURATION = Duration.ofDays(100); // Akka's timers end at 248

  /**
   * Reads and checks the settings.
   *
   * @param config resolved configuration, including the defaults
   * @throws ConfigException naming the first invalid setting
   */
  public static NodeSettings of(Config config) {
    try {
      return read(config.getConfig(BLOCK));
    } catch (com.typesafe.config.ConfigException e) {
      throw new ConfigException(String.valueOf(e.getMessage()), e);
    }
  }

  private static NodeSettings read(Config node) {
    return new NodeSettings(
        Optional.of(node.getString("name")).filter(name -> !name.isBlank()).map(name -> Addresses.nodeName(BLOCK + ".name", name)),
        roles(node),
        address(node),
        new Membership(
            node.getStringList("join").stream().map(address -> Addresses.hostAndPort(BLOCK + ".join", address)).toList(),
            atLeast(node, "quorum", 0),
            duration(node, "alone-after"),
            duration(node, "grace"),
            duration(node, "closing")),
        access(node),
        simulation(node),
        runs(node),
        LinkSettings.DEFAULT
            .withSpin(duration(node, "links.spin"))
            .withSilence(timeout(node, "links.silence"))
            .withOpening(timeout(node, "links.opening")));
  }

  /** Where the node listens follows from where it is reached, unless it is set. */
  private static Address address(Config node) {
    String host = Addresses.host(BLOCK + ".host", node.getString("host"));
    String bindHost = node.getString("bind-host");
    int port = port(node, "port");
    int dataPort = port(node, "data-port");
    int bindPort = port(node, "bind-port");
    int bindDataPort = port(node, "bind-data-port");
    return new Address(
        host,
        port,
        port(node, "api-port"),
        dataPort,
        bindHost.isBlank() ? host : Addresses.host(BLOCK + ".bind-host", bindHost),
        bindPort == 0 ? port : bindPort,
        bindDataPort == 0 ? dataPort : bindDataPort,
        duration(node, "host-timeout"));
  }

  private static Access access(Config node) {
    Optional<Path> people = path(node, "people");
    if (people.isPresent() && (Files.isDirectory(people.get()) || !Files.isDirectory(people.get().resolveSibling(".")))) {
      throw refuse("people", people.get(), "must name a file in an existing directory");
    }
    return new Access(path(node, "token").orElseGet(AccessToken::defaultLocation), people, path(node, "tls"), node.getBoolean("insecure"));
  }

  private static Simulation simulation(Config node) {
    int threads = atLeast(node, "threads", 0);
    return new Simulation(
        threads == 0 ? Runtime.getRuntime().availableProcessors() : threads,
        atLeast(node, "shards", 1),
        gpus(node), path(node, "plugins"), HeapBudget.ofThisProcess(percent(node, "heap-budget-percent"), node.getBytes("job-heap")));
  }

  private static GpuUse gpus(Config node) {
    List<Integer> ids = List.copyOf(node.getIntList("gpu-ids"));
    if (ids.stream().filter(id -> id >= 0).distinct().count() < ids.size()) {
      throw refuse("gpu-ids", ids, "must be different numbers of at least 0");
    }
    int count = atLeast(node, "gpus", 0);
    if (!ids.isEmpty() && count > ids.size()) {
      throw refuse("gpus", count, "must be at most the number of gpu-ids, " + ids.size());
    }
    return new GpuUse(count == 0 ? ids.size() : count, ids, node.getBoolean("gpus-required"), atLeast(node, "threads-per-gpu", 1));
  }

  private static Runs runs(Config node) {
    Path root = Path.of(node.getString("root")).toAbsolutePath().normalize();
    Optional<Path> queue = path(node, "queue").map(given -> given.toAbsolutePath().normalize());
    if (queue.isPresent() && !Files.isDirectory(queue.get())) {
      throw refuse("queue", queue.get(), "must be an existing directory");
    }
    return new Runs(
        root,
        queue.orElse(root),
        atLeast(node, "ended-runs", 0),
        node.getString("notify"),
        new PlacementSettings(
            atLeast(node, "min-nodes", 1), duration(node, "rebalance-after"), duration(node, "shared-directory-timeout"),
            slowestFactor(node), node.getDuration("size-trial").isZero()),
        retries(node));
  }

  private static double slowestFactor(Config node) {
    String key = "leave-out-slower";
    double value = node.getDouble(key);
    if (value != 0 && !(value > 1)) {
      throw refuse(key, node.getString(key), "must be above 1, such as 3, or 0 to leave out no node");
    }
    return value;
  }

  private static RetryPolicy retries(Config node) {
    return new RetryPolicy(
        duration(node, "recovery.first-wait"),
        node.getDouble("recovery.factor"),
        duration(node, "recovery.longest-wait"),
        duration(node, "recovery.reset-after"),
        node.getDouble("recovery.jitter"),
        node.getInt("recovery.failures"));
  }

  private static Set<String> roles(Config node) {
    List<String> roles = node.getStringList("roles");
    if (roles.isEmpty() || !Set.of(NodeFacts.CONTROLLER, NodeFacts.WORKER).containsAll(roles)) {
      throw refuse("roles", roles, "must be controller, worker, or both");
    }
    return Set.copyOf(roles);
  }

  private static Optional<Path> path(Config node, String key) {
    return Optional.of(node.getString(key)).filter(text -> !text.isBlank()).map(Path::of);
  }

  private static int port(Config node, String key) {
    return Addresses.port(BLOCK + "." + key, node.getInt(key));
  }

  private static Duration duration(Config node, String key) {
    Duration value = node.getDuration(key);
    if (value.isNegative() || value.compareTo(MAX_DURATION) > 0) {
      throw refuse(key, node.getString(key), "must be 0 to " + MAX_DURATION.toDays() + " days");
    }
    return value;
  }

  private static Duration timeout(Config node, String key) {
    if (!node.getDuration(key).isPositive()) {
      throw refuse(key, node.getString(key), "must be above 0");
    }
    return duration(node, key);
  }

  private static int atLeast(Config node, String key, int min) {
    int value = node.getInt(key);
    if (value < min) {
      throw refuse(key, value, "must be at least " + min);
    }
    return value;
  }

  private static ConfigException refuse(String key, Object value, String rule) {
    return new ConfigException(BLOCK + "." + key + " = " + value + ": " + rule);
  }

  private static int percent(Config node, String key) {
    int value = node.getInt(key);
    if (value < 1 || value > 100) {
      throw refuse(key, value, "must be 1 to 100");
    }
    return value;
  }
}
