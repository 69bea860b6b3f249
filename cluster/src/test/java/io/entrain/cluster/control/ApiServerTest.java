package io.entrain.cluster.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import io.entrain.cluster.control.ApiServerSetup.Limits;
import io.entrain.cluster.protocol.ControlProtocol;
import io.entrain.cluster.protocol.JobProgress;
import io.entrain.cluster.protocol.OperationView;
import io.entrain.cluster.protocol.ReleaseHeader;
import io.entrain.cluster.protocol.RunEvent;
import io.entrain.cluster.protocol.RunView;
import io.entrain.cluster.run.Cause;
import io.entrain.cluster.run.RunOptions;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.run.RunTimes;
import io.entrain.cluster.run.operation.Operation;
import io.entrain.cluster.run.operation.OperationKind;
import io.entrain.cluster.security.AccessList;
import io.entrain.cluster.security.AccessToken;
import io.entrain.cluster.security.ConfinedRoots;
import io.entrain.cluster.security.HostCheck;
import io.entrain.cluster.security.LoopbackCertificates;
import io.entrain.cluster.security.TlsMaterial;
import io.entrain.result.provenance.Release;
import io.entrain.training.TrainOptions;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the API server over real connections, with a scheduler that gives fixed answers. */
class ApiServerTest {
  private static final ConfinedRoots ROOTS = ConfinedRoots.of("root", List.of(Path.of("target")));
  private static final Instant NOON = Instant.parse("2026-11-24T12:00:00Z");
  private static final RunView RUN =
      new RunView(
          "r1",
          "k1",
          "data",
          RunState.RUNNING,
          0,
          new RunOptions(TrainOptions.ofLoops(10), 0),
          new RunView.Progress(3, 10, 2, 0, "", null, NOON, 1.5),
          new RunTimes(NOON, NOON, NOON, null),
          new RunView.Sharing(0, "", "", "waits for \"n1\""),
          JobProgress.NONE);
  private static final RunEvent EVENT =
      new RunEvent(7, NOON, "r1", RunEvent.Kind.STATE, Cause.USER, RunState.RUNNING, "the run is running", null);

  private final ActorTestKit kit = ActorTestKit.create();
  private final AccessToken token = AccessToken.random();
  private final BlockingQueue<ControlProtocol.Request> requests = new LinkedBlockingQueue<>();
  private final HttpClient client = HttpClient.newHttpClient();
  private volatile boolean joined = true;
  /** False: the test answers in place of the scheduler. */
  private volatile boolean answering = true;
  /** Starts a server and returns its port. */
  private ToIntFunction<ApiServerSetup> server;
  private int port;

  @BeforeEach
  void open() {
    ActorRef<ControlProtocol.Request> scheduler = kit.spawn(Behaviors.receiveMessage(request -> {
      requests.add(request);
      if (answering) {
        request.replyTo().tell(answer(request));
      }
      return Behaviors.same();
    }));
    LocalNodeStatus node = new LocalNodeStatus("node1", "1.0", () -> true, () -> joined);
    server = setup -> ApiServer.open(kit.system(), scheduler, node, setup).toCompletableFuture().join().address()
        .getPort();
    port = server.applyAsInt(setup(Optional.empty()));
  }

  private ApiServerSetup setup(Optional<TlsMaterial> tls) {
    Limits limits =
        new Limits(
            Duration.ofSeconds(2), Duration.ofSeconds(1), Duration.ofSeconds(1), Duration.ofSeconds(5), Duration.ofSeconds(1), 1 << 10, 16,
            2);
    return new ApiServerSetup(
        "127.0.0.1", 0, AccessList.beside(Path.of("no-people", "token"), token), new HostCheck("host", List.of()), tls, ROOTS, limits);
  }

  @AfterEach
  void shutDown() {
    client.close();
    kit.shutdownTestKit();
  }

