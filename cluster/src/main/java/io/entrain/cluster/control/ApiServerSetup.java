package io.entrain.cluster.control;

import io.entrain.cluster.security.AccessList;
import io.entrain.cluster.security.ConfinedRoots;
import io.entrain.cluster.security.HostCheck;
import io.entrain.cluster.security.TlsMaterial;
import java.time.Duration;
import java.util.Optional;

/**
 * Settings of an API server.
 *
 * @param host host name or address on which to listen
 * @param port port on which to listen; 0: any free port
 * @param access who may use the API
 * @param hosts accepted {@code Host} headers
 * @param tls certificates for HTTPS; empty: plain HTTP
 * @param roots where the data directories of runs are
 * @param limits limits for clients
 */
public record ApiServerSetup(
    String host, int port, AccessList access, HostCheck hosts, Optional<TlsMaterial> tls, ConfinedRoots roots, Limits limits) {
  /**
   * Limits for the clients of an API server.
   *
   * @param answer longest time for an answer of the scheduler
   * @param head longest time for a client to send the head of its first request, including the TLS handshake
   * @param body longest time for a client to send a body
   * @param idle time after which an idle connection is closed
   * @param heartbeat time after which a stream without events sends a comment
   * @param bodyBytes maximum length of a body
   * @param connections maximum number of connections
   * @param streams maximum number of open streams of server-sent events
   */
  public record Limits(
      Duration answer,
      Duration head,
      Duration body,
      Duration idle,
      Duration heartbeat,
      int bodyBytes,
      int connections,
      int streams) {
    /** Defaults for nodes. */
    public static final Limits DEFAULT =
        new Limits(
            Duration.ofSeconds(10),
            Duration.ofSeconds(10),
            Duration.ofSeconds(5),
            Duration.ofSeconds(60),
            Duration.ofSeconds(15),
            64 << 10,
            4096,
            64);

    /** Longest time for a client to send a part of a file, or a list of files. */
    static final Duration LONG_BODY = Duration.ofMinutes(2);
  }
}
