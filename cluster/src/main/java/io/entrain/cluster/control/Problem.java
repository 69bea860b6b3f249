package io.entrain.cluster.control;

import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.model.headers.RawHeader;
import akka.http.scaladsl.model.EntityStreamSizeException;
import akka.http.scaladsl.model.IllegalRequestException;
import io.entrain.cluster.security.PathRefusedException;
import io.entrain.cluster.transfer.TransferException;
import io.entrain.config.ConfigException;
import io.entrain.files.DataFileException;
import io.entrain.files.SafeText;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;

/** An error response as defined by RFC 7807. It can be thrown to end the processing of a request. */
final class Problem extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private static final String RETRY_SECONDS = "5";
  static final String MEDIA_TYPE = "application/problem+json";

  private final int status;
  private final transient List<HttpHeader> headers = new ArrayList<>();
  private boolean closing;

  private Problem(int status, String detail) {
    super(detail, null, false, false);
    this.status = status;
  }

  static Problem of(int status, String detail) {
    return new Problem(status, detail);
  }

  /** What the client learns of a failure. That of an internal error is only in the log of the node. */
  static Problem of(Throwable failure) {
    String message = String.valueOf(failure.getMessage());
    return switch (failure) {
      case Problem problem -> problem;
      case CompletionException wrapper when wrapper.getCause() != null -> of(wrapper.getCause());
      case TransferException refusal -> of(status(refusal.reason()), message);
      case ConfigException _,PathRefusedException _ -> of(400, message);
      case DataFileException _ -> later(message);
      case EntityStreamSizeException body -> tooLong(body.limit());
      case IllegalRequestException body -> of(body.status().intValue(), SafeText.ascii(body.info().formatPretty())).andClose();
      default -> of(500, "internal error; see the log of the node");
    };
  }

  private static int status(TransferException.Reason reason) {
    return switch (reason) {
      case FORBIDDEN -> 403;
      case NOT_FOUND -> 404;
      case CONFLICT -> 409;
      case TOO_LARGE -> 413;
    };
  }

  static Problem tooLong(long maxBytes) {
    return of(413, "the body is too long: must be at most " + maxBytes + " bytes").andClose();
  }

  /** Status 503: the request may succeed later. */
  static Problem later(String detail) {
    return of(503, detail).with("Retry-After", RETRY_SECONDS);
  }

  /** Adds a header to the response. */
  Problem with(String header, String value) {
    headers.add(RawHeader.create(header, value));
    return this;
  }

  /** Also closes the connection without reading the rest of the request. */
  Problem andClose() {
    closing = true;
    return this;
  }

  int status() {
    return status;
  }

  String detail() {
    return String.valueOf(getMessage());
  }

  /** Whether to close the connection after the response. */
  boolean closing() {
    return closing;
  }

  /** The body of the response. */
  record Fields(String type, String title, int status, String detail) {}

  Fields fields() {
    return new Fields("about:blank", StatusCodes.get(status).reason(), status, detail());
  }

  HttpResponse response() {
    return HttpResponse.create()
        .withStatus(StatusCodes.get(status))
        .addHeaders(headers)
        .withEntity(ContentTypes.parse(MEDIA_TYPE), ApiJson.line(fields()));
  }
}