  private static ControlProtocol.Reply answer(ControlProtocol.Request request) {
    return switch (request) {
      case ControlProtocol.Submit submit when submit.directory().equals("new") -> new ControlProtocol.Submitted(RUN, true);
      case ControlProtocol.Submit submit when submit.directory().equals("../etc") ->
          new ControlProtocol.Refused(ControlProtocol.Reason.INVALID, "../etc: contains \"..\"");
      case ControlProtocol.Submit _ -> new ControlProtocol.Submitted(RUN, false);
      case ControlProtocol.GetRun(String run, var _) when run.equals("r1") -> new ControlProtocol.Run(RUN);
      case ControlProtocol.Prioritise _ -> new ControlProtocol.Run(RUN);
      case ControlProtocol.GetRun _ -> new ControlProtocol.Refused(ControlProtocol.Reason.NOT_FOUND, "there is no such run");
      case ControlProtocol.ListRuns _ -> new ControlProtocol.Runs(List.of(RUN), Map.of("running", 1L), List.of(), 7);
      case ControlProtocol.Operate operate when operate.kind() == OperationKind.STOP ->
          new ControlProtocol.Refused(ControlProtocol.Reason.CONFLICT, "not now");
      case ControlProtocol.Operate operate ->
          new ControlProtocol.OperationIs(new OperationView("o1", operate.kind(), operate.run(), Operation.State.PENDING, "", NOON, null));
      case ControlProtocol.ListNodes _ -> new ControlProtocol.Nodes(List.of(), List.of(), List.of());
      case ControlProtocol.GetEvents events -> new ControlProtocol.Events(events.after() < 7 ? List.of(EVENT) : List.of());
      default -> new ControlProtocol.Refused(ControlProtocol.Reason.UNAVAILABLE, "later");
    };
  }

  private HttpResponse<String> send(String method, String path, String body, String... headers) throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
            .method(method, body == null ? HttpRequest.BodyPublishers.noBody() : HttpRequest.BodyPublishers.ofString(body));
    if (headers.length > 0) {
      request.headers(headers);
    }
    return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  private HttpResponse<String> authenticated(String method, String path, String body) throws Exception {
    return body == null
        ? send(method, path, null, "Authorization", "Bearer " + token.reveal())
        : send(method, path, body, "Authorization", "Bearer " + token.reveal(), "Content-Type", "application/json");
  }

