package io.entrain.cluster.node;

import akka.Done;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import akka.cluster.typed.Cluster;
import akka.remote.RemoteTransportException;
import com.typesafe.config.Config;
import io.entrain.cluster.control.NodeLogs;
import io.entrain.cluster.job.NodeJobs;
import io.entrain.cluster.link.LinkAcceptor;
import io.entrain.cluster.link.LinkSecurity;
import io.entrain.cluster.protocol.ControlProtocol;
import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.cluster.protocol.ShardProtocol;
import io.entrain.cluster.security.AccessToken;
import io.entrain.cluster.security.Addresses;
import io.entrain.cluster.security.BindPolicy;
import io.entrain.cluster.security.ConfinedRoots;
import io.entrain.cluster.security.HostUnavailableException;
import io.entrain.cluster.security.HostWait;
import io.entrain.cluster.security.LoopbackCertificates;
import io.entrain.cluster.security.TlsFiles;
import io.entrain.cluster.security.TlsMaterial;
import io.entrain.cluster.shard.DataDirectoryShards;
import io.entrain.cluster.shard.NodeHardware;
import io.entrain.cluster.shard.ShardOpener;
import io.entrain.config.ConfigException;
import io.entrain.engine.simulation.Backend;
import io.entrain.files.IoFailures;
import io.entrain.training.plugin.PluginLoader;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node of a cluster in this process, as started by {@code entrain node}. */
public final class EntrainNode {
  private static final Logger LOG = LoggerFactory.getLogger(EntrainNode.class);

  private final NodeSettings settings;
  private final NodeHardware hardware;
  private final ActorSystem<NodeGuardian.Command> system;
  private final LinkAcceptor acceptor;
  private final CompletableFuture<NodeFacts> started;
  /** Completed when the actors have stopped, or after the grace period. */
  private final CompletableFuture<Void> stopped;
  /** Completed when the node has ended, or after the time limit for closing connections. */
  private final CompletableFuture<Object> ended;

  private EntrainNode(
      NodeSettings settings,
      NodeHardware hardware,
      ActorSystem<NodeGuardian.Command> system,
      LinkAcceptor acceptor,
      CompletableFuture<NodeFacts> started,
      CompletableFuture<Void> stopped) {
    this.settings = settings;
    this.hardware = hardware;
    this.system = system;
    this.acceptor = acceptor;
    this.started = started;
    this.stopped = stopped;
    ended = CompletableFuture.anyOf(terminated(), stopped.thenCompose(_ -> closingTimeout())).whenComplete((_, _) -> completeStart());
  }

  /** Starts the API server of a node. */
  @FunctionalInterface
  public interface ServerOpener {
    /** Starts the server; the stage completes with its address. */
    CompletionStage<InetSocketAddress> open(ServerContext server);
  }

  /**
   * Parameters for the API server.
   *
   * @param system actor system of the node
   * @param scheduler answers requests about runs; may be on another node
   * @param settings settings of the node
   * @param token token that clients must present
   * @param tls certificates for HTTPS; empty: plain HTTP
   * @param release version of Entrain
   */
  public record ServerContext(
      ActorSystem<?> system,
      ActorRef<ControlProtocol.Request> scheduler,
      NodeSettings settings,
      AccessToken token,
      Optional<TlsMaterial> tls,
      String release) {}

  /**
   * Starts a node. It then joins its cluster in the background.
   *
   * @param given settings that differ from the defaults: the block {@code entrain.node} and, if necessary, settings of Akka
   * @param release version of Entrain, for clients
   * @param notices receives warnings for the user, each of one or more lines
   * @throws ConfigException if a setting is invalid or a port is not available
   * @throws HostUnavailableException if DNS does not learn the name of the host in time
   */
  public static EntrainNode start(Config given, String release, ServerOpener opener, Consumer<String> notices) {
    return start(given, release, opener, notices, () -> false);
  }

  /** Starts a node, but throws {@link CancellationException} if {@code cancelled} becomes true while it waits for its host. */
  public static EntrainNode start(Config given, String release, ServerOpener opener, Consumer<String> notices, BooleanSupplier cancelled) {
    Config config = NodeConfig.complete(given);
    NodeSettings settings = NodeSettings.of(config);
    Optional<TlsMaterial> tls = settings.access().tls().map(folder -> TlsMaterial.load(TlsFiles.in(folder)));
    tls.ifPresent(material -> material.warnings().forEach(notices));
    requireAllowed(settings, tls.isPresent(), notices);
    ConfinedRoots roots = ConfinedRoots.of("root", List.of(settings.runs().root()));
    AccessToken token = AccessToken.readOrCreate(settings.access().token());
    NodeHardware hardware = hardware(settings.simulation(), notices);
    settings.simulation().heaps().warning().ifPresent(notices);
    awaitHost(settings.address(), notices, cancelled);
    LinkAcceptor acceptor = listen(settings, security(settings, tls, token));
    CompletableFuture<NodeFacts> started = new CompletableFuture<>();
    CompletableFuture<Void> stopped = new CompletableFuture<>();
    NodeComponents components =
        new NodeComponents(
            settings,
            release,
            acceptor.address(),
            hardware,
            confined(roots, new DataDirectoryShards(acceptor, hardware, PluginLoader.ofSourcesIn(settings.simulation().plugins()))),
            new NodeJobs(roots, settings.simulation().forJobs(), settings.membership().grace()),
            (system, scheduler) -> opener.open(new ServerContext(system, scheduler, settings, token, tls, release)),
            tls.isPresent(),
            started,
            stopped);
    ActorSystem<NodeGuardian.Command> system = system(components, NodeConfig.of(config, settings, arteryTls(settings, tls), token));
    EntrainNode node = new EntrainNode(settings, hardware, system, acceptor, started, stopped);
    node.drainBeforeLeaving();
    tls.ifPresent(_ -> node.checkCertificates());
    return node;
  }

