package io.entrain.cluster.control;

import akka.NotUsed;
import akka.actor.typed.ActorSystem;
import akka.http.javadsl.Http;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.settings.ServerSettings;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.util.ByteString;

/**
 * A request for the health of the node that no client has sent. For the first request the JVM loads thousands of classes, which takes over
 * a second on a busy machine; a health check would fail meanwhile.
 */
final class FirstRequest {
  private static final ByteString TEXT = ByteString.fromString("GET /health/live HTTP/1.1\r\nHost: localhost\r\n\r\n");

  private FirstRequest() {}

  /** Lets {@code connection} answer the request, without a socket. Does not wait for the answer. */
  static void answer(ActorSystem<?> system, ServerSettings settings, Flow<HttpRequest, HttpResponse, NotUsed> connection) {
    Source.single(TEXT).via(ClientConnections.withoutTls(Http.get(system).serverLayer(settings).reversed().join(connection)))
        .runWith(Sink.ignore(), system);
  }
}
