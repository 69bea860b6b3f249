package io.entrain.cluster.control;

import static akka.http.javadsl.server.Directives.concat;
import static akka.http.javadsl.server.Directives.path;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.RequestEntity;
import akka.http.javadsl.model.headers.RawHeader;
import akka.http.javadsl.server.Route;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import io.entrain.cluster.control.ApiServerSetup.Limits;
import io.entrain.cluster.security.AccessList;
import io.entrain.cluster.security.AccessList.Caller;
import io.entrain.cluster.security.AccessList.Level;
import io.entrain.cluster.security.AccessToken;
import io.entrain.cluster.security.ConfinedRoots;
import io.entrain.cluster.security.HostCheck;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestFilterTest {
  private static final ConfinedRoots ROOTS = ConfinedRoots.of("root", List.of(Path.of("target")));
  private static final ActorTestKit KIT = ActorTestKit.create();
  private static final int MAX_BODY = 10;

  private final AccessToken token = AccessToken.random();
  private final List<String> handled = new ArrayList<>();
  private final List<String> audit = new ArrayList<>();
  private final Sessions sessions = new Sessions(() -> 0);
  private final Route server = server(AccessList.beside(Path.of("no-people", "token"), token));

  @AfterAll
  static void shutDown() {
    KIT.shutdownTestKit();
  }

  private Route guarded(ApiRequest request) {
    return concat(
        path("read", () -> request.serve(Contract.get("/read", "", Parameter.RUN_LIMIT), _ -> handle(request))),
        path(
            "broken",
            () -> request.serve(Contract.get("/broken", ""), _ -> CompletableFuture.failedStage(new IllegalStateException("secret")))),
        path("change", () -> request.serve(Contract.change("/change", ""), _ -> handle(request))),
        path("submit", () -> request.serve(Contract.change("/submit", "").takes(RunHandlers.Submission.class), _ -> handle(request))));
  }

  private Route open(ApiRequest request) {
    return path("health", () -> request.serve(Contract.get("/health", ""), _ -> handle(request)));
  }

  private Route server(AccessList access) {
    Duration second = Duration.ofSeconds(1);
    Limits limits = new Limits(second, second, second, second, second, MAX_BODY, 1, 1);
    Authentication authentication = new Authentication(access, sessions, false);
    ApiServerSetup setup =
        new ApiServerSetup("127.0.0.1", 0, access, new HostCheck("hosts", List.of()), Optional.empty(), ROOTS, limits);
    return new RequestFilter(KIT.system(), setup, authentication, new AuditLog(audit::add, () -> 0))
        .around((request, withToken) -> withToken ? guarded(request) : open(request));
  }

  private CompletionStage<HttpResponse> handle(ApiRequest request) {
    handled.add(request.http().getUri().getPathString());
    return CompletableFuture.completedFuture(HttpResponse.create());
  }

  private HttpRequest authenticated(HttpRequest request) {
    return request.addHeader(RawHeader.create("Host", "localhost")).addHeader(authorization("Bearer " + token.reveal()));
  }

  private static RawHeader authorization(String value) {
    return RawHeader.create("Authorization", value);
  }

  private HttpResponse send(HttpRequest request) {
    return send(server, request);
  }

  private static HttpResponse send(Route route, HttpRequest request) {
    return Source.single(request).mapAsync(1, route.handler(KIT.system())).runWith(Sink.head(), KIT.system()).toCompletableFuture().join();
  }

  private static boolean closes(HttpResponse response) {
    return response.getHeader("Connection").filter(header -> header.value().equals("close")).isPresent();
  }

  private static String text(HttpResponse response) {
    return response.entity().toStrict(1000, KIT.system()).toCompletableFuture().join().getData().utf8String();
  }

  @Test
  void shouldPassAuthenticatedRequestsToTheirHandler() {
    HttpResponse response = send(authenticated(HttpRequest.GET("/read")));
    assertThat(response.status().intValue()).isEqualTo(200);
    assertThat(closes(response)).isFalse();
    assertThat(handled).containsExactly("/read");
  }

  @Test
  void shouldCheckTheHostBeforeTheToken() {
    HttpResponse response = send(HttpRequest.GET("/read").addHeader(RawHeader.create("Host", "evil.example")));
    assertThat(response.status().intValue()).isEqualTo(421);
    assertThat(closes(response)).isTrue();
    assertThat(handled).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "Bearer", "Bearer wrong", "Basic TOKEN", "TOKEN"})
  void shouldRefuseAWrongTokenAndCloseTheConnection(String value) {
    HttpRequest request = HttpRequest.GET("/read").addHeader(RawHeader.create("Host", "localhost"));
    HttpResponse response = send(request.addHeader(authorization(value.replace("TOKEN", token.reveal()))));
    assertThat(response.status().intValue()).isEqualTo(401);
    assertThat(closes(response)).isTrue();
    assertThat(handled).isEmpty();
  }

  private HttpRequest inBrowser(HttpRequest request, Caller caller) {
    return request.addHeader(RawHeader.create("Host", "localhost:25580"))
        .addHeader(RawHeader.create("Cookie", "other=1; entrain-session-25580=" + sessions.begin(caller)));
  }

  @Test
  void shouldAcceptTheCookieOfABrowserThatIsLoggedIn() {
    Caller owner = new Caller("", Level.COMMAND, "");
    assertThat(send(inBrowser(HttpRequest.GET("/read"), owner)).status().intValue()).isEqualTo(200);
    RawHeader here = RawHeader.create("Origin", "http://localhost:25580");
    assertThat(send(inBrowser(HttpRequest.POST("/change"), owner).addHeader(here)).status().intValue()).isEqualTo(200);
  }

  /** Browsers send the cookie also if a page of another port of this machine makes the request. */
  @Test
  void shouldRefuseACommandFromAPageOfAnotherServer() {
    RawHeader other = RawHeader.create("Origin", "http://localhost:8000");
    HttpRequest request = inBrowser(HttpRequest.POST("/change"), new Caller("", Level.COMMAND, ""));
    assertThat(send(request).status().intValue()).isEqualTo(403);
    assertThat(send(request.addHeader(other)).status().intValue()).isEqualTo(403);
    assertThat(handled).isEmpty();
  }

  @Test
  void shouldRefuseTwoTokens() {
    HttpRequest request = authenticated(HttpRequest.GET("/read")).addHeader(authorization("Bearer " + token.reveal()));
    assertThat(send(request).status().intValue()).isEqualTo(401);
  }

  @Test
  void shouldServeOpenPathsWithoutTokenOncePerConnection() {
    HttpResponse response = send(HttpRequest.GET("/health"));
    assertThat(response.status().intValue()).isEqualTo(200);
    assertThat(closes(response)).isTrue();
  }

  @Test
  void shouldRefuseABodyWhereNoneIsExpected() {
    assertThat(send(authenticated(HttpRequest.POST("/change").withEntity("x"))).status().intValue()).isEqualTo(400);
    assertThat(handled).isEmpty();
  }

  @Test
  void shouldRefuseABodyThatIsNotJson() {
    assertThat(send(authenticated(HttpRequest.POST("/submit").withEntity("{}"))).status().intValue()).isEqualTo(415);
  }

  /** As in the server, the entity has a size limit. */
  @Test
  void shouldRefuseATooLongBodyOfUnknownLength() {
    Source<ByteString, ?> endless = Source.repeat(ByteString.fromString("[]"));
    RequestEntity entity = (RequestEntity) HttpEntities.create(ContentTypes.APPLICATION_JSON, endless).withSizeLimit(MAX_BODY);
    HttpResponse response = send(authenticated(HttpRequest.POST("/submit").withEntity(entity)));
    assertThat(response.status().intValue()).isEqualTo(413);
    assertThat(closes(response)).isTrue();
  }

  @Test
  void shouldRefuseABodyThatDoesNotArriveInTime() {
    RequestEntity entity = HttpEntities.create(ContentTypes.APPLICATION_JSON, Source.never());
    HttpResponse response = send(authenticated(HttpRequest.POST("/submit").withEntity((RequestEntity) entity.withSizeLimit(MAX_BODY))));
    assertThat(response.status().intValue()).isEqualTo(408);
    assertThat(closes(response)).isTrue();
  }

  @Test
  void shouldRefuseUnknownAndRepeatedParameters() {
    assertThat(text(send(authenticated(HttpRequest.GET("/read?limt=1"))))).contains("limt: unknown parameter; known parameters are limit");
    assertThat(text(send(authenticated(HttpRequest.GET("/read?limit=1&limit=1"))))).contains("limit: must be given only once");
    assertThat(handled).isEmpty();
  }

  @Test
  void shouldLogAChangeThatFails() {
    send(authenticated(HttpRequest.POST("/change").withEntity("x")));
    assertThat(audit).containsExactly("unknown POST /change: 400");
  }

  @Test
  void shouldNotRevealTheCauseOfAnInternalError() {
    HttpResponse response = send(authenticated(HttpRequest.GET("/broken")));
    assertThat(response.status().intValue()).isEqualTo(500);
    assertThat(text(response)).contains("internal error").doesNotContain("secret");
  }

  @Test
  void shouldLogChangesAndRefusalsButNoReadAccess() {
    send(authenticated(HttpRequest.GET("/read")));
    send(authenticated(HttpRequest.POST("/change")));
    send(HttpRequest.GET("/read").addHeader(RawHeader.create("Host", "localhost")));
    assertThat(audit).containsExactly("unknown POST /change: 200", "unknown GET /read: refused with 401");
  }

  @Test
  void shouldLogWhoMayNotChangeAnything(@TempDir Path folder) {
    AccessToken reading = AccessToken.random();
    AccessList.admitTo(AccessList.fileBeside(folder.resolve("token")), "anna", Level.READ, reading);
    HttpRequest request =
        HttpRequest.POST("/change").addHeader(RawHeader.create("Host", "localhost")).addHeader(authorization("Bearer " + reading.reveal()));

    send(server(AccessList.beside(folder.resolve("token"), token)), request);

    assertThat(audit).containsExactly("unknown anna POST /change: refused with 403");
  }
}