  /** Finds the GPUs of the node, if it is to use any. */
  private static NodeHardware hardware(NodeSettings.Simulation simulation, Consumer<String> notices) {
    NodeSettings.GpuUse use = simulation.gpus();
    if (use.count() == 0) {
      return NodeHardware.processors(simulation.threads());
    }
    String name = System.getProperty(Backend.PROPERTY, Backend.GPU);
    String setting = use.ids().isEmpty() ? "entrain.node.gpus = " + use.count() : "entrain.node.gpu-ids = " + use.ids();
    Backend gpus = simulation.forJobs().devices().orElseThrow(() -> new ConfigException(setting + ": there is no backend " + name));
    NodeHardware hardware = NodeHardware.gpus(gpus, use.required(), simulation.threads(), use.threadsEach());
    hardware.failure().ifPresent(reason -> {
      throw new ConfigException(setting + ": " + reason);
    });
    gpus.unavailable().ifPresent(reason -> notices.accept("this node simulates with its processors: " + reason));
    int working = hardware.capacity().usedGpus();
    if (working > 0 && working < use.count()) {
      notices.accept(setting + ": this node sees only " + working + " of them, and simulates with that many");
    }
    return hardware;
  }

  private static ActorSystem<NodeGuardian.Command> system(NodeComponents components, Config config) {
    try {
      return ActorSystem.create(NodeGuardian.create(components), NodeConfig.SYSTEM, config);
    } catch (RemoteTransportException e) {
      NodeSettings.Address address = components.settings().address();
      throw bindFailure("port", address.port(), Addresses.text(address.bindHost(), address.bindPort()), e);
    } catch (Exception e) { // also checked ones, which Scala does not declare
      throw new ConfigException("the settings of Akka (akka.*) are invalid: " + e.getMessage(), e);
    }
  }

  private static ConfigException bindFailure(String key, int port, String address, Exception e) {
    return new ConfigException(
        "entrain.node.%s = %d: the node cannot listen at %s: %s; choose another port, or 0 for any free port"
            .formatted(key, port, address, IoFailures.rootCause(e)),
        e);
  }

  /**
   * Returns the certificates for Artery. On loopback, where the user need not provide any, they are created automatically. Empty with
   * {@code --insecure}.
   */
  private static Optional<TlsMaterial> arteryTls(NodeSettings settings, Optional<TlsMaterial> tls) {
    return tls.isPresent() || settings.access().insecure()
        ? tls
        : Optional.of(TlsMaterial.load(LoopbackCertificates.forToken(settings.access().token())));
  }

  private static ShardOpener confined(ConfinedRoots roots, ShardOpener opener) {
    return order -> {
      roots.recheck(Path.of(order.directory()));
      return opener.open(order);
    };
  }

  private static void requireAllowed(NodeSettings settings, boolean tls, Consumer<String> notices) {
    List<BindPolicy.Listener> listeners =
        List.of(
            new BindPolicy.Listener("entrain.node.host", settings.address().host()),
            new BindPolicy.Listener("entrain.node.bind-host", settings.address().bindHost()));
    new BindPolicy("entrain.node.tls").check(listeners, tls, settings.access().insecure()).ifPresent(notices);
  }

  private static LinkSecurity security(NodeSettings settings, Optional<TlsMaterial> tls, AccessToken token) {
    byte[] key = token.keyFor("links");
    if (tls.isPresent()) {
      return LinkSecurity.withMutualTls(key, tls.get().context());
    }
    return settings.access().insecure() ? LinkSecurity.insecure(key) : LinkSecurity.onLoopback(key);
  }

  private static void awaitHost(NodeSettings.Address address, Consumer<String> notices, BooleanSupplier cancelled) {
    String key = address.bindHost().equals(address.host()) ? "entrain.node.host" : "entrain.node.bind-host";
    new HostWait(address.hostTimeout()).await(new BindPolicy.Listener(key, address.bindHost()), notices, cancelled);
  }

