package io.entrain.cluster.control;

import akka.Done;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.Adapter;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.settings.ParserSettings;
import akka.http.javadsl.settings.ServerSettings;
import akka.japi.function.Function;
import akka.stream.KillSwitches;
import akka.stream.SharedKillSwitch;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Tcp;
import io.entrain.cluster.control.ApiServerSetup.Limits;
import io.entrain.cluster.protocol.ControlProtocol;
import io.entrain.cluster.security.Addresses;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.jdk.javaapi.DurationConverters;

/**
 * The HTTP or HTTPS server of a node's API. Forwards requests to the scheduler of runs, which may be on another node. It also listens at
 * 127.0.0.1, for health checks and clients in the same container or machine. Coordinated shutdown of the actor system closes the server.
 */
public final class ApiServer {
  private static final Logger AUDIT = LoggerFactory.getLogger("io.entrain.audit");
  private static final Logger LOG = LoggerFactory.getLogger(ApiServer.class);
  private static final String LOOPBACK = "127.0.0.1";
  private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(45);

  private final List<Tcp.ServerBinding> bindings;
  private final ClientConnections connections;
  private final SharedKillSwitch streams;
  private final MetricsPage metrics;

  private ApiServer(
      List<Tcp.ServerBinding> bindings, ClientConnections connections, SharedKillSwitch streams, MetricsPage metrics) {
    this.bindings = bindings;
    this.connections = connections;
    this.streams = streams;
    this.metrics = metrics;
  }

  /**
   * Starts the server.
   *
   * @param system actor system of the node
   * @param scheduler answers requests about runs; clients get status 503 if it does not answer
   * @return the running server; fails with {@link UncheckedIOException} if the server cannot listen on the address
   */
  public static CompletionStage<ApiServer> open(
      ActorSystem<?> system, ActorRef<ControlProtocol.Request> scheduler, LocalNodeStatus localNode, ApiServerSetup setup) {
    SchedulerClient client = new SchedulerClient(system, scheduler, localNode, setup.limits().answer());
    SharedKillSwitch streams = KillSwitches.shared("control-streams");
    MetricsPage metrics = new MetricsPage(client, localNode, setup.roots().roots().getFirst());
    ApiContext context = new ApiContext(client, setup.roots(), system.dispatchers().lookup(DispatcherSelector.blocking()));
    Authentication authentication = new Authentication(setup.access(), new Sessions(System::nanoTime), setup.tls().isPresent());
    Routes routes = new Routes(context, authentication, localNode, metrics, new EventStreams(context, setup.limits(), streams));
    RequestFilter filter = new RequestFilter(system, setup, authentication, new AuditLog(AUDIT::info, System::nanoTime));
    Function<HttpRequest, CompletionStage<HttpResponse>> handler = filter.around(routes::of).handler(system);
    ServerSettings settings = settings(ServerSettings.create(Adapter.toClassic(system)), setup.limits());
    FirstRequest.answer(system, settings, Flow.of(HttpRequest.class).mapAsync(1, handler));
    ClientConnections connections = new ClientConnections(system, settings, setup.tls(), setup.limits(), handler);
    return connections.listen(setup.host(), setup.port()).thenCompose(first -> {
      InetSocketAddress address = first.localAddress();
      return includesLoopback(address.getAddress())
          ? CompletableFuture.completedStage(List.of(first))
          : connections.listen(LOOPBACK, address.getPort()).thenApply(second -> List.of(first, second))
              .exceptionally(_ -> withoutLoopback(first));
    }).handle((bindings, failure) -> {
      if (failure != null) {
        metrics.close();
        throw bindFailure(setup, failure);
      }
      ApiServer server = new ApiServer(bindings, connections, streams, metrics);
      CoordinatedShutdown.get(system)
          .addTask(
              CoordinatedShutdown.PhaseServiceUnbind(),
              "api-server-" + server.address().getPort(),
              () -> server.close().thenApply(_ -> Done.getInstance()));
      return server;
    });
  }

  /** Returns the address with the actual port. */
  public InetSocketAddress address() {
    return bindings.getFirst().localAddress();
  }

  /** Stops the server. Requests in progress get a short time to finish. */
  public CompletionStage<Void> close() {
    streams.shutdown();
    CompletableFuture<?>[] ends =
        bindings.stream().map(binding -> binding.unbind().toCompletableFuture()).toArray(CompletableFuture<?>[]::new);
    return CompletableFuture.allOf(ends).thenCompose(_ -> connections.close(SHUTDOWN_TIMEOUT)).thenRun(metrics::close);
  }

  private static boolean includesLoopback(InetAddress address) {
    return address.isAnyLocalAddress() || address.getHostAddress().equals(LOOPBACK);
  }

  /** Another process, such as a node with another address, uses the port of 127.0.0.1. */
  private static List<Tcp.ServerBinding> withoutLoopback(Tcp.ServerBinding only) {
    InetSocketAddress address = only.localAddress();
    LOG.info("clients reach this node only at {}, because port {} of {} is in use", address, address.getPort(), LOOPBACK);
    return List.of(only);
  }

  private static ServerSettings settings(ServerSettings defaults, Limits limits) {
    ParserSettings parser =
        defaults.getParserSettings()
            .withMaxContentLength(limits.bodyBytes())
            .withMaxToStrictBytes(limits.bodyBytes())
            .withMaxChunkSize(limits.bodyBytes())
            .withIllegalHeaderWarnings(false)
            .withModeledHeaderParsing(false);
    ServerSettings.Timeouts timeouts =
        defaults.getTimeouts()
            .withRequestTimeout(DurationConverters.toScala(REQUEST_TIMEOUT))
            .withLingerTimeout(DurationConverters.toScala(SHUTDOWN_TIMEOUT));
    return defaults.withParserSettings(parser)
        .withTimeouts(timeouts)
        .withPipeliningLimit(1)
        .withRemoteAddressAttribute(true)
        .withTransparentHeadRequests(true)
        .withServerHeader(Optional.empty())
        .withParsingErrorHandler(RequestFilter.ParserErrorHandler.class.getName());
  }

  private static UncheckedIOException bindFailure(ApiServerSetup setup, Throwable failure) {
    Throwable cause = failure.getCause() == null ? failure : failure.getCause();
    return new UncheckedIOException(
        new IOException(
            "the node cannot listen for clients at %s: %s".formatted(Addresses.text(setup.host(), setup.port()), cause.getMessage()),
            cause));
  }
}
