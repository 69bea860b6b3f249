package io.entrain.cluster.control;

import static akka.http.javadsl.server.Directives.completeWithFuture;
import static akka.http.javadsl.server.Directives.extractStrictEntity;
import static akka.http.javadsl.server.Directives.get;
import static akka.http.javadsl.server.Directives.mapResponse;
import static akka.http.javadsl.server.Directives.post;
import static akka.http.javadsl.server.Directives.withSizeLimit;

import akka.http.javadsl.model.HttpEntity;
import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.server.Route;
import io.entrain.cluster.control.ApiServerSetup.Limits;
import io.entrain.cluster.security.AccessList.Caller;
import io.entrain.cluster.security.AccessList.Level;
import io.entrain.cluster.transfer.Parts;
import io.entrain.files.SafeText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import scala.concurrent.duration.FiniteDuration;
import scala.jdk.javaapi.DurationConverters;

/**
 * A request whose caller is known, with the directives that end its route. These check the role of the caller, the parameters and the body,
 * and then call a handler. A handler must not block, and may throw or fail with any exception that {@link Problem#of(Throwable)} knows.
 *
 * @param filter has admitted the request
 */
record ApiRequest(HttpRequest http, Caller caller, RequestFilter filter) {
  private static final Pattern NUMBER = Pattern.compile("[0-9]{1,18}");

  /** Expected body of a request. */
  enum Body {
    NONE,
    JSON,
    /** JSON that can be as long as a part of a file. */
    LONG_JSON,
    /** A part of a file. */
    PART
  }

  /** GET, with the names of its query parameters. */
  Route read(Supplier<CompletionStage<HttpResponse>> handler, String... parameters) {
    return get(
        () -> mapResponse(response -> filter.whileAdmitted(this, response), () -> handle(Body.NONE, _ -> handler.get(), parameters)));
  }

  /** POST that changes no run and no file, so that any caller may send it. */
  Route ask(Body body, Function<byte[], CompletionStage<HttpResponse>> handler) {
    return post(() -> handle(body, handler));
  }

  /** POST that changes something. It is logged, unless it is one of the many parts of an upload. */
  Route change(Body body, Function<byte[], CompletionStage<HttpResponse>> handler) {
    return post(() -> {
      filter.requireWriter(this);
      return body == Body.PART ? handle(body, handler) : filter.audited(this, () -> handle(body, handler));
    });
  }

  private Route handle(Body body, Function<byte[], CompletionStage<HttpResponse>> handler, String... parameters) {
    requireParameters(List.of(parameters));
    if (body == Body.JSON || body == Body.LONG_JSON) {
      requireJson(http.entity());
    }
    boolean isLong = body == Body.LONG_JSON || body == Body.PART;
    int maxBytes = isLong ? Parts.BYTES : filter.limits().bodyBytes();
    if (http.entity().getContentLengthOption().orElse(0) > maxBytes) {
      throw Problem.tooLong(maxBytes); // extractStrictEntity would answer with status 400
    }
    FiniteDuration time = DurationConverters.toScala(isLong ? Limits.LONG_BODY : filter.limits().body());
    return withSizeLimit(maxBytes, () -> extractStrictEntity(time, maxBytes, entity -> {
      if (entity.getData().nonEmpty()) {
        if (body == Body.NONE) {
          throw Problem.of(400, "the request has a body: must have none");
        }
        filter.requireAdmitted(this); // a body can take minutes to arrive
      }
      return completeWithFuture(handler.apply(entity.getData().toArray()));
    }));
  }

  /** Akka HTTP ignores unknown parameters, so that a mistyped one would have no effect. */
  private void requireParameters(List<String> known) {
    http.getUri().query().toMultiMap().forEach((name, values) -> {
      if (!known.contains(name)) {
        String advice = known.isEmpty() ? "this path has no parameters" : "known parameters are " + String.join(", ", new TreeSet<>(known));
        throw Problem.of(400, SafeText.ascii(name) + ": unknown parameter; " + advice);
      }
      once(name, values);
    });
  }

  private static void requireJson(HttpEntity entity) {
    if (!entity.getContentType().mediaType().toString().equals("application/json")) {
      String received =
          entity.isKnownEmpty() ? "there is no body" : "Content-Type is " + SafeText.ascii(entity.getContentType().toString());
      throw Problem.of(415, received + ": must be application/json").with("Accept", "application/json").andClose();
    }
  }

  /** Refuses with status 403 unless the caller has a token that controls all runs. */
  void requireControlOfAll(String action) {
    if (caller.level() != Level.COMMAND) {
      throw Problem.of(403, caller.name() + " may not " + action + ": needs the token of the cluster, or one of 'access --all'");
    }
  }

  Optional<String> parameter(String name) {
    return http.getUri().query().get(name);
  }

  /** Returns a query parameter, or refuses with status 400. */
  String required(String name) {
    return parameter(name).orElseThrow(() -> Problem.of(400, name + ": is missing"));
  }

  /** Returns a query parameter as a number, or refuses with status 400. */
  long number(String name, long defaultValue, long min, long max) {
    return parameter(name).map(text -> number(name, text, min, max)).orElse(defaultValue);
  }

  /** Like {@link #number(String, long, long, long)}, for any text. */
  static long number(String name, String text, long min, long max) {
    long value = NUMBER.matcher(text).matches() ? Long.parseLong(text) : -1;
    if (value < min || value > max) {
      throw Problem.of(400, name + " = " + SafeText.ascii(text) + ": must be a number from " + min + " to " + max);
    }
    return value;
  }

  /** Returns the value of a header, or refuses with status 400 if it is repeated. */
  Optional<String> header(String name) {
    return once(name, values(http, name));
  }

  private static Optional<String> once(String name, List<String> values) {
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