  @Test
  void shouldSubmitOnceForAKey() throws Exception {
    HttpResponse<String> first =
        send(
            "POST", "/api/v1/runs", "{\"directory\": \"new\", \"settings\": {\"loops\": 10}}", "Authorization",
            "Bearer " + token.reveal(), "Content-Type", "application/json", "Idempotency-Key", "my-key");
    assertThat(first.statusCode()).isEqualTo(201);
    assertThat(first.headers().firstValue("Location")).contains("/api/v1/runs/r1");
    assertThat(first.body()).contains("\"completed_loop\":3").contains("\"state\":\"running\"").endsWith("}\n");
    assertThat(requests.take()).isInstanceOfSatisfying(ControlProtocol.Submit.class, submit -> {
      assertThat(submit.key()).isEqualTo("my-key");
      assertThat(submit.settings()).isEqualTo(new RunOptions(TrainOptions.ofLoops(10), 0));
    });
    assertThat(authenticated("POST", "/api/v1/runs", "{\"directory\": \"old\", \"settings\": {\"loops\": 10}}").statusCode())
        .isEqualTo(200);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|', quoteCharacter = '`', value = {
        "GET | /api/v1/runs/r2 | | 404 | there is no such run",
        "GET | /api/v1/nothing | | 404 | nothing",
        "DELETE | /api/v1/runs/r1 | | 405 | DELETE",
        "POST | /api/v1/runs/r1/stop | | 409 | not now",
        "POST | /api/v1/nodes/n1/drain | | 503 | later",
        "POST | /api/v1/runs | {\"directory\": \"../etc\", \"settings\": {\"loops\": 1}} | 400 | contains",
        "POST | /api/v1/runs | {\"directory\": \"new\", \"settings\": {\"lops\": 1}} | 400 | lops",
        "POST | /api/v1/runs | {\"directory\": \"new\" | 400 | line",
        "POST | /api/v1/runs | {\"directory\": \"new\"} | 400 | settings.loops",
        "POST | /api/v1/runs | {\"directory\": \"new\", \"settings\": {}} | 400 | settings.loops: is missing",
        "POST | /api/v1/runs | {\"directory\": \"new\", \"settings\": {\"loops\": 0}} | 400 | \"loops = 0: must be at least 1\"",
        "POST | /api/v1/runs | {\"directory\": \"new\", \"settings\": {\"loops\": 1, \"restore\": \"x\"}} | 400 | restore = x: must be"
      })
  void shouldDescribeErrorsAsProblems(String method, String path, String body, int status, String detail) throws Exception {
    HttpResponse<String> response = authenticated(method, path, body);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
    assertThat(response.headers().firstValue("Content-Type").orElse("")).startsWith("application/problem+json");
    assertThat(response.body()).contains("\"status\":" + status).containsIgnoringCase(detail).endsWith("}\n");
  }

  @Test
  void shouldRequireTheTokenExceptForHealth() throws Exception {
    for (String path : List.of("/api/v1/runs", "/api/v1/openapi.json", "/metrics", "/api/v1/stream")) {
      HttpResponse<String> response = send("GET", path, null);
      assertThat(response.statusCode()).as(path).isEqualTo(401);
      assertThat(response.headers().firstValue("WWW-Authenticate")).as(path).isPresent();
      assertThat(send("GET", path, null, "Authorization", "Bearer " + AccessToken.random().reveal()).statusCode()).isEqualTo(401);
    }
    assertThat(send("GET", "/health/live", null).statusCode()).isEqualTo(200);
    assertThat(send("GET", "/health/ready", null).statusCode()).isEqualTo(200);
    assertThat(requests).isEmpty();
  }

  @Test
  void shouldNameItsReleaseAlsoWithoutAToken() throws Exception {
    assertThat(send("GET", "/health/live", null).headers().firstValue(ReleaseHeader.NAME)).contains(Release.version());
    assertThat(authenticated("GET", "/api/v1/runs/r2", null).headers().firstValue(ReleaseHeader.NAME)).contains(Release.version());
  }

  @Test
  void shouldReportImmediatelyThatItsNodeHasNotJoined() throws Exception {
    joined = false;
    HttpResponse<String> response = authenticated("GET", "/api/v1/runs", null);
    assertThat(response.statusCode()).isEqualTo(503);
    assertThat(response.body()).contains("node node1 is not a member of its cluster yet");
    assertThat(send("GET", "/health/ready", null).statusCode()).isEqualTo(503);
    assertThat(requests).as("requests to the scheduler").isEmpty();
  }

  @Test
  void shouldDecodeNamesInPaths() throws Exception {
    authenticated("GET", "/api/v1/runs/a%20b%2Fc+%C3%A9", null);
    assertThat(requests.take())
        .isInstanceOfSatisfying(ControlProtocol.GetRun.class, request -> assertThat(request.run()).isEqualTo("a b/c+é"));
  }

  @Test
  void shouldStreamEventsAfterTheLastEventId() throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/api/v1/runs/r1/stream"))
            .header("Authorization", "Bearer " + token.reveal())
            .header("Last-Event-ID", "6")
            .build();
    HttpResponse<InputStream> response = client.send(request, HttpResponse.BodyHandlers.ofInputStream());
    assertThat(response.headers().firstValue("Content-Type").orElse("")).startsWith("text/event-stream");
    try (InputStream stream = response.body()) {
      StringBuilder text = new StringBuilder();
      while (!text.toString().contains("the run is running")) {
        text.append((char) stream.read());
      }
      assertThat(text).contains("id: 7");
    }
  }

  @Test
  void shouldServeMetricsForPrometheus() throws Exception {
    HttpResponse<String> response = authenticated("GET", "/metrics", null);
    assertThat(response.statusCode()).isEqualTo(200);
    assertThat(response.body()).contains("entrain_runs").contains("jvm_memory_used_bytes")
        .contains("entrain_run_waiting_info{run=\"r1\",waiting_for=\"waits for \\\"n1\\\"\"} 1")
        .containsPattern("entrain_run_waiting_seconds\\S+ [1-9]").containsPattern("entrain_run_since_progress_seconds\\S+ [1-9]");
  }

  @Test
  void shouldShowTheValuesOfRunsOnlyWhileTheSchedulerAnswers() throws Exception {
    assertThat(authenticated("GET", "/metrics", null).body().lines()).contains(
        "entrain_scheduler_up 1.0", "entrain_node_ready{node=\"node1\",version=\"1.0\"} 1.0", "entrain_runs{state=\"running\"} 1.0",
        "entrain_run_loop{run=\"r1\"} 3.0", "entrain_run_last_loop{run=\"r1\"} 10.0", "entrain_run_checkpoint_loop{run=\"r1\"} 2.0",
        "entrain_run_recoveries{run=\"r1\"} 0.0", "entrain_run_correlation{run=\"r1\"} NaN", "entrain_run_rate_hertz{run=\"r1\"} NaN",
        "entrain_run_info{kind=\"train\",owner=\"\",run=\"r1\",stage=\"\",state=\"running\"} 1");

    joined = false;
    assertThat(authenticated("GET", "/metrics", null).body())
        .contains("entrain_scheduler_up 0.0", "entrain_root_free_bytes ", "jvm_memory_used_bytes").doesNotContain("entrain_run");
  }

  @Test
  void shouldRefuseTooLargeOrMisdirectedRequests() throws Exception {
    HttpResponse<String> large = authenticated("POST", "/api/v1/runs", " ".repeat(5000));
    assertThat(large.statusCode()).isEqualTo(413);
    assertThat(raw("GET /api/v1/runs HTTP/1.1\r\nHost: evil.example\r\n\r\n")).containsPattern("HTTP/1.1 4(03|21)");
    assertThat(raw("this is not HTTP\r\n\r\n")).containsPattern("HTTP/1.1 (400|501)");
    assertThat(raw("GET /health/live HTTP/1.1\r\nHost: localhost\r\nX: " + "y".repeat(100_000) + "\r\n\r\n")).contains("HTTP/1.1 4");
    assertThat(authenticated("GET", "/api/v1/runs/r1", null).statusCode()).as("after invalid requests").isEqualTo(200);
  }

  /** The second connection is the clock: when the server resets it, the time for the head of the first request is over, too. */
  @Test
  void shouldKeepTheConnectionOfAClientThatWaitsForEvents() throws Exception {
    answering = false;
    try (Socket waiting = new Socket(InetAddress.getLoopbackAddress(), port)) {
      String head = "GET /api/v1/runs/r1/events?wait=20 HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer %s\r\n\r\n";
      waiting.getOutputStream().write(head.formatted(token.reveal()).getBytes(StandardCharsets.US_ASCII));
      ControlProtocol.Request request = requests.poll(1, TimeUnit.MINUTES);
      awaitResetOfASlowConnection();
      request.replyTo().tell(answer(request));
      assertThat(waiting.getInputStream().readNBytes(12)).asString(StandardCharsets.US_ASCII).isEqualTo("HTTP/1.1 200");
    }
  }

  @Test
  void shouldCloseASlowConnection() throws Exception {
    awaitResetOfASlowConnection();
    assertThat(authenticated("GET", "/api/v1/runs/r1", null).statusCode()).isEqualTo(200);
  }

  private void awaitResetOfASlowConnection() throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout(10_000);
      socket.getOutputStream().write("GET /health/live HT".getBytes(StandardCharsets.US_ASCII));
      assertThatThrownBy(() -> socket.getInputStream().read()).hasMessageContaining("reset");
    }
  }

  @Test
  void shouldCloseAConnectionWithoutAHandshake(@TempDir Path folder) throws Exception {
    TlsMaterial tls = TlsMaterial.load(LoopbackCertificates.forToken(folder.resolve("token")));
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.applyAsInt(setup(Optional.of(tls))))) {
      socket.setSoTimeout(10_000);
      assertThatThrownBy(() -> socket.getInputStream().read()).hasMessageContaining("reset");
    }
  }

  @Test
  void shouldLogABrowserInOnceWithACode() throws Exception {
    String code = authenticated("POST", "/api/v1/codes", null).body().replaceAll(".*\"code\":\"([^\"]+)\".*\\s*", "$1");
    String body = "{\"code\": \"" + code + "\"}";
    HttpResponse<String> login = send("POST", "/api/v1/session", body, "Content-Type", "application/json");
    assertThat(login.statusCode()).as(login.body()).isEqualTo(204);
    String cookie = login.headers().firstValue("Set-Cookie").orElseThrow();
    assertThat(cookie).startsWith("entrain-session-" + port + "=").contains("; HttpOnly; SameSite=Strict");
    assertThat(send("GET", "/api/v1/runs/r1", null, "Cookie", cookie.split(";")[0]).statusCode()).isEqualTo(200);
    assertThat(send("POST", "/api/v1/session", body, "Content-Type", "application/json").body()).contains("the link has been used");
    assertThat(send("POST", "/api/v1/session", "{\"token\": \"x\"}", "Content-Type", "application/json").statusCode()).isEqualTo(401);
  }

  /** The server must not wait for the end of a request, or for the client to close its side. */
  @ParameterizedTest
  @ValueSource(strings = {"GET /health/live HTTP/1.1\r\nHost: localhost\r\nX: ", "GET /api/v1/runs HTTP/1.1\r\nHost: localhost\r\n\r\n"})
  void shouldCloseAConnectionWithoutATokenWhateverTheClientSends(String begin) throws Exception {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.getOutputStream().write(begin.getBytes(StandardCharsets.US_ASCII));
      Awaitility.await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(50)).until(() -> {
        try {
          socket.getOutputStream().write('a');
          return false;
        } catch (IOException _) {
          return true;
        }
      });
    }
  }

  /** Sends raw text and returns everything received until the server closes the connection. */
  private String raw(String text) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout(10_000);
      socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
      socket.getOutputStream().flush();
      socket.shutdownOutput();
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
    }
  }
}
