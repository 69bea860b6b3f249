package io.entrain.cluster.link;

import java.time.Duration;

/**
 * Time limits of links, and the number of unauthenticated connections.
 *
 * @param spin how long a thread polls for frames before it sleeps. Polling answers faster but keeps a core busy: use 0 if there are more
 *     threads than cores.
 * @param silence longest time to wait for a frame of a peer before the epoch ends
 * @param opening longest time to open all links of an epoch
 * @param handshake longest time for the handshake of one connection
 * @param pending maximum number of unauthenticated connections; if there are more, the oldest is closed
 */
public record LinkSettings(Duration spin, Duration silence, Duration opening, Duration handshake, int pending) {
  /** Defaults for nodes that have a core for each computing thread. */
  public static final LinkSettings DEFAULT =
      new LinkSettings(Duration.ofMillis(10), Duration.ofSeconds(30), Duration.ofSeconds(60), Duration.ofSeconds(5), 32);

  public LinkSettings {
    if (spin.isNegative() || !silence.isPositive() || !opening.isPositive() || !handshake.isPositive() || pending < 1) {
      throw new IllegalArgumentException("link settings must be positive; only spin may be 0");
    }
  }

  public LinkSettings withSpin(Duration value) {
    return new LinkSettings(value, silence, opening, handshake, pending);
  }

  public LinkSettings withSilence(Duration value) {
    return new LinkSettings(spin, value, opening, handshake, pending);
  }

  public LinkSettings withOpening(Duration value) {
    return new LinkSettings(spin, silence, value, handshake, pending);
  }
}
