package io.entrain.client;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.entrain.cluster.protocol.ReleaseHeader;
import io.entrain.cluster.security.AccessToken;
import io.entrain.cluster.transfer.Parts;
import io.entrain.result.provenance.Release;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A node that gives prepared answers in order, and then repeats the last one. */
final class StubNode implements AutoCloseable {
  /** An answer that does not match its checksum. */
  static final String DAMAGED = "200 bad";

  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final HttpServer server;

  /** {@code answers}: status and body, such as {@code 200 {}}. */
  StubNode(String... answers) throws IOException {
    Deque<String> left = new ArrayDeque<>(List.of(answers));
    server = serving(exchange -> {
      requests.add(exchange.getRequestURI().toString());
      String next = left.size() > 1 ? left.remove() : left.element();
      String[] answer = next.split(" ", 2);
      byte[] body = answer[1].getBytes(StandardCharsets.UTF_8);
      exchange.getResponseHeaders().add(Parts.CHECKSUM_HEADER, Parts.checksum(next.equals(DAMAGED) ? new byte[0] : body));
      exchange.sendResponseHeaders(Integer.parseInt(answer[0]), body.length);
      try (OutputStream out = exchange.getResponseBody()) {
        out.write(body);
      }
    });
  }

  /** Starts a server that names the release of this program, as a node does. The handler gets all requests but those for its health. */
  static HttpServer serving(HttpHandler handler) throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", exchange -> {
      exchange.getResponseHeaders().add(ReleaseHeader.NAME, Release.version());
      if (exchange.getRequestURI().getPath().equals("/health/live")) {
        exchange.sendResponseHeaders(200, -1);
      } else {
        handler.handle(exchange);
      }
    });
    server.start();
    return server;
  }

  /** The requested paths, in order. */
  List<String> requests() {
    return requests;
  }

  /** {@code folder}: where to write the token. */
  ControlClient client(Path folder) {
    Path token = folder.resolve("token");
    AccessToken.readOrCreate(token);
    return ControlClient.of(List.of(URI.create("http://127.0.0.1:" + server.getAddress().getPort())), token, null);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
