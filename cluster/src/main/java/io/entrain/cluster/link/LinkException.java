package io.entrain.cluster.link;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A link cannot be opened or has failed, which ends the epoch. The message names the peer. */
public final class LinkException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Cause of the failure. */
  public enum Kind {
    /** The peer closed or reset the connection: its process has ended, or its epoch. */
    LOST,
    /** The peer did not reply in time: it has stalled, or the network is interrupted. */
    TIMED_OUT,
    /** The peer violated the protocol. */
    PROTOCOL,
    /** The peer or this node refused the link: token, certificate, run, epoch or node does not match. */
    REFUSED,
    /** This node closed its links, or the waiting thread was interrupted. */
    CLOSED
  }

  private final Kind kind;
  private final @Nullable Integer peer;

  LinkException(Kind kind, @Nullable Integer peer, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.kind = kind;
    this.peer = peer;
  }

  LinkException(Kind kind, @Nullable Integer peer, String message) {
    this(kind, peer, message, null);
  }

  /** This node has closed its links. No peer is at fault. */
  static LinkException closed(LinkEpoch epoch, @Nullable Throwable cause) {
    return new LinkException(Kind.CLOSED, null, "this node closed its links of " + epoch, cause);
  }

  /** Keeps the thread marked as interrupted. */
  static LinkException interruptedOpening(LinkEpoch epoch, Exception cause) {
    Thread.currentThread().interrupt();
    return new LinkException(Kind.CLOSED, null, "interrupted while opening the links of " + epoch, cause);
  }

  public Kind kind() {
    return kind;
  }

  /** Number of the node at fault: the peer, or the one that it has named; null if the failure does not concern a single node. */
  public @Nullable Integer peer() {
    return peer;
  }

  /** Never null. */
  @Override
  public String getMessage() {
    return Objects.requireNonNull(super.getMessage());
  }
}
