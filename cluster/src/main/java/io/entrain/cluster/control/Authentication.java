package io.entrain.cluster.control;

import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.model.headers.RawHeader;
import io.entrain.cluster.security.AccessList;
import io.entrain.cluster.security.AccessList.Caller;
import io.entrain.config.ConfigException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds out who sends a request: programs present a token, and browsers a cookie that scripts cannot read.
 *
 * @param secure whether the API uses TLS
 */
record Authentication(AccessList access, Sessions sessions, boolean secure) {
  private static final String BEARER = "bearer ";
  private static final String WRONG_TOKEN =
      "the token is wrong: must be the token of the cluster, or that of a person with access; it may have been removed";
  private static final String COOKIE = "entrain-session-";

  /** Body of a request to log in. One of both is null. */
  record Login(@Nullable String token, @Nullable String code) {}

  record Code(String code, long seconds) {}

  record Identity(String name, String access) {}

  /**
   * Returns who sends a request.
   *
   * @throws Problem with status 401 or 403
   */
  Caller caller(HttpRequest request) {
    List<String> tokens = ApiRequest.values(request, "Authorization");
    Optional<String> session = tokens.isEmpty() ? cookie(request) : Optional.empty();
    if (session.isPresent()) {
      Caller caller =
          sessions.find(session.get()).filter(person -> fromList(() -> access.includes(person)))
              .orElseThrow(() -> unauthorised("the session has ended: log in again", ""));
      if (!request.method().equals(HttpMethods.GET)) {
        requireSameOrigin(request);
      }
      return caller;
    }
    if (tokens.isEmpty()) {
      throw unauthorised("the request must contain the token: Authorization: Bearer TOKEN", "");
    }
    String credentials = tokens.getFirst();
    boolean bearer = tokens.size() == 1 && credentials.toLowerCase(Locale.ROOT).startsWith(BEARER);
    Optional<Caller> caller = bearer ? find(credentials.substring(BEARER.length()).strip()) : Optional.empty();
    return caller.orElseThrow(() -> unauthorised(WRONG_TOKEN, ", error=\"invalid_token\""));
  }

  private Optional<Caller> find(String token) {
    return fromList(() -> access.find(token));
  }

  /** A list of people that cannot be used is no mistake of the client. */
  private static <T> T fromList(Supplier<T> reading) {
    try {
      return reading.get();
    } catch (ConfigException e) {
      throw Problem.of(500, String.valueOf(e.getMessage()));
    }
  }

  private static Problem unauthorised(String detail, String error) {
    return Problem.of(401, detail).with("WWW-Authenticate", "Bearer realm=\"entrain\"" + error);
  }

  /** Browsers also send cookies with requests that the pages of other servers on this machine make. */
  private static void requireSameOrigin(HttpRequest request) {
    String host = String.join(",", ApiRequest.values(request, "Host"));
    List<String> origins = ApiRequest.values(request, "Origin");
    if (!origins.equals(List.of("https://" + host)) && !origins.equals(List.of("http://" + host))) {
      throw Problem.of(403, "the request comes from a page of another server");
    }
  }

  /** Ports share cookies, so the name contains the port at which the browser reaches the node. */
  private static String cookieName(HttpRequest request) {
    String host = String.join(",", ApiRequest.values(request, "Host"));
    String port = host.substring(host.lastIndexOf(':') + 1);
    return COOKIE + (port.matches("[0-9]+") ? port : "");
  }

  private static Optional<String> cookie(HttpRequest request) {
    String begin = cookieName(request) + "=";
    return ApiRequest.values(request, "Cookie")
        .stream()
        .flatMap(header -> Arrays.stream(header.split(";")))
        .map(String::strip)
        .filter(pair -> pair.startsWith(begin))
        .map(pair -> pair.substring(begin.length()))
        .findFirst();
  }

  /** Creates a code with which a browser can log in as this caller. */
  HttpResponse code(Caller caller) {
    return ApiJson.response(200, new Code(sessions.code(caller), Sessions.CODE_LIFE.toSeconds()));
  }

  /** Says who a caller is, and what this person may do. */
  static HttpResponse describe(Caller caller) {
    return ApiJson.response(200, new Identity(caller.name(), caller.level().name().toLowerCase(Locale.ROOT)));
  }

  /** Logs a browser in, with a token or a code. */
  HttpResponse login(HttpRequest request, byte[] json) {
    Login body = ApiJson.read(json, Login.class);
    Optional<Caller> caller =
        body.code() != null ? sessions.redeem(body.code()) : Optional.ofNullable(body.token()).flatMap(this::find);
    if (caller.isEmpty()) {
      throw unauthorised(
          body.code() != null
              ? "the link has been used, or is older than a minute: create a new one by 'entrain link'"
              : "the token is wrong",
          "");
    }
    return withCookie(request, sessions.begin(caller.get()), Sessions.SESSION_LIFE);
  }

  /** Ends the session of a browser, so that a copy of its cookie is refused, too. */
  HttpResponse logout(HttpRequest request) {
    cookie(request).ifPresent(sessions::end);
    return withCookie(request, "", Duration.ZERO);
  }

  private HttpResponse withCookie(HttpRequest request, String session, Duration life) {
    String cookie =
        "%s=%s; Path=/; HttpOnly; SameSite=Strict; Max-Age=%d%s".formatted(
            cookieName(request), session, life.toSeconds(), secure ? "; Secure" : "");
    return HttpResponse.create().withStatus(StatusCodes.NO_CONTENT).addHeader(RawHeader.create("Set-Cookie", cookie));
  }
}