  private static LinkAcceptor listen(NodeSettings settings, LinkSecurity security) {
    NodeSettings.Address address = settings.address();
    try {
      return LinkAcceptor.open(new InetSocketAddress(address.bindHost(), address.bindDataPort()), security, settings.links());
    } catch (IOException e) {
      throw bindFailure("data-port", address.dataPort(), Addresses.text(address.bindHost(), address.bindDataPort()), e);
    }
  }

  /**
   * Returns a future that completes when the node has joined its cluster and its API server is running. It fails if the node ends before
   * that, and is cancelled if the node was asked to leave.
   */
  public CompletableFuture<NodeFacts> started() {
    return started;
  }

  /** File for the warnings and errors of this node, from which all nodes show them to users. The node must have started. */
  public Path warnings() {
    return NodeLogs.file(settings.runs().root(), started.join().name());
  }

  /** Leaves the cluster and ends the node. This takes at most the grace period, and the time to close connections. */
  public void leave() {
    system.tell(NodeGuardian.Leave.LEAVE);
  }

  /**
   * Ends the process by {@code halt} if it was suspended for so long that other nodes have removed it from the cluster. It would otherwise
   * continue with outdated information, count nodes that have continued without it as members, and possibly form a second cluster.
   */
  public void haltAfterLongSuspension(Runnable halt) {
    Config akka = system.settings().config().getConfig("akka.cluster");
    Duration bound =
        akka.getDuration("failure-detector.acceptable-heartbeat-pause").plus(akka.getDuration("split-brain-resolver.stable-after"));
    StallDetector.start(bound, stall -> {
      if (Cluster.get(system).state().members().size() > 1) {
        LOG.error(
            "this process was suspended for {} ms; other nodes have removed it from the cluster by now; it ends and must be restarted",
            stall.toMillis());
        halt.run();
      } else {
        LOG.warn("this process was suspended for {} ms", stall.toMillis());
      }
    });
  }

  /**
   * Blocks until the node has ended. Returns true if it left the cluster on request, and false if it failed, or if the GPUs that it needs
   * have failed.
   */
  public boolean awaitEnd() {
    ended.join();
    if (!terminated().isDone()) {
      LOG.warn(
          "the node did not end within the grace period of {} s, or did not close its connections in time; it ends anyway",
          settings.membership().grace().toSeconds());
    }
    try {
      acceptor.close();
    } catch (IOException e) {
      LOG.debug("cannot close the link acceptor", e);
    }
    return hasShutdownReason(CoordinatedShutdown.clusterLeavingReason()) && hardware.failure().isEmpty();
  }

  private CompletableFuture<Done> terminated() {
    return system.getWhenTerminated().toCompletableFuture();
  }

  private CompletableFuture<Void> closingTimeout() {
    return new CompletableFuture<Void>().completeOnTimeout(null, settings.membership().closing().toMillis(), TimeUnit.MILLISECONDS);
  }

  private boolean hasShutdownReason(CoordinatedShutdown.Reason reason) {
    return CoordinatedShutdown.get(system).getShutdownReason().filter(reason::equals).isPresent();
  }

  /** Completes {@link #started} if the node ended before it had started. */
  private void completeStart() {
    if (hasShutdownReason(CoordinatedShutdown.clusterLeavingReason())) {
      started.cancel(false);
    } else if (hasShutdownReason(CoordinatedShutdown.incompatibleConfigurationDetectedReason())) {
      started.completeExceptionally(
          new IllegalStateException(
              ("the cluster refused this node: its token, protocol or settings differ from those of the nodes at %s; their logs name the"
                  + " keys. If the token differs, copy the file from another node. If entrain.cluster.protocol differs, one release cannot"
                  + " replace the other node by node: end all nodes with SIGTERM,"
                  + " then start all with the same release. Runs continue from their checkpoints")
                  .formatted(settings.membership().join())));
    } else {
      started.completeExceptionally(new IllegalStateException("the node ended before it joined its cluster"));
    }
  }

  /** Certificates can end while the node runs, and can be replaced by new ones, which it uses after a restart. */
  private void checkCertificates() {
    CertificateCheck check = new CertificateCheck(settings.access().tls().orElseThrow(), Clock.systemUTC(), LOG::warn);
    system.scheduler().scheduleWithFixedDelay(CertificateCheck.INTERVAL, CertificateCheck.INTERVAL, check, system.executionContext());
  }

  private void drainBeforeLeaving() {
    CoordinatedShutdown shutdown = CoordinatedShutdown.get(system);
    shutdown.addTask(
        CoordinatedShutdown.PhaseBeforeServiceUnbind(),
        "drain",
        () -> {
          stopped.completeOnTimeout(null, settings.membership().grace().toMillis(), TimeUnit.MILLISECONDS);
          if (!hasShutdownReason(CoordinatedShutdown.clusterLeavingReason()) || !started.isDone()) {
            return CompletableFuture.completedFuture(Done.getInstance());
          }
          return AskPattern.<NodeGuardian.Command, ShardProtocol.Idle>ask(
              system, NodeGuardian.Drain::new, settings.membership().grace(), system.scheduler())
              .thenApply(_ -> Done.getInstance());
        });
  }
}
