package io.entrain.cluster.control;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.cluster.control.ApiServerSetup.Limits;
import io.entrain.cluster.run.operation.OperationKind;
import io.entrain.cluster.security.AccessList;
import io.entrain.cluster.security.AccessList.Level;
import io.entrain.cluster.security.AccessToken;
import io.entrain.cluster.security.ConfinedRoots;
import io.entrain.cluster.security.HostCheck;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the answers of a server with {@code openapi.json}. Its node has not joined a cluster, so no request has an effect. */
class RoutesTest {
  private static final ActorTestKit KIT = ActorTestKit.create();
  private static final HttpClient CLIENT = HttpClient.newHttpClient();
  private static final AccessToken CLUSTER = AccessToken.random();
  private static final AccessToken READER = AccessToken.random();
  private static final JsonNode API = ApiDescription.create();
  private static int port;

  record Operation(String method, String template, JsonNode description) {
    Set<String> parameters(String place) {
      Set<String> names = new TreeSet<>();
      for (JsonNode given : description.path("parameters")) {
        JsonNode parameter = given.has("$ref") ? API.at(given.get("$ref").asText().substring(1)) : given;
        if (parameter.path("in").asText().equals(place)) {
          names.add(parameter.path("name").asText());
        }
      }
      return names;
    }

    HttpResponse<String> send(String query, String body, @Nullable AccessToken token) {
      HttpRequest.Builder request =
          HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + template.replaceAll("\\{\\w+}", "0") + query))
              .method(method, HttpRequest.BodyPublishers.ofString(body)).header("Content-Type", "application/json");
      if (token != null) {
        request.header("Authorization", "Bearer " + token.reveal());
      }
      return CLIENT.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
    }

    @Override
    public String toString() {
      return method + " " + template;
    }
  }

  @BeforeAll
  static void open(@TempDir Path folder) {
    AccessList.admitTo(folder.resolve("people"), "reader", Level.READ, READER);
    ApiServerSetup setup = new ApiServerSetup(
        "127.0.0.1", 0, AccessList.in(folder.resolve("people"), CLUSTER), new HostCheck("host", List.of()), Optional.empty(),
        ConfinedRoots.of("root", List.of(folder)), Limits.DEFAULT);
    LocalNodeStatus node = new LocalNodeStatus("node1", "1.0", () -> true, () -> false);
    port = ApiServer.open(KIT.system(), KIT.system().ignoreRef(), node, setup).toCompletableFuture().join().address()
        .getPort();
  }

  @AfterAll
  static void shutDown() {
    CLIENT.close();
    KIT.shutdownTestKit();
  }

  static List<Operation> operations() {
    List<Operation> operations = new ArrayList<>();
    API.get("paths").forEachEntry(
        (path, methods) -> methods
            .forEachEntry((method, description) -> operations.add(new Operation(method.toUpperCase(Locale.ROOT), path, description))));
    return operations;
  }

  @ParameterizedTest
  @MethodSource("operations")
  void shouldHaveTheDescribedMethods(Operation operation) {
    HttpResponse<String> response = new Operation("DELETE", operation.template, operation.description).send("", "", CLUSTER);
    assertThat(response.headers().firstValue("Allow").orElseThrow().split(", ")).containsExactlyInAnyOrderElementsOf(
        operations().stream().filter(other -> other.template.equals(operation.template)).map(Operation::method).toList());
  }

  @ParameterizedTest
  @MethodSource("operations")
  void shouldHaveTheDescribedParameters(Operation operation) {
    Set<String> query = operation.parameters("query");
    assertThat(operation.send("?mistyped=1", "", CLUSTER).body())
        .contains((query.isEmpty() ? "this path has no parameters" : "known parameters are " + String.join(", ", query)) + "\"");
    assertThat(Pattern.compile("\\{(\\w+)}").matcher(operation.template).results().map(name -> name.group(1)))
        .containsExactlyInAnyOrderElementsOf(operation.parameters("path"));
  }

  /** The unknown parameter is refused after these checks, so that no stream begins. */
  @ParameterizedTest
  @MethodSource("operations")
  void shouldNeedTheDescribedToken(Operation operation) {
    JsonNode description = operation.description;
    boolean open = description.has("security") && description.get("security").isEmpty();
    boolean changes = !open && operation.method.equals("POST") && description.path("responses").has("403");
    assertThat(operation.send("?mistyped=1", "", null).statusCode()).isEqualTo(open ? 400 : 401);
    assertThat(operation.send("?mistyped=1", "", READER).statusCode()).isEqualTo(changes ? 403 : 400);
  }

  /** The server reads the body of every request, also where there should be none. */
  @ParameterizedTest
  @MethodSource("operations")
  void shouldTakeABodyOnlyWhereOneIsDescribed(Operation operation) {
    assertThat(operation.send("", "{}", CLUSTER).body().contains("must have none")).isEqualTo(!operation.description.has("requestBody"));
    assertThat(operation.description.path("responses").fieldNames()).toIterable().contains("400", "413");
  }

  @Test
  void shouldHaveNoPathThatIsNotDescribed() {
    assertThat(operations()).hasSameSizeAs(Endpoint.values());
    assertThat(operations()).extracting(Operation::template)
        .containsAll(Stream.of(OperationKind.values()).map(kind -> "/api/v1/runs/{id}/" + kind).toList());
  }

  @ParameterizedTest
  @ValueSource(strings = {"/api/v1/nodes/", "/api/v1/nodesx", "/api/v1/runs/", "/api/v1/runs/0/files/x", "/api/v1/runs//files", "/api"})
  void shouldServeOnlyWholePaths(String path) {
    assertThat(new Operation("GET", path, API).send("", "", CLUSTER).body()).contains("unknown path");
  }
}
