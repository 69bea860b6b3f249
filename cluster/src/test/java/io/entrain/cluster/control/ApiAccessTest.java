package io.entrain.cluster.control;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import io.entrain.cluster.control.ApiServerSetup.Limits;
import io.entrain.cluster.protocol.ControlProtocol;
import io.entrain.cluster.protocol.JobProgress;
import io.entrain.cluster.protocol.RunEvent;
import io.entrain.cluster.protocol.RunView;
import io.entrain.cluster.run.Cause;
import io.entrain.cluster.run.RunOptions;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.run.RunTimes;
import io.entrain.cluster.security.AccessList;
import io.entrain.cluster.security.AccessList.Level;
import io.entrain.cluster.security.AccessToken;
import io.entrain.cluster.security.ConfinedRoots;
import io.entrain.cluster.security.HostCheck;
import io.entrain.training.TrainOptions;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests who gets the data of a run. Each run has the name of the person in whose directory {@code study} it works. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ApiAccessTest {
  private static final ActorTestKit KIT = ActorTestKit.create();
  private static final Instant NOON = Instant.parse("2026-11-24T12:00:00Z");

  private final HttpClient client = HttpClient.newHttpClient();
  private final Map<String, AccessToken> tokens = new HashMap<>();
  /** The requests that wait for events, which the test answers. */
  private final BlockingQueue<ControlProtocol.GetEvents> waiting = new LinkedBlockingQueue<>();
  private ApiServer server;
  private Path root;

  @TempDir
  Path folder;

  @BeforeEach
  void open() throws IOException {
    root = folder.toRealPath().resolve("root");
    Files.writeString(Files.createDirectories(root.resolve("@anna/study")).resolve("session.h5"), "spikes");
    Files.createDirectories(root.resolve("@ben/study"));
    Map.of("anna", Level.OWN, "ben", Level.OWN, "reader", Level.READ, "chief", Level.COMMAND).forEach(this::admit);
    ActorRef<ControlProtocol.Request> scheduler = KIT.spawn(Behaviors.receiveMessage(request -> {
      switch (request) {
        case ControlProtocol.GetEvents get when get.waitMs() > 0 -> waiting.add(get);
        case ControlProtocol.GetEvents get -> get.replyTo().tell(events(get.run()));
        case ControlProtocol.GetRun get -> get.replyTo().tell(new ControlProtocol.Run(run(get.run())));
        case ControlProtocol.Operate operate ->
            operate.replyTo().tell(new ControlProtocol.Refused(ControlProtocol.Reason.CONFLICT, "ended"));
        default -> request.replyTo().tell(new ControlProtocol.Submitted(run("ben"), true));
      }
      return Behaviors.same();
    }));
    Duration never = Duration.ofHours(1); // no limit may end a stream in place of the checks
    ApiServerSetup setup = new ApiServerSetup(
        "127.0.0.1", 0, AccessList.in(folder.resolve("people"), AccessToken.random()), new HostCheck("host", List.of()), Optional.empty(),
        ConfinedRoots.of("root", List.of(root)), new Limits(never, never, never, never, never, 1 << 10, 64, 64));
    LocalNodeStatus node = new LocalNodeStatus("node1", "1.0", () -> true, () -> true);
    server = ApiServer.open(KIT.system(), scheduler, node, setup).toCompletableFuture().join();
  }

  @AfterEach
  void close() {
    client.shutdownNow();
    server.close();
  }

  @AfterAll
  static void shutDown() {
    KIT.shutdownTestKit();
  }

  private void admit(String person, Level level) {
    tokens.put(person, AccessToken.random());
    AccessList.admitTo(folder.resolve("people"), person, level, tokens.get(person));
  }

  private static RunView run(String person) {
    return new RunView(
        person, "key", person.equals("nobody") ? "copied" : "@" + person + "/study", RunState.FAILED, 0,
        new RunOptions(TrainOptions.ofLoops(1), 0),
        new RunView.Progress(0, 1, 0, 0, "a secret of " + person, null, null, null), new RunTimes(NOON, NOON, NOON, NOON),
        new RunView.Sharing(0, "", "", ""), JobProgress.NONE);
  }

  private static ControlProtocol.Events events(String... runs) {
    return new ControlProtocol.Events(
        Stream.of(runs)
            .map(run -> new RunEvent(1, NOON, run, RunEvent.Kind.OUTPUT, Cause.USER, RunState.RUNNING, "a secret of " + run, null))
            .toList());
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.address().getPort() + "/api/v1/" + path));
  }

  private HttpRequest.Builder request(String person, String path) {
    return request(path).header("Authorization", "Bearer " + tokens.get(person).reveal());
  }

  private CompletableFuture<HttpResponse<String>> send(HttpRequest.Builder request) {
    return client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  /** Does not wait for the body, which may be a stream. */
  private int status(String person, String path) {
    return client.sendAsync(request(person, path).build(), HttpResponse.BodyHandlers.ofInputStream()).join().statusCode();
  }

  private int post(String person, String path, String json) {
    return send(request(person, path).header("Content-Type", "application/json").POST(HttpRequest.BodyPublishers.ofString(json))).join()
        .statusCode();
  }

  private void share(String person, boolean revoke) {
    String body = "{\"directory\": \"study\", \"person\": \"%s\", \"revoke\": %b}".formatted(person, revoke);
    assertThat(post("anna", "directories/share", body)).isEqualTo(200);
  }

  private int fitAsBen(String recording) {
    return post(
        "ben", "runs",
        "{\"directory\": \"new\", \"settings\": {\"job\": {\"kind\": \"fit\", \"recording\": \"%s\"}}}".formatted(recording));
  }

  @Test
  void shouldGiveTheDataOfADirectoryOnlyToItsOwnerItsSharesAndTokensForAll() throws IOException {
    long modified = Files.getLastModifiedTime(root.resolve("@anna/study/session.h5")).toMillis();
    List<String> paths = List.of(
        "runs/anna/files", "runs/anna/file?name=session.h5&size=6&modified=" + modified, "runs/anna/events", "runs/anna/stream",
        "directory?name=@anna/study", "directory?name=@anna/study/session.h5");
    for (String person : List.of("ben", "reader")) {
      assertThat(Stream.concat(paths.stream(), Stream.of("runs/anna/results", "runs/anna/outcome", "directory?name=@anna/study/missing")))
          .allSatisfy(path -> assertThat(status(person, path)).isEqualTo(403));
    }
    share("reader", false);
    for (String person : List.of("anna", "reader", "chief")) {
      assertThat(paths).allSatisfy(path -> assertThat(status(person, path)).isEqualTo(200));
    }
  }

  private int shareCopied(String caller, String person, boolean revoke) {
    return post(caller, "directories/share", "{\"directory\": \"copied\", \"person\": \"%s\", \"revoke\": %b}".formatted(person, revoke));
  }

  @Test
  void shouldGiveTheDataOfADirectoryWithoutAnOwnerOnlyToItsSharesAndTokensForAll() throws IOException {
    Path table = Files.writeString(Files.createDirectory(root.resolve("copied")).resolve("neurons.csv"), "id");
    List<String> paths = List.of(
        "runs/nobody/files", "runs/nobody/file?name=neurons.csv&size=2&modified=" + Files.getLastModifiedTime(table).toMillis(),
        "runs/nobody/events", "runs/nobody/stream", "directory?name=copied", "directory?name=@/copied/neurons.csv");
    for (String person : List.of("ben", "reader")) {
      assertThat(Stream.concat(paths.stream(), Stream.of("runs/nobody/results", "runs/nobody/outcome")))
          .allSatisfy(path -> assertThat(status(person, path)).isEqualTo(403));
      assertThat(send(request(person, "runs/nobody")).join().body()).contains("failed").doesNotContain("secret");
      assertThat(shareCopied(person, person, false)).isEqualTo(403);
    }
    assertThat(send(request("ben", "directories?all=1")).join().body()).doesNotContain("copied");
    assertThat(shareCopied("chief", "reader", false)).isEqualTo(200);
    for (String person : List.of("reader", "chief")) {
      assertThat(paths).allSatisfy(path -> assertThat(status(person, path)).isEqualTo(200));
    }
    assertThat(status("ben", paths.getFirst())).isEqualTo(403);
    assertThat(send(request("chief", "directories?all=1")).join().body()).contains("copied");
    assertThat(post("chief", "directories/remove", "{\"directory\": \"copied\"}")).isEqualTo(404);
    assertThat(shareCopied("chief", "reader", true)).isEqualTo(200);
    assertThat(status("reader", paths.getFirst())).isEqualTo(403);
  }

  @Test
  void shouldNotShareTheCopyOfASharedDirectory() throws IOException {
    Files.createDirectory(root.resolve("copied"));
    assertThat(shareCopied("chief", "ben", false)).isEqualTo(200);
    Files.copy(root.resolve("copied/.writers/ben"), Files.createDirectories(root.resolve("second/.writers")).resolve("ben"));
    assertThat(status("ben", "directory?name=copied")).isEqualTo(200);
    assertThat(status("ben", "directory?name=second")).isEqualTo(403);
  }

  @Test
  void shouldLetPeopleWorkInADirectoryWithoutAnOwnerOnlyIfItIsShared() throws IOException {
    Files.writeString(Files.createDirectory(root.resolve("copied")).resolve("session.h5"), "spikes");
    Files.writeString(root.resolve("loose.h5"), "spikes");
    String training = "{\"directory\": \"%s\", \"settings\": {\"loops\": 1}}";
    List<String> names = List.of("copied", "@/copied", root.resolve("copied").toString().replace('\\', '/'));
    for (String name : names) {
      assertThat(List.of(post("ben", "runs", training.formatted(name)), fitAsBen(name + "/session.h5"))).containsOnly(403);
    }
    assertThat(post("ben", "runs/nobody/resume", "")).isEqualTo(403);
    shareCopied("chief", "ben", false);
    for (String name : names) {
      assertThat(List.of(post("ben", "runs", training.formatted(name)), fitAsBen(name + "/session.h5"))).containsOnly(201);
    }
    assertThat(post("ben", "runs/nobody/resume", "")).as("the answer of the scheduler").isEqualTo(409);
    assertThat(List.of(fitAsBen("loose.h5"), post("ben", "runs", training.formatted("@/new")))).containsOnly(403);
  }

  @Test
  void shouldShowOthersTheStateOfARunButNeitherItsReasonNorTheLogs() {
    assertThat(send(request("ben", "runs/anna")).join().body()).contains("failed").doesNotContain("secret");
    assertThat(send(request("anna", "runs/anna")).join().body()).contains("a secret of anna");
    assertThat(status("ben", "logs")).isEqualTo(403);
    assertThat(status("chief", "logs")).isEqualTo(200);
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege")
  void shouldLetAJobReadTheFileOfAnotherPersonOnlyIfItIsShared() throws IOException {
    Path file = root.resolve("@anna/study/session.h5");
    Files.createSymbolicLink(root.resolve("link.h5"), file);
    List<String> names =
        List.of("@anna/study/session.h5", "@/@anna/study/session.h5", "@ben/../@anna/study/session.h5", file.toString(), "link.h5");
    assertThat(names).allSatisfy(name -> assertThat(fitAsBen(name)).isEqualTo(403));
    share("ben", false);
    assertThat(names).allSatisfy(name -> assertThat(fitAsBen(name)).isEqualTo(201));
  }

  @Test
  void shouldLeaveTheEventsOfOthersOutOfTheStreamOfAllRuns() throws Exception {
    try (Stream<String> lines = client.send(request("ben", "stream").build(), HttpResponse.BodyHandlers.ofLines()).body()) {
      waiting.take().replyTo().tell(events("anna", "ben"));
      assertThat(lines.filter(line -> line.startsWith("data:")).findFirst().orElseThrow()).contains("a secret of ben");
    }
  }

  @Test
  void shouldEndAStreamWhenItsShareIsRevoked() throws InterruptedException {
    share("ben", false);
    CompletableFuture<HttpResponse<String>> stream = send(request("ben", "runs/anna/stream"));
    ControlProtocol.GetEvents asked = waiting.take();
    share("ben", true);
    asked.replyTo().tell(events("anna"));
    assertThat(stream.join().body()).contains("belongs to anna").doesNotContain("secret");
  }

  @ParameterizedTest
  @CsvSource({"stream, 200", "runs/anna/stream, 200", "runs/anna/events?wait=20, 401"})
  void shouldSendNothingAfterTheTokenIsRemoved(String path, int status) throws InterruptedException {
    CompletableFuture<HttpResponse<String>> response = send(request("anna", path));
    ControlProtocol.GetEvents asked = waiting.take();
    AccessList.dismissFrom(folder.resolve("people"), "anna");
    asked.replyTo().tell(events("anna"));
    assertThat(response.join().statusCode()).isEqualTo(status);
    assertThat(response.join().body()).doesNotContain("secret");
  }

  @Test
  void shouldEndTheSilentStreamOfABrowserWhoseTokenIsReplaced() throws InterruptedException {
    String cookie = logIn("anna");
    CompletableFuture<HttpResponse<String>> stream = send(request("stream").header("Cookie", cookie));
    waiting.take();
    admit("anna", Level.OWN);
    assertThat(stream.join().body()).doesNotContain("event:");
    assertThat(send(request("stream").header("Cookie", cookie)).join().statusCode()).isEqualTo(401);
  }

  @Test
  void shouldEndOnlyTheSessionThatLogsOut() throws InterruptedException {
    String cookie = logIn("reader");
    String other = logIn("reader");
    CompletableFuture<HttpResponse<String>> stream = send(request("stream").header("Cookie", cookie));
    waiting.take();
    HttpRequest.Builder logout = request("session/end").header("Cookie", cookie).POST(HttpRequest.BodyPublishers.noBody());
    assertThat(send(logout.copy().header("Origin", "http://localhost:1")).join().statusCode()).isEqualTo(403);
    HttpResponse<String> answer = send(logout.header("Origin", "http://" + logout.build().uri().getAuthority())).join();
    assertThat(answer.statusCode()).isEqualTo(204);
    assertThat(answer.headers().firstValue("Set-Cookie").orElseThrow()).contains("=; ", "Max-Age=0");
    assertThat(stream.join().body()).doesNotContain("event:");
    assertThat(send(request("caller").header("Cookie", cookie)).join().statusCode()).isEqualTo(401);
    assertThat(send(request("caller").header("Cookie", other)).join().statusCode()).isEqualTo(200);
  }

  /** Returns the cookie of a new session. */
  private String logIn(String person) {
    String login = "{\"token\": \"" + tokens.get(person).reveal() + "\"}";
    return send(request("session").header("Content-Type", "application/json").POST(HttpRequest.BodyPublishers.ofString(login)))
        .join().headers().firstValue("Set-Cookie").orElseThrow().split(";", 2)[0];
  }
}
