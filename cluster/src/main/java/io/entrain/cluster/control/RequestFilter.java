package io.entrain.cluster.control;

import akka.actor.typed.ActorSystem;
import akka.event.LoggingAdapter;
import akka.http.ParsingErrorHandler;
import akka.http.javadsl.model.AttributeKeys;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.RemoteAddress;
import akka.http.javadsl.model.RequestEntity;
import akka.http.javadsl.model.headers.Connection;
import akka.http.javadsl.model.headers.RawHeader;
import akka.http.scaladsl.model.EntityStreamSizeException;
import akka.http.scaladsl.model.ErrorInfo;
import akka.http.scaladsl.model.StatusCode;
import akka.http.scaladsl.settings.ServerSettings;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import io.entrain.cluster.control.ApiServerSetup.Limits;
import io.entrain.cluster.control.Route.Access;
import io.entrain.cluster.control.Route.Body;
import io.entrain.cluster.protocol.ReleaseHeader;
import io.entrain.cluster.security.AccessList.Caller;
import io.entrain.cluster.security.AccessList.Level;
import io.entrain.cluster.transfer.Parts;
import io.entrain.files.SafeText;
import io.entrain.provenance.Release;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks requests and passes them to their handlers. Checks the {@code Host} header first, then the token, then path, method and body.
 * After a wrong host or token the connection is closed, so unauthenticated clients can send only one request per connection.
 */
final class RequestFilter {
  private static final Logger LOG = LoggerFactory.getLogger(RequestFilter.class);
  private static final int FORBIDDEN = 403;
  /** How often a stream without data checks its token. */
  private static final Duration STREAM_CHECK = Duration.ofSeconds(1);
  private static final Caller ANYBODY = new Caller("", Level.READ, "");
  private static final List<HttpHeader> ALWAYS =
      List.of(
          RawHeader.create("Cache-Control", "no-store"), RawHeader.create("X-Content-Type-Options", "nosniff"),
          RawHeader.create(ReleaseHeader.NAME, Release.version()));
  private static final HttpHeader CLOSE = Connection.create("close");

  private final ActorSystem<?> system;
  private final List<Route> routes;
  private final ApiServerSetup setup;
  private final Authentication authentication;
  private final AuditLog audit;

  RequestFilter(ActorSystem<?> system, List<Route> routes, ApiServerSetup setup, Authentication authentication, AuditLog audit) {
    this.system = system;
    this.routes = routes;
    this.setup = setup;
    this.authentication = authentication;
    this.audit = audit;
  }

  /** Returns the response to a request that came without a connection; the stage never fails. */
  CompletionStage<HttpResponse> handle(HttpRequest request) {
    return handle(request, () -> {});
  }

  /**
   * Returns the response; the stage never fails.
   *
   * @param onAuthenticated runs as soon as the token is accepted, which can be long before the response is ready
   */
  CompletionStage<HttpResponse> handle(HttpRequest request, Runnable onAuthenticated) {
    CompletionStage<HttpResponse> response;
    try {
      response = admit(request, onAuthenticated);
    } catch (Problem e) {
      response = CompletableFuture.failedStage(e);
    }
    return response.exceptionally(failure -> refuse(request, failure)).thenApply(answer -> answer.addHeaders(ALWAYS));
  }

  private CompletionStage<HttpResponse> admit(HttpRequest request, Runnable onAuthenticated) {
    String path = request.getUri().getPathString();
    boolean open = routes.stream().anyMatch(route -> route.access() == Access.ANYBODY && route.template().equals(path));
    Caller caller = open ? ANYBODY : authenticate(request, onAuthenticated);
    Route.Match match = Route.find(routes, request.method(), path);
    if (match.route().changes() && caller.level() == Level.READ) {
      audit.refused(remote(request) + " " + caller.name(), description(request), FORBIDDEN);
      throw Problem.of(FORBIDDEN, caller.name() + " may read, but not change anything");
    }
    Map<String, String> query = ApiRequest.query(request, match.route());
    CompletionStage<HttpResponse> response = body(request, match.route()).thenCompose(body -> {
      if (!open && body.length > 0) {
        authenticate(request, onAuthenticated); // a body can take minutes to arrive
      }
      return match.route().handler().handle(new ApiRequest(request, caller, match.values(), query, body));
    });
    if (match.route().changes() && match.route().body() != Body.PART) {
      return response.whenComplete(
          (answer, failure) -> audit.changed(
              remote(request), caller.name(), description(request),
              failure == null ? answer.status().intValue() : problem(failure).status()));
    }
    return response.thenApply(answer -> open ? answer.addHeader(CLOSE) : whileAuthenticated(request, answer));
  }

  /** A token can be removed while its request waits for events, or is answered by a stream. Nothing more is sent from then on. */
  private HttpResponse whileAuthenticated(HttpRequest request, HttpResponse response) {
    authenticate(request, () -> {});
    if (!response.entity().isChunked()) {
      return response;
    }
    // The entity is replaced, because one that is transformed stays open until its source has ended.
    Source<ByteString, ?> data = response.entity().getDataBytes()
        .keepAlive(STREAM_CHECK, ByteString::emptyByteString)
        .takeWhile(_ -> isAuthenticated(request))
        .filter(ByteString::nonEmpty);
    return response.withEntity(HttpEntities.createChunked(response.entity().getContentType(), data));
  }

