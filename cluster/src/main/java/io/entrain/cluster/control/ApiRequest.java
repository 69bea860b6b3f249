package io.entrain.cluster.control;

import static akka.http.javadsl.server.Directives.completeWithFuture;
import static akka.http.javadsl.server.Directives.extractStrictEntity;
import static akka.http.javadsl.server.Directives.mapResponse;
import static akka.http.javadsl.server.Directives.method;
import static akka.http.javadsl.server.Directives.withSizeLimit;

import akka.http.javadsl.model.HttpEntity;
import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpMethods;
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
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import scala.concurrent.duration.FiniteDuration;
import scala.jdk.javaapi.DurationConverters;

/**
 * A request whose caller is known, with the directive that ends its route. This checks the role of the caller, the parameters and the body,
 * and then calls a handler. A handler must not block, and may throw or fail with any exception that {@link Problem#of(Throwable)} knows.
 *
 * @param filter has admitted the request
 */
record ApiRequest(HttpRequest http, Caller caller, RequestFilter filter) {
  /** Serves a request whose path is that of the contract, if it has its method. The handler gets the body. */
  Route serve(Contract contract, Function<byte[], CompletionStage<HttpResponse>> handler) {
    Supplier<Route> handled = () -> handle(contract, handler);
    return method(contract.method, () -> {
      if (contract.changes) {
        filter.requireWriter(this);
        return contract.hasBody(Contract.BYTES) ? handled.get() : filter.audited(this, handled);
      }
      return contract.method.equals(HttpMethods.GET)
          ? mapResponse(response -> filter.whileAdmitted(this, response), handled)
          : handled.get();
    });
  }

  private Route handle(Contract contract, Function<byte[], CompletionStage<HttpResponse>> handler) {
    requireParameters(contract.parameters.stream().filter(each -> each.in().equals("query")).map(Parameter::name).sorted().toList());
    if (contract.hasBody(Contract.JSON)) {
      requireJson(http.entity());
    }
    boolean isLong = contract.hasLongBody();
    int maxBytes = isLong ? Parts.BYTES : filter.limits().bodyBytes();
    if (http.entity().getContentLengthOption().orElse(0) > maxBytes) {
      throw Problem.tooLong(maxBytes); // extractStrictEntity would answer with status 400
    }
    FiniteDuration time = DurationConverters.toScala(isLong ? Limits.LONG_BODY : filter.limits().body());
    return withSizeLimit(maxBytes, () -> extractStrictEntity(time, maxBytes, entity -> {
      if (entity.getData().nonEmpty()) {
        if (contract.body == null) {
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
        String advice = known.isEmpty() ? "this path has no parameters" : "known parameters are " + String.join(", ", known);
        throw Problem.of(400, SafeText.ascii(name) + ": unknown parameter; " + advice);
      }
      once(name, values);
    });
  }

  private static void requireJson(HttpEntity entity) {
    if (!entity.getContentType().mediaType().toString().equals(Contract.JSON)) {
      String received =
          entity.isKnownEmpty() ? "there is no body" : "Content-Type is " + SafeText.ascii(entity.getContentType().toString());
      throw Problem.of(415, received + ": must be application/json").with("Accept", Contract.JSON).andClose();
    }
  }

  /** Refuses with status 403 unless the caller has a token that controls all runs. */
  void requireControlOfAll(String action) {
    if (caller.level() != Level.COMMAND) {
      throw Problem.of(403, caller.name() + " may not " + action + ": needs the token of the cluster, or one of 'access --all'");
    }
  }

  /** Returns the value of a query parameter or a header, or refuses with status 400 if it is repeated. */
  Optional<String> optional(Parameter parameter) {
    String name = parameter.name();
    return parameter.in().equals("header") ? once(name, values(http, name)) : http.getUri().query().get(name);
  }

  /** Returns the value or the default of a parameter, or refuses with status 400. */
  String text(Parameter parameter) {
    return optional(parameter).or(() -> Optional.ofNullable(parameter.schema().fallback()).map(String::valueOf))
        .orElseThrow(() -> Problem.of(400, parameter.name() + ": is missing"));
  }

  /** The same for a number. */
  long number(Parameter parameter) {
    return parameter.number(text(parameter));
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
