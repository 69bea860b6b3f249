package io.entrain.cluster.control;

import akka.http.javadsl.model.HttpMethod;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpResponse;
import io.entrain.files.SafeText;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * One operation of the API.
 *
 * @param method GET, or POST for changes
 * @param template path, with parameters in braces
 * @param access required authentication
 * @param query names of the query parameters
 */
record Route(HttpMethod method, String template, Access access, Set<String> query, Body body, Handler handler) {
  /** Required authentication. */
  enum Access {
    /** No authentication. */
    ANYBODY,
    /** Anybody with a token. */
    READ,
    /** Somebody who may change something. */
    COMMAND
  }

  /** Expected body of a request. */
  enum Body {
    NONE,
    JSON,
    /** JSON that can be as long as a part of a file. */
    LONG_JSON,
    /** A part of a file. */
    PART;

    boolean isJson() {
      return this == JSON || this == LONG_JSON;
    }

    boolean isLong() {
      return this == LONG_JSON || this == PART;
    }
  }

  /** Handles a request. Must not block. */
  @FunctionalInterface
  interface Handler {
    /** Returns the response. May throw or fail with {@link Problem}. */
    CompletionStage<HttpResponse> handle(ApiRequest request);
  }

  static Route get(String template, Handler handler, String... query) {
    return new Route(HttpMethods.GET, template, Access.READ, Set.of(query), Body.NONE, handler);
  }

  static Route post(String template, Body body, Handler handler) {
    return new Route(HttpMethods.POST, template, Access.COMMAND, Set.of(), body, handler);
  }

  /** Creates a GET route without authentication. */
  static Route open(String template, Handler handler) {
    return new Route(HttpMethods.GET, template, Access.ANYBODY, Set.of(), Body.NONE, handler);
  }

  boolean changes() {
    return access == Access.COMMAND;
  }

  /** Returns the values of the path parameters, or empty if the path does not match. */
  Optional<Map<String, String>> match(String path) {
    String[] expected = template.split("/", -1);
    String[] actual = path.split("/", -1);
    if (expected.length != actual.length) {
      return Optional.empty();
    }
    Map<String, String> values = new HashMap<>();
    for (int i = 0; i < expected.length; i++) {
      if (expected[i].startsWith("{") && !actual[i].isEmpty()) {
        values.put(expected[i].substring(1, expected[i].length() - 1), decoded(actual[i]));
      } else if (!expected[i].equals(actual[i])) {
        return Optional.empty();
      }
    }
    return Optional.of(values);
  }

  /** Akka has already checked the encoding. In a path, a plus sign stands for itself. */
  private static String decoded(String segment) {
    return URLDecoder.decode(segment.replace("+", "%2B"), StandardCharsets.UTF_8);
  }

  /** A matching route with the values of its path parameters. */
  record Match(Route route, Map<String, String> values) {}

  /**
   * Finds the route for a request.
   *
   * @throws Problem with status 404 or 405
   */
  static Match find(List<Route> routes, HttpMethod method, String path) {
    List<String> allowed = new ArrayList<>();
    for (Route route : routes) {
      Optional<Map<String, String>> values = route.match(path);
      if (values.isPresent() && route.method.equals(method)) {
        return new Match(route, values.get());
      }
      values.ifPresent(_ -> allowed.add(route.method.value()));
    }
    if (allowed.isEmpty()) {
      throw Problem.of(404, "unknown path " + SafeText.ascii(path));
    }
    String methods = String.join(", ", allowed);
    throw Problem.of(405, SafeText.ascii(method.value()) + " " + path + ": must be " + methods).with("Allow", methods);
  }
}