  private boolean isAuthenticated(HttpRequest request) {
    try {
      authentication.caller(request);
      return true;
    } catch (Problem _) {
      return false;
    }
  }

  /** Who sends a request. Others do not learn which paths exist. */
  private Caller authenticate(HttpRequest request, Runnable onAuthenticated) {
    requireHost(request);
    try {
      Caller caller = authentication.caller(request);
      onAuthenticated.run();
      return caller;
    } catch (Problem e) {
      throw unauthenticated(request, e);
    }
  }

  private void requireHost(HttpRequest request) {
    List<String> hosts = ApiRequest.values(request, "Host");
    if (hosts.size() != 1 || !setup.hosts().accepts(hosts.getFirst())) {
      String received = hosts.isEmpty() ? "no host" : SafeText.ascii(String.join(", ", hosts));
      throw unauthenticated(request, Problem.of(421, "the request is meant for " + received + ", which is not this node"));
    }
  }

  private Problem unauthenticated(HttpRequest request, Problem problem) {
    audit.refused(remote(request), description(request), problem.status());
    return problem.andClose();
  }

  private CompletionStage<byte[]> body(HttpRequest request, Route route) {
    RequestEntity entity = request.entity();
    int limit = route.body().isLong() ? Parts.BYTES : setup.limits().bodyBytes();
    Duration time = route.body().isLong() ? Limits.LONG_BODY : setup.limits().body();
    if (entity.getContentLengthOption().orElse(0) > limit) {
      throw tooLong(limit);
    }
    boolean json = entity.getContentType().mediaType().toString().equals("application/json");
    if (route.body().isJson() && !json) {
      String received =
          entity.isKnownEmpty() ? "there is no body" : "Content-Type is " + SafeText.ascii(entity.getContentType().toString());
      throw Problem.of(415, received + ": must be application/json").with("Accept", "application/json").andClose();
    }
    return entity.withSizeLimit(limit).toStrict(time.toMillis(), limit, system).handle((strict, failure) -> {
      if (failure != null) {
        throw bodyProblem(failure, limit, time);
      }
      if (route.body() == Body.NONE && !strict.getData().isEmpty()) {
        throw Problem.of(400, "the request has a body: must have none");
      }
      return strict.getData().toArray();
    });
  }

  private static Problem bodyProblem(Throwable failure, int limit, Duration time) {
    return switch (cause(failure)) {
      case EntityStreamSizeException _ -> tooLong(limit);
      case TimeoutException _ -> Problem.of(408, "the body did not arrive within " + time.toSeconds() + " s").andClose();
      case Throwable other -> Problem.of(400, "the body cannot be read: " + SafeText.ascii(String.valueOf(other.getMessage()))).andClose();
    };
  }

  private static Problem tooLong(int limit) {
    return Problem.of(413, "the body is too long: must be at most " + limit + " bytes").andClose();
  }

  private HttpResponse refuse(HttpRequest request, Throwable failure) {
    Problem problem = problem(failure);
    if (problem.status() == 401 && !problem.closing()) {
      audit.refused(remote(request), description(request), problem.status()); // a login
    }
    if (problem.status() == 500) {
      LOG.warn("{} failed", SafeText.ascii(description(request)), failure);
    }
    HttpResponse response = problem.response();
    if (problem.closing()) {
      request.entity().getDataBytes().runWith(Sink.cancelled(), system);
      return response.addHeader(CLOSE);
    }
    if (!request.entity().isStrict()) {
      request.entity().withSizeLimit(Parts.BYTES).discardBytes(system);
    }
    return response;
  }

  private static Problem problem(Throwable failure) {
    return cause(failure) instanceof Problem known
        ? known
        : Problem.of(500, "internal error; see the log of the node");
  }

  private static Throwable cause(Throwable failure) {
    return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
  }

  private static String remote(HttpRequest request) {
    return request.getAttribute(AttributeKeys.remoteAddress)
        .flatMap(RemoteAddress::getAddress)
        .map(address -> address.getHostAddress())
        .orElse("unknown");
  }

  private static String description(HttpRequest request) {
    return request.method().value() + " " + request.getUri().getPathString();
  }

  /** Answers requests that are not valid HTTP or exceed its limits. Created by Akka HTTP by class name. */
  public static final class ParserErrorHandler extends ParsingErrorHandler {
    @Override
    public HttpResponse handle(StatusCode status, ErrorInfo error, LoggingAdapter log, ServerSettings settings) {
      log.debug("refused with {}: {}", status.intValue(), SafeText.ascii(error.formatPretty()));
      return Problem.of(status.intValue(), SafeText.ascii(error.summary())).response().addHeader(CLOSE);
    }
  }
}
