package io.entrain.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** A browser without a window. Its subclasses name the commands of their protocols, whose messages have the same form. */
abstract sealed class BrowserProcess implements AutoCloseable {
  static final ObjectMapper JSON = new ObjectMapper();
  static final Duration TIMEOUT = Duration.ofMinutes(2);

  private static final List<String> PROBLEM_EVENTS = List.of("Runtime.exceptionThrown", "Log.entryAdded", "log.entryAdded");

  /** Errors of scripts, and what the browser has refused. */
  final List<String> problems = new CopyOnWriteArrayList<>();
  final HttpClient http = HttpClient.newHttpClient();

  private final Process process;
  private final AtomicInteger requests = new AtomicInteger();
  private final Map<Integer, CompletableFuture<JsonNode>> answers = new ConcurrentHashMap<>();
  private WebSocket socket;

  private BrowserProcess(ProcessBuilder command, Path profile) throws IOException {
    process = command.redirectErrorStream(true).redirectOutput(profile.resolveSibling(profile.getFileName() + ".log").toFile()).start();
  }

  abstract void navigate(String address);

  abstract void resize(int width, int height, boolean phone);

  /** The answer has the field {@code error} if the page was replaced meanwhile. */
  abstract JsonNode evaluate(String expression);

  private static Optional<String> program(String... names) {
    return Arrays.stream(System.getenv("PATH").split(File.pathSeparator))
        .flatMap(folder -> Stream.of(names).map(name -> Path.of(folder, name)))
        .filter(Files::isExecutable)
        .map(Path::toString)
        .findFirst();
  }

  final void connect(String address) {
    socket = http.newWebSocketBuilder().buildAsync(URI.create(address), new Messages()).join();
  }

  final JsonNode send(String method, Map<String, ?> parameters) {
    int id = requests.incrementAndGet();
    CompletableFuture<JsonNode> answer = new CompletableFuture<>();
    answers.put(id, answer);
    socket.sendText(JSON.valueToTree(Map.of("id", id, "method", method, "params", parameters)).toString(), true).join();
    return answer.orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
  }

  /** A browser that is ended by a command deletes its temporary files. */
  final void closeBy(String method) {
    send(method, Map.of());
    process.onExit().join();
    socket.abort();
    http.shutdownNow();
  }

  @Override
  public abstract void close();

  /** Driven by the protocol of its developer tools. */
  static final class Chromium extends BrowserProcess {
    Chromium(Path profile) throws IOException, InterruptedException {
      String program = program("chromium", "google-chrome")
          .orElseThrow(() -> new AssertionError("Chromium is not installed; .ci/install installs it on Debian"));
      super(
          new ProcessBuilder(
              program, "--headless=new", "--no-sandbox", "--disable-gpu", "--ignore-certificate-errors", "--window-size=1200,2000",
              "--remote-debugging-port=0", "--user-data-dir=" + profile, "about:blank"),
          profile);
      Path port = profile.resolve("DevToolsActivePort");
      Awaitility.await().atMost(TIMEOUT).until(() -> Files.exists(port) && Files.readAllLines(port).size() > 1);
      URI pages = URI.create("http://127.0.0.1:" + Files.readAllLines(port).getFirst() + "/json");
      JsonNode page = JSON.readTree(http.send(HttpRequest.newBuilder(pages).build(), BodyHandlers.ofString()).body()).path(0);
      connect(page.path("webSocketDebuggerUrl").asText());
      send("Runtime.enable", Map.of());
      send("Log.enable", Map.of());
    }

    @Override
    void navigate(String address) {
      send("Page.navigate", Map.of("url", address));
    }

    @Override
    void resize(int width, int height, boolean phone) {
      send(
          "Emulation.setDeviceMetricsOverride",
          Map.of("width", width, "height", height, "deviceScaleFactor", phone ? 2 : 1, "mobile", phone));
    }

    @Override
    JsonNode evaluate(String expression) {
      return send("Runtime.evaluate", Map.of("expression", expression, "awaitPromise", true, "returnByValue", true));
    }

    @Override
    public void close() {
      closeBy("Browser.close");
    }
  }

  /** Driven by WebDriver BiDi. */
  static final class Firefox extends BrowserProcess {
    private final String tab;

    Firefox(Path profile) throws IOException {
      String program = program("firefox-esr", "firefox")
          .orElseThrow(() -> new AssertionError("Firefox is not installed; .ci/install --all installs it on Debian"));
      ProcessBuilder command = new ProcessBuilder(
          program, "--headless", "--no-remote", "--profile", profile.toString(), "--remote-debugging-port", "0", "about:blank");
      command.environment().put("HOME", profile.toString()); // It also writes outside its profile.
      super(command, profile);
      Path server = profile.resolve("WebDriverBiDiServer.json");
      Awaitility.await().atMost(TIMEOUT).until(() -> Files.exists(server) && Files.readString(server).contains("}"));
      connect("ws://127.0.0.1:" + JSON.readTree(server.toFile()).path("ws_port").asInt() + "/session");
      send("session.new", Map.of("capabilities", Map.of("alwaysMatch", Map.of("acceptInsecureCerts", true))));
      tab = send("browsingContext.getTree", Map.of()).at("/result/contexts/0/context").asText();
      send("session.subscribe", Map.of("events", List.of("log.entryAdded"), "contexts", List.of(tab)));
    }

    @Override
    void navigate(String address) {
      send("browsingContext.navigate", Map.of("context", tab, "url", address, "wait", "interactive"));
    }

    @Override
    void resize(int width, int height, boolean phone) {
      send(
          "browsingContext.setViewport",
          Map.of("context", tab, "viewport", Map.of("width", width, "height", height), "devicePixelRatio", phone ? 2 : 1));
    }

    @Override
    JsonNode evaluate(String expression) {
      return send("script.evaluate", Map.of("expression", expression, "awaitPromise", true, "target", Map.of("context", tab)));
    }

    @Override
    public void close() {
      closeBy("browser.close");
    }
  }

  /** Answers and events of the browser. */
  private final class Messages implements WebSocket.Listener {
    private final StringBuilder text = new StringBuilder();

    @Override
    public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean last) {
      text.append(part);
      if (last) {
        receive(text.toString());
        text.setLength(0);
      }
      from.request(1);
      return CompletableFuture.completedFuture(null);
    }

    private void receive(String message) {
      try {
        JsonNode json = JSON.readTree(message);
        CompletableFuture<JsonNode> answer = answers.remove(json.path("id").asInt());
        if (answer != null) {
          answer.complete(json);
        } else if (PROBLEM_EVENTS.contains(json.path("method").asText())) {
          problems.add(message);
        }
      } catch (IOException e) {
        problems.add(e.toString());
      }
    }
  }
}
