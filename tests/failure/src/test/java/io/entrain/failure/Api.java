package io.entrain.failure;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.entrain.cluster.security.ClientTrust;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** A client of the cluster's API. It uses the first node that answers. */
final class Api {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** Nodes answer within 10 s if they can. */
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final HttpClient client;
  private final String scheme;
  private final Path token;
  private final Supplier<List<Integer>> ports;

  Api(Path token, Supplier<List<Integer>> ports) {
    this(HttpClient.newBuilder().connectTimeout(TIMEOUT).build(), "http", token, ports);
  }

  private Api(HttpClient client, String scheme, Path token, Supplier<List<Integer>> ports) {
    this.client = client;
    this.scheme = scheme;
    this.token = token;
    this.ports = ports;
  }

  /** Returns a client for HTTPS, which trusts this authority. */
  Api secure(Path authority) {
    ClientTrust trust = ClientTrust.load(authority);
    HttpClient.Builder builder = HttpClient.newBuilder().connectTimeout(TIMEOUT);
    return new Api(builder.sslContext(trust.context()).sslParameters(trust.parameters()).build(), "https", token, ports);
  }

  /** Response of a node; status 0 if none answered. */
  record Answer(int status, JsonNode body) {}

  /**
   * Submits a run.
   *
   * @param initTasks number of tasks for which the nodes first initialise the directory; 0: it is already initialised
   */
  String submit(String key, String directory, int loops, int checkpointLoops, int initTasks) {
    return submit(key, directory, loops, checkpointLoops, initTasks, "");
  }

  /** Submits a run. {@code fields}: further fields of the request, each followed by a comma. */
  String submit(String key, String directory, int loops, int checkpointLoops, int initTasks, String fields) {
    String body =
        """
        {"directory": "%s", %s
         "settings": {"loops": %d, "checkpoint_loops": %d, "checkpoint_seconds": 3600, "init_tasks": %d}}""".formatted(
            directory, fields, loops, checkpointLoops, initTasks);
    Answer answer = post("/api/v1/runs", key, body);
    assertThat(answer.status()).as("%s", answer.body()).isIn(200, 201);
    return answer.body().findValue("id").asText();
  }

  JsonNode run(String run) {
    Answer answer = get("/api/v1/runs/" + run);
    assertThat(answer.status()).as("%s", answer.body()).isEqualTo(200);
    return answer.body();
  }

  Answer operate(String run, String operation) {
    return operate(run, operation, UUID.randomUUID().toString());
  }

  /** Requests an operation on a run. A request with a known key does nothing and returns the first answer. */
  Answer operate(String run, String operation, String key) {
    return post("/api/v1/runs/" + run + "/" + operation, key, "");
  }

  Answer get(String path) {
    return send(path, builder -> builder.GET());
  }

  Answer post(String path, String key, String body) {
    return send(
        path, builder -> builder.header("Idempotency-Key", key)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body)));
  }

  /** Repeats the request until a node answers it, because the cluster may be looking for a new leading node. */
  private Answer send(String path, UnaryOperator<HttpRequest.Builder> request) {
    return Patience.await("an answer to " + path)
        .pollDelay(Duration.ZERO)
        .pollInSameThread()
        .until(() -> ask(path, request), answer -> answer.status() > 0 && answer.status() < 500);
  }

  /** Sends the request to one node after the other until one answers. */
  private Answer ask(String path, UnaryOperator<HttpRequest.Builder> request) {
    Answer last = new Answer(0, JSON.createObjectNode());
    for (int port : ports.get()) {
      try {
        HttpRequest.Builder builder =
            HttpRequest.newBuilder(URI.create(scheme + "://127.0.0.1:" + port + path))
                .timeout(TIMEOUT)
                .header("Authorization", "Bearer " + Files.readString(token).strip());
        HttpResponse<String> response = client.send(request.apply(builder).build(), HttpResponse.BodyHandlers.ofString());
        last = new Answer(response.statusCode(), JSON.readTree(response.body()));
        if (last.status() < 500) {
          return last;
        }
      } catch (IOException e) {
        last = last.status() == 0 ? new Answer(0, JSON.createObjectNode().put("error", last.body() + " " + e)) : last;
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException(e);
      }
    }
    return last;
  }
}
