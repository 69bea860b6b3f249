package io.entrain.cluster.control;

import akka.http.javadsl.model.HttpMethod;
import akka.http.javadsl.model.HttpMethods;
import io.entrain.cluster.transfer.Upload;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What an {@link Endpoint} takes, who may call it, and what it answers. It is changed only while the endpoint is declared. */
final class Contract {
  static final String BASE = "/api/v1/";
  static final String JSON = "application/json";
  static final String BYTES = "application/octet-stream";

  final HttpMethod method;
  final String path;
  final String summary;
  final List<Parameter> parameters = new ArrayList<>();
  final Map<Integer, Content> answers = new TreeMap<>();
  /** The descriptions of the headers of all answers, by name. */
  final Map<String, String> headers = new TreeMap<>();
  /** The statuses of refusals that not all endpoints have. */
  final List<Integer> refusals = new ArrayList<>();
  @Nullable
  Content body;
  boolean needsToken = true;
  boolean changes;

  /**
   * The body of a request or a response.
   *
   * @param mediaType empty: there is no body
   * @param type what JSON is read into or written from; null: it has no schema
   */
  record Content(String description, String mediaType, @Nullable Class<?> type) {}

  /** {@code path}: relative to {@link #BASE}, unless it begins with a slash. It names its parameters in braces. */
  private Contract(HttpMethod method, String path, String summary, Parameter... parameters) {
    this.method = method;
    this.path = path.startsWith("/") ? path : BASE + path;
    this.summary = summary;
    this.parameters.addAll(List.of(parameters));
  }

  static Contract get(String path, String summary, Parameter... parameters) {
    return new Contract(HttpMethods.GET, path, summary, parameters);
  }

  /** A POST that changes no run and no file, so that any caller may send it. */
  static Contract ask(String path, String summary, Parameter... parameters) {
    return new Contract(HttpMethods.POST, path, summary, parameters);
  }

  /** A POST that is refused to callers who may only read. It is logged, unless it is one of the many parts of an upload. */
  static Contract change(String path, String summary, Parameter... parameters) {
    Contract contract = ask(path, summary, parameters).refuses(403);
    contract.changes = true;
    return contract;
  }

  Contract withoutToken() {
    needsToken = false;
    return this;
  }

  Contract takes(Class<?> json) {
    body = new Content("", JSON, json);
    return refuses(415);
  }

  Contract takesPart() {
    body = new Content("", BYTES, null);
    return this;
  }

  Contract answers(int status, String description, Class<?> json) {
    answers.put(status, new Content(description, JSON, json));
    return this;
  }

  Contract answers(int status, String description, String mediaType) {
    answers.put(status, new Content(description, mediaType, null));
    return this;
  }

  Contract sets(String header, String description) {
    headers.put(header, description);
    return this;
  }

  Contract setsLocation() {
    return sets("Location", "Path for later requests.");
  }

  Contract refuses(Integer... statuses) {
    refusals.addAll(List.of(statuses));
    return this;
  }

  boolean hasBody(String mediaType) {
    return body != null && body.mediaType.equals(mediaType);
  }

  /** Whether the body may be as long as a part of a file. */
  boolean hasLongBody() {
    return hasBody(BYTES) || (body != null && body.type == Upload.class);
  }
}
