package io.entrain.cluster.control;

import static akka.http.javadsl.server.Directives.complete;
import static akka.http.javadsl.server.Directives.concat;
import static akka.http.javadsl.server.Directives.extractRequest;
import static akka.http.javadsl.server.Directives.failWith;
import static akka.http.javadsl.server.Directives.handleExceptions;
import static akka.http.javadsl.server.Directives.handleRejections;
import static akka.http.javadsl.server.Directives.mapResponse;
import static akka.http.javadsl.server.Directives.respondWithHeader;
import static akka.http.javadsl.server.Directives.respondWithHeaders;

import akka.actor.typed.ActorSystem;
import akka.event.LoggingAdapter;
import akka.http.ParsingErrorHandler;
import akka.http.javadsl.model.AttributeKey;
import akka.http.javadsl.model.AttributeKeys;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.RemoteAddress;
import akka.http.javadsl.model.headers.Connection;
import akka.http.javadsl.model.headers.RawHeader;
import akka.http.javadsl.server.ExceptionHandler;
import akka.http.javadsl.server.MethodRejection;
import akka.http.javadsl.server.RejectionHandler;
import akka.http.javadsl.server.Route;
import akka.http.scaladsl.model.ErrorInfo;
import akka.http.scaladsl.model.StatusCode;
import akka.http.scaladsl.settings.ServerSettings;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import io.entrain.cluster.control.ApiServerSetup.Limits;
import io.entrain.cluster.protocol.ReleaseHeader;
import io.entrain.cluster.security.AccessList.Caller;
import io.entrain.cluster.security.AccessList.Level;
import io.entrain.cluster.transfer.Parts;
import io.entrain.files.SafeText;
import io.entrain.result.provenance.Release;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directives around all routes. They check the {@code Host} header, then the token, and turn every failure into a {@link Problem}.
 * After a wrong host or token the connection is closed, so unauthenticated clients can send only one request per connection.
 */
record RequestFilter(ActorSystem<?> system, ApiServerSetup setup, Authentication authentication, AuditLog audit) {
  /** An attribute of a request that runs as soon as its token is accepted, which can be long before the response is ready. */
  static final AttributeKey<Runnable> ON_AUTHENTICATED = AttributeKey.create("on-authenticated", Runnable.class);

  private static final Logger LOG = LoggerFactory.getLogger(RequestFilter.class);
  /** How often a stream without data checks its token. */
  private static final Duration STREAM_CHECK = Duration.ofSeconds(1);
  private static final Caller ANYBODY = new Caller("", Level.READ, "");
  private static final List<HttpHeader> ALWAYS =
      List.of(
          RawHeader.create("Cache-Control", "no-store"), RawHeader.create("X-Content-Type-Options", "nosniff"),
          RawHeader.create(ReleaseHeader.NAME, Release.version()));
  private static final HttpHeader CLOSE = Connection.create("close");

  Limits limits() {
    return setup.limits();
  }

  /**
   * Returns the route of the server.
   *
   * @param paths gives the routes that need a token, or the others. Without a token, a client does not learn which of the former exist
   */
  Route around(BiFunction<ApiRequest, Boolean, Route> paths) {
    return extractRequest(http -> {
      Route withoutToken = respondWithHeader(CLOSE, () -> paths.apply(new ApiRequest(http, ANYBODY, this), false));
      Route withToken = extractRequest(_ -> paths.apply(new ApiRequest(http, authenticate(http), this), true));
      Route routes = handleRejections(rejections(http), () -> concat(withoutToken, withToken));
      return respondWithHeaders(ALWAYS, () -> withProblems(http, () -> routes));
    });
  }

  private static RejectionHandler rejections(HttpRequest http) {
    return RejectionHandler.newBuilder().handleAll(MethodRejection.class, others -> {
      String methods = others.stream().map(other -> other.supported().value()).collect(Collectors.joining(", "));
      return failWith(Problem.of(405, SafeText.ascii(description(http)) + ": must be " + methods).with("Allow", methods));
    }).handleNotFound(failWith(Problem.of(404, "unknown path " + SafeText.ascii(http.getUri().getPathString())))).build();
  }

  private Route withProblems(HttpRequest http, Supplier<Route> inner) {
    return handleExceptions(ExceptionHandler.newBuilder().matchAny(failure -> complete(refuse(http, failure))).build(), inner);
  }

  private Caller authenticate(HttpRequest http) {
    try {
      List<String> hosts = ApiRequest.values(http, "Host");
      if (hosts.size() != 1 || !setup.hosts().accepts(hosts.getFirst())) {
        String received = hosts.isEmpty() ? "no host" : SafeText.ascii(String.join(", ", hosts));
        throw Problem.of(421, "the request is meant for " + received + ", which is not this node");
      }
      Caller caller = authentication.caller(http);
      http.getAttribute(ON_AUTHENTICATED).ifPresent(Runnable::run);
      return caller;
    } catch (Problem e) {
      audit.refused(remote(http), description(http), e.status());
      throw e.andClose();
    }
  }

  /** Refuses a request whose token was removed since it began. */
  void requireAdmitted(ApiRequest request) {
    if (!request.caller().equals(ANYBODY)) {
      authenticate(request.http());
    }
  }

  /** A token can be removed while its request waits for events, or is answered by a stream. Nothing more is sent from then on. */
  HttpResponse whileAdmitted(ApiRequest request, HttpResponse response) {
    requireAdmitted(request);
    if (!response.entity().isChunked()) {
      return response;
    }
    // The entity is replaced, because one that is transformed stays open until its source has ended.
    Source<ByteString, ?> data = response.entity().getDataBytes()
        .keepAlive(STREAM_CHECK, ByteString::emptyByteString)
        .takeWhile(_ -> isAuthenticated(request.http()))
        .filter(ByteString::nonEmpty);
    return response.withEntity(HttpEntities.createChunked(response.entity().getContentType(), data));
  }

  private boolean isAuthenticated(HttpRequest http) {
    try {
      authentication.caller(http);
      return true;
    } catch (Problem _) {
      return false;
    }
  }

  /** Refuses a caller who may only read. */
  void requireWriter(ApiRequest request) {
    if (request.caller().level() == Level.READ) {
      audit.refused(remote(request.http()) + " " + request.caller().name(), description(request.http()), 403);
      throw Problem.of(403, request.caller().name() + " may read, but not change anything");
    }
  }

  /** Logs a change with its status, also if it fails. */
  Route audited(ApiRequest request, Supplier<Route> change) {
    return mapResponse(response -> {
      audit.changed(remote(request.http()), request.caller().name(), description(request.http()), response.status().intValue());
      return response;
    }, () -> withProblems(request.http(), change));
  }

  private HttpResponse refuse(HttpRequest http, Throwable failure) {
    Problem problem = Problem.of(failure);
    if (problem.status() == 401 && !problem.closing()) {
      audit.refused(remote(http), description(http), problem.status()); // a login
    }
    if (problem.status() == 500) {
      LOG.warn("{} failed", SafeText.ascii(description(http)), failure);
    }
    if (problem.closing()) {
      http.entity().getDataBytes().runWith(Sink.cancelled(), system);
      return problem.response().addHeader(CLOSE);
    }
    if (!http.entity().isStrict()) {
      http.entity().withSizeLimit(Parts.BYTES).discardBytes(system);
    }
    return problem.response();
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
