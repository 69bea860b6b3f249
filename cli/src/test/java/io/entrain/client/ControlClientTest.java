package io.entrain.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.entrain.client.ControlException.Kind;
import io.entrain.cluster.protocol.ReleaseHeader;
import io.entrain.cluster.security.AccessToken;
import io.entrain.cluster.security.CertificateAuthority;
import io.entrain.cluster.security.KeyAlgorithm;
import io.entrain.cluster.security.NodeName;
import io.entrain.cluster.security.TlsFiles;
import io.entrain.cluster.security.TlsMaterial;
import io.entrain.cluster.security.Validity;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the client with servers that give prepared answers. */
@Isolated("a test replaces the proxy selector of the JVM")
class ControlClientTest {
  private final List<HttpServer> servers = new ArrayList<>();

  @TempDir
  Path folder;
  private Path token;

  /** A server that gives one answer and records the requests. */
  private record Stub(String address, List<HttpExchange> requests) {}

  @BeforeEach
  void makeToken() {
    token = folder.resolve("token");
    AccessToken.readOrCreate(token);
  }

  @AfterEach
  void stop() {
    servers.forEach(server -> server.stop(0));
  }

  private Stub answering(int status, String body) throws IOException {
    List<HttpExchange> requests = new CopyOnWriteArrayList<>();
    HttpServer server = StubNode.serving(exchange -> {
      requests.add(exchange);
      byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
      exchange.sendResponseHeaders(status, bytes.length);
      try (OutputStream out = exchange.getResponseBody()) {
        out.write(bytes);
      }
    });
    servers.add(server);
    return new Stub("http://127.0.0.1:" + server.getAddress().getPort(), requests);
  }

  private String nobody() throws IOException {
    Stub gone = answering(200, "{}");
    servers.removeLast().stop(0);
    return gone.address();
  }

  private ControlClient client(String... addresses) {
    return ControlClient.of(Stream.of(addresses).map(URI::create).toList(), token, null);
  }

  @Test
  void shouldTryTheNextNodeAndKeepIt() throws IOException {
    Stub failing = answering(503, "{\"detail\": \"no node leads yet\"}");
    Stub good = answering(200, "{\"a\": 1}");
    ControlClient client = client(nobody(), failing.address(), good.address());
    assertThat(client.get("/x").path("a").asInt()).isEqualTo(1);
    assertThat(client.get("/x").path("a").asInt()).isEqualTo(1);
    assertThat(failing.requests()).hasSize(1);
    assertThat(good.requests()).hasSize(2);
  }

  @Test
  void shouldSayWhyEachNodeDoesNotAnswer() throws IOException {
    String gone = nobody();
    Stub failing = answering(503, "{\"detail\": \"no node leads yet\"}");
    ControlClient client = client(gone, failing.address());
    assertThatThrownBy(() -> client.get("/x"))
        .hasMessage("no node answers: %s: connection refused; %s: no node leads yet", gone, failing.address())
        .isInstanceOfSatisfying(ControlException.class, e -> assertThat(e.kind()).isEqualTo(Kind.UNREACHABLE));
  }

  @Test
  void shouldRepeatItsFirstRequestOnANewConnectionIfTheAnswerIsLost() throws IOException {
    AtomicBoolean first = new AtomicBoolean(true);
    HttpServer server = StubNode.serving(exchange -> {
      if (!first.getAndSet(false)) {
        exchange.sendResponseHeaders(200, 0);
        try (OutputStream out = exchange.getResponseBody()) {
          out.write("{\"a\": 1}".getBytes(StandardCharsets.UTF_8));
        }
      }
    });
    servers.add(server);
    ControlClient client = client("http://127.0.0.1:" + server.getAddress().getPort());
    client.limitTransfersTo(Duration.ofSeconds(3));
    assertThat(client.postPart("/x", new byte[1]).path("a").asInt()).isEqualTo(1);
  }

  /** The port accepts connections, but nobody reads them. The part is larger than the buffers of both sockets. */
  @Test
  void shouldGiveUpAConnectionThatTakesNoBytes() throws IOException {
    try (ServerSocket deaf = new ServerSocket(0, 2, InetAddress.getLoopbackAddress())) {
      String address = "http://127.0.0.1:" + deaf.getLocalPort();
      ControlClient client = client(address);
      client.limitTransfersTo(Duration.ofSeconds(1));
      assertThat(CompletableFuture.supplyAsync(() -> catchThrowable(() -> client.postPart("/x", new byte[32 << 20]))))
          .succeedsWithin(Duration.ofMinutes(1), InstanceOfAssertFactories.THROWABLE)
          .hasMessage("no node answers: %s: no answer within 1 s", address);
    }
  }

  @Test
  void shouldGiveItsAdviceOnlyIfNoNodeListens() throws IOException {
    URI gone = URI.create(nobody());
    URI failing = URI.create(answering(503, "{\"detail\": \"no node leads yet\"}").address());
    assertThatThrownBy(() -> ControlClient.of(List.of(gone), token, null, "; start one").get("/x"))
        .hasMessageEndingWith("connection refused; start one");
    assertThatThrownBy(() -> ControlClient.of(List.of(gone, failing), token, null, "; start one").get("/x"))
        .hasMessageEndingWith("no node leads yet");
  }

