package io.entrain.cluster.control;

import akka.Done;
import akka.NotUsed;
import akka.actor.typed.ActorSystem;
import akka.http.javadsl.Http;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.settings.ServerSettings;
import akka.japi.Pair;
import akka.japi.function.Function;
import akka.stream.KillSwitches;
import akka.stream.TLSClosing;
import akka.stream.TLSProtocol.SessionBytes;
import akka.stream.TLSProtocol.SslTlsInbound;
import akka.stream.TLSProtocol.SslTlsOutbound;
import akka.stream.UniqueKillSwitch;
import akka.stream.javadsl.BidiFlow;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.TLS;
import akka.stream.javadsl.TLSPlacebo;
import akka.stream.javadsl.Tcp;
import akka.util.ByteString;
import io.entrain.cluster.control.ApiServerSetup.Limits;
import io.entrain.cluster.security.TlsMaterial;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The connections of clients. A connection without an authenticated request is closed after {@link Limits#head}, whatever the client sends
 * meanwhile. Akka HTTP's own server has no such limit: it waits as long as the client sends a byte from time to time, and for the client to
 * close its side. Thread-safe.
 */
final class ClientConnections {
  private final ActorSystem<?> system;
  private final ServerSettings settings;
  private final Optional<TlsMaterial> tls;
  private final Limits limits;
  private final Function<HttpRequest, CompletionStage<HttpResponse>> handler;
  private final Set<UniqueKillSwitch> open = ConcurrentHashMap.newKeySet();
  /** A connection has one request at a time. */
  private final Map<Client, CompletableFuture<HttpResponse>> requests = new ConcurrentHashMap<>();

  ClientConnections(
      ActorSystem<?> system, ServerSettings settings, Optional<TlsMaterial> tls, Limits limits,
      Function<HttpRequest, CompletionStage<HttpResponse>> handler) {
    this.system = system;
    this.settings = settings;
    this.tls = tls;
    this.limits = limits;
    this.handler = handler;
  }

  /** Accepts connections at an address. */
  CompletionStage<Tcp.ServerBinding> listen(String host, int port) {
    return Tcp.get(system)
        .bind(host, port, limits.connections(), List.of(), false, Optional.of(limits.idle()))
        .to(Sink.foreach(this::accept))
        .run(system);
  }

  private void accept(Tcp.IncomingConnection connection) {
    Client client = new Client();
    Flow<ByteString, ByteString, Pair<UniqueKillSwitch, CompletionStage<Done>>> flow =
        BidiFlow.fromGraph(KillSwitches.<ByteString, ByteString>singleBidi())
            .join(bytes(connection.remoteAddress(), client))
            .watchTermination(Pair::create);
    var ends = connection.handleWith(flow, system);
    UniqueKillSwitch end = ends.first();
    if (open.size() >= limits.connections()) {
      end.abort(new IllegalStateException("too many connections"));
      return;
    }
    open.add(end);
    ends.second().whenComplete((_, _) -> open.remove(end));
    client.closeAfter(limits.head(), end);
  }

  private Flow<ByteString, ByteString, NotUsed> bytes(InetSocketAddress remote, Client client) {
    Flow<HttpRequest, HttpResponse, NotUsed> answers = Flow.of(HttpRequest.class).mapAsync(1, request -> answer(request, client));
    Flow<SslTlsInbound, SslTlsOutbound, NotUsed> http =
        Http.get(system).serverLayer(settings, Optional.of(remote)).reversed().join(answers);
    return tls.map(material -> TLS.create(material::apiEngine, TLSClosing.eagerClose()).reversed().join(http))
        .orElseGet(() -> withoutTls(http));
  }

  static Flow<ByteString, ByteString, NotUsed> withoutTls(Flow<SslTlsInbound, SslTlsOutbound, NotUsed> http) {
    return TLSPlacebo.getInstance().reversed().join(Flow.of(SessionBytes.class).map(SslTlsInbound.class::cast).via(http));
  }

  private CompletionStage<HttpResponse> answer(HttpRequest request, Client client) throws Exception {
    HttpRequest marked = request.addAttribute(RequestFilter.ON_AUTHENTICATED, () -> client.authenticated = true);
    CompletableFuture<HttpResponse> response = handler.apply(marked).toCompletableFuture();
    requests.put(client, response);
    return response.whenComplete((_, _) -> requests.remove(client));
  }

  /** Closes all connections, after the requests in progress are answered or the time is over. */
  CompletionStage<Void> close(Duration patience) {
    return CompletableFuture.allOf(requests.values().toArray(CompletableFuture<?>[]::new))
        .completeOnTimeout(null, patience.toMillis(), TimeUnit.MILLISECONDS)
        .handle((_, _) -> {
          open.forEach(UniqueKillSwitch::shutdown);
          return null;
        });
  }

  /** What is known of the client of a connection. */
  private final class Client {
    private volatile boolean authenticated;

    void closeAfter(Duration time, UniqueKillSwitch end) {
      system.scheduler().scheduleOnce(time, () -> {
        if (!authenticated) {
          end.abort(new TimeoutException("no authenticated request within " + time.toSeconds() + " s"));
        }
      }, system.executionContext());
    }
  }
}
