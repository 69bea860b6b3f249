package io.entrain.result.report;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.entrain.config.ConfigException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shows the page of a data directory in browsers on this machine, and keeps it up to date while another thread or program trains the
 * network. Data are given only to who knows the link: its last part is a token, which browsers do not send by themselves.
 */
public final class PageServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PageServer.class);
  private static final int TOKEN_BYTES = 16;

  private final Path directory;
  private final Supplier<String> data;
  private final String token;
  private final HttpServer server;
  private final ExecutorService threads = Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("entrain-page").factory());

  private PageServer(Path directory, Supplier<String> data, HttpServer server) {
    this.directory = directory;
    this.data = data;
    this.server = server;
    byte[] random = new byte[TOKEN_BYTES];
    new SecureRandom().nextBytes(random);
    token = HexFormat.of().formatHex(random);
    server.setExecutor(threads);
    server.createContext("/", this::answer);
  }

  /**
   * Starts to serve the page.
   *
   * @param port 0: any free port
   * @param data reads the directory with {@link ReportData}. The page shows the message of any exception
   * @throws ConfigException if the port cannot be used
   */
  public static PageServer start(Path directory, int port, Supplier<String> data) {
    try {
      PageServer page =
          new PageServer(directory, data, HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0));
      page.server.start();
      return page;
    } catch (IOException e) {
      throw new ConfigException("port " + port + ": cannot be used: " + e.getMessage(), e);
    }
  }

  public URI link() {
    return URI.create("http://" + server.getAddress().getAddress().getHostAddress() + ":" + server.getAddress().getPort() + "/#" + token);
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      switch (exchange.getRequestURI().getPath()) {
        case "/" -> send(exchange, 200, "text/html", ReportPage.html(JsonNodeFactory.instance.objectNode(), true));
        case "/data.json", "/stream" -> {
          if (!isKnown(exchange.getRequestHeaders().getFirst("Authorization"))) {
            send(exchange, 401, "text/plain", "the token is missing or wrong; open the link that Entrain has printed");
          } else if (exchange.getRequestURI().getPath().equals("/stream")) {
            stream(exchange);
          } else {
            sendData(exchange);
          }
        }
        default -> send(exchange, 404, "text/plain", "there is no such page");
      }
    }
  }

  /** Without an answer, the page would say that this program has ended. */
  private void sendData(HttpExchange exchange) throws IOException {
    try {
      send(exchange, 200, "application/json", data.get());
    } catch (RuntimeException | OutOfMemoryError e) {
      LOG.debug("the results cannot be read", e);
      send(exchange, 500, "text/plain", "The results cannot be read: " + Objects.requireNonNullElse(e.getMessage(), e));
    }
  }

  private boolean isKnown(String header) {
    return header != null
        && MessageDigest.isEqual(header.getBytes(StandardCharsets.UTF_8), ("Bearer " + token).getBytes(StandardCharsets.UTF_8));
  }

  /** Sends events until the browser has gone. */
  private void stream(HttpExchange exchange) throws IOException {
    String last = exchange.getRequestHeaders().getFirst("Last-Event-ID");
    if (last == null || !last.matches("\\d{1,9}")) {
      send(exchange, 400, "text/plain", "Last-Event-ID: must be the number of the last known loop");
      return;
    }
    setHeaders(exchange, "text/event-stream");
    exchange.sendResponseHeaders(200, 0);
    new DirectoryEvents(directory, Integer.parseInt(last), exchange.getResponseBody()).send();
  }

  private static void setHeaders(HttpExchange exchange, String type) {
    exchange.getResponseHeaders().set("Content-Type", type + "; charset=utf-8");
    exchange.getResponseHeaders().set("Cache-Control", "no-store");
    exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
    exchange.getResponseHeaders().set("X-Frame-Options", "DENY");
  }

  private static void send(HttpExchange exchange, int status, String type, String text) throws IOException {
    byte[] body = text.getBytes(StandardCharsets.UTF_8);
    setHeaders(exchange, type);
    exchange.sendResponseHeaders(status, body.length);
    exchange.getResponseBody().write(body);
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