  @Test
  void shouldSuggestTlsIfANodeClosesTheConnection() throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", HttpExchange::close);
    server.start();
    servers.add(server);
    ControlClient client = client("http://127.0.0.1:" + server.getAddress().getPort());
    assertThatThrownBy(() -> client.get("/x")).hasMessageContaining("https://");
  }

  @Test
  void shouldSayHowToTrustTheAuthorityOfANode() throws IOException {
    HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    TlsFiles certificate = authority("certs").issue(NodeName.parse("localhost"), Validity.NODE).files();
    server.setHttpsConfigurator(new HttpsConfigurator(TlsMaterial.load(certificate).context()));
    server.start();
    servers.add(server);
    List<URI> address = List.of(URI.create("https://localhost:" + server.getAddress().getPort()));
    assertThatThrownBy(() -> ControlClient.of(address, token, null).get("/x"))
        .hasMessageEndingWith("its certificate is from an unknown authority; give that of the cluster, such as --ca certs/ca/ca.pem");
    assertThatThrownBy(() -> ControlClient.of(address, token, authority("others").pem()).get("/x"))
        .hasMessageEndingWith("its certificate is not from the authority in the file given by --ca");
  }

  private CertificateAuthority authority(String name) {
    return CertificateAuthority.openOrCreate(folder.resolve(name), KeyAlgorithm.ECDSA_P256, Validity.AUTHORITY);
  }

  @ParameterizedTest
  @CsvSource({"400, BAD_INPUT", "401, NOT_AUTHORISED", "404, REFUSED", "409, REFUSED", "413, BAD_INPUT", "422, BAD_INPUT"})
  void shouldNotTryAnotherNodeIfARequestIsRejected(int status, Kind kind) throws IOException {
    Stub no = answering(status, "{\"detail\": \"no, because\"}");
    Stub other = answering(200, "{}");
    ControlClient client = client(no.address(), other.address());
    assertThatThrownBy(() -> client.post("/x"))
        .hasMessage("no, because")
        .isInstanceOfSatisfying(ControlException.class, e -> assertThat(e.kind()).isEqualTo(kind));
    assertThat(other.requests()).isEmpty();
  }

  @Test
  void shouldSendTheTokenAndOneKeyToAllNodes() throws IOException {
    Stub failing = answering(500, "not JSON");
    Stub good = answering(202, "{}");
    client(failing.address(), good.address()).post("/x");
    HttpExchange first = failing.requests().getFirst();
    HttpExchange second = good.requests().getFirst();
    assertThat(second.getRequestHeaders().getFirst("Authorization")).isEqualTo("Bearer " + AccessToken.read(token).reveal());
    assertThat(second.getRequestHeaders().getFirst("Idempotency-Key"))
        .isNotBlank()
        .isEqualTo(first.getRequestHeaders().getFirst("Idempotency-Key"));
  }

  @Test
  void shouldChangeNothingOnANodeOfAnotherReleaseAndSayWhichOneItNeeds() throws IOException {
    List<String> methods = new CopyOnWriteArrayList<>();
    HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", exchange -> {
      methods.add(exchange.getRequestMethod());
      exchange.sendResponseHeaders(200, -1);
    });
    server.start();
    servers.add(server);
    String earlier = "http://127.0.0.1:" + server.getAddress().getPort();
    assertThatThrownBy(() -> client(earlier).get("/x")).hasMessageContaining("needs nodes of the same release: " + earlier);
    assertThatThrownBy(() -> client(earlier).post("/x")).hasMessageContaining("needs nodes of the same release: " + earlier);
    assertThat(client(earlier, answering(200, "{\"a\": 1}").address()).post("/x").path("a").asInt()).isEqualTo(1);
    assertThat(methods).containsOnly("GET");
  }

  @ParameterizedTest
  @CsvSource({"1.2.0, 1.2.0, true", "1.2.0, 1.3.0, false", "1.2.0, , false", "(development), 1.2.0, true", "1.2.0, (development), true"})
  void shouldUseOnlyNodesOfItsOwnRelease(String client, String node, boolean usable) {
    assertThat(ReleaseHeader.matches(client, node)).isEqualTo(usable);
  }

  /** The selector is what the JVM makes of properties such as {@code http.proxyHost} and {@code java.net.useSystemProxies}. */
  @Test
  void shouldGiveTheTokenToNoProxy() throws IOException {
    Stub proxy = answering(200, "{}");
    Stub node = answering(200, "{}");
    ProxySelector before = ProxySelector.getDefault();
    ProxySelector.setDefault(ProxySelector.of(servers.getFirst().getAddress()));
    try {
      client(node.address()).get("/x");
    } finally {
      ProxySelector.setDefault(before);
    }
    assertThat(proxy.requests()).isEmpty();
    assertThat(node.requests()).hasSize(1);
  }

  @Test
  void shouldFollowNoRedirect() throws IOException {
    Stub other = answering(200, "{}");
    HttpServer server = StubNode.serving(exchange -> {
      exchange.getResponseHeaders().add("Location", other.address());
      exchange.sendResponseHeaders(302, -1);
    });
    servers.add(server);
    assertThatThrownBy(() -> client("http://127.0.0.1:" + server.getAddress().getPort()).get("/x")).hasMessageContaining("redirects");
    assertThat(other.requests()).isEmpty();
  }

  @Test
  void shouldSayThatThereIsNoToken() {
    Path missing = folder.resolve("missing");
    assertThatThrownBy(() -> ControlClient.of(List.of(URI.create("http://127.0.0.1:1")), missing, null))
        .hasMessageContaining(missing.toString())
        .isInstanceOfSatisfying(ControlException.class, e -> assertThat(e.kind()).isEqualTo(Kind.NOT_AUTHORISED));
  }

  @ParameterizedTest
  @CsvSource({"a b, a%20b", "a/b, a%2Fb", "a+b, a%2Bb", "é, %C3%A9", ".., %2E%2E", "a.b-c_d, a.b-c_d"})
  void shouldEncodeAnyNameAsAPathSegment(String name, String segment) {
    assertThat(ControlClient.segment(name)).isEqualTo(segment);
  }
}
