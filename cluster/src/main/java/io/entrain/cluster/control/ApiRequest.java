package io.entrain.cluster.control;

import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpRequest;
import io.entrain.cluster.security.AccessList.Caller;
import io.entrain.cluster.security.AccessList.Level;
import io.entrain.files.SafeText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An accepted request.
 *
 * @param http original request; its body has already been read
 * @param caller who sends it
 */
record ApiRequest(HttpRequest http, Caller caller, Map<String, String> path, Map<String, String> query, byte[] body) {
  private static final Pattern NUMBER = Pattern.compile("[0-9]{1,18}");

  /**
   * Parses the query parameters.
   *
   * @throws Problem with status 400, if a parameter is unknown or repeated
   */
  static Map<String, String> query(HttpRequest http, Route route) {
    Map<String, String> query = new HashMap<>();
    for (var pair : http.getUri().query().toList()) {
      String name = SafeText.ascii(pair.first());
      if (!route.query().contains(pair.first())) {
        String known =
            route.query().isEmpty()
                ? "this path has no parameters"
                : "known parameters are " + String.join(", ", route.query().stream().sorted().toList());
        throw Problem.of(400, name + ": unknown parameter; " + known);
      }
      if (query.put(pair.first(), pair.second()) != null) {
        throw Problem.of(400, name + ": must be given only once");
      }
    }
    return query;
  }

  /**
   * Checks that the caller has a token that controls all runs.
   *
   * @throws Problem with status 403, if not
   */
  void requireControlOfAll(String action) {
    if (caller.level() != Level.COMMAND) {
      throw Problem.of(403, caller.name() + " may not " + action + ": needs the token of the cluster, or one of 'access --all'");
    }
  }

  String path(String name) {
    return Objects.requireNonNull(path.get(name));
  }

  /**
   * Returns a query parameter.
   *
   * @throws Problem with status 400, if it is missing
   */
  String required(String name) {
    String value = query.get(name);
    if (value == null) {
      throw Problem.of(400, name + ": is missing");
    }
    return value;
  }

  /**
   * Returns a query parameter as a number.
   *
   * @throws Problem with status 400, if it is not a number or out of range
   */
  long number(String name, long defaultValue, long min, long max) {
    String text = query.get(name);
    return text == null ? defaultValue : number(name, text, min, max);
  }

  /** Like {@link #number(String, long, long, long)}, for any text. */
  static long number(String name, String text, long min, long max) {
    if (NUMBER.matcher(text).matches()) {
      long value = Long.parseLong(text);
      if (value >= min && value <= max) {
        return value;
      }
    }
    throw Problem.of(400, name + " = " + SafeText.ascii(text) + ": must be a number from " + min + " to " + max);
  }

  /**
   * Returns the value of a header.
   *
   * @throws Problem with status 400, if the header is repeated
   */
  Optional<String> header(String name) {
    List<String> values = values(http, name);
    if (values.size() > 1) {
      throw Problem.of(400, name + ": must be given only once");
    }
    return values.stream().findFirst();
  }

  static List<String> values(HttpRequest http, String name) {
    List<String> values = new ArrayList<>();
    for (HttpHeader header : http.getHeaders()) {
      if (header.name().equalsIgnoreCase(name)) {
        values.add(header.value());
      }
    }
    return values;
  }
}
