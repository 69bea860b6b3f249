package io.entrain.cluster.delivery;

import java.time.Duration;

/**
 * Decides when the connections to another node count as dead. It counts heartbeats in place of time, so that a node that was suspended
 * itself does not blame the others. Not thread-safe.
 */
final class ConnectionMonitor {
  static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(1);

  /** Added to the acceptable pause: an acknowledgement is seen only with the next heartbeat, and a new connection takes a second. */
  private static final int ACKNOWLEDGEMENT_INTERVALS = 4;
  /** A node that wakes up from a suspension finds all others unreachable, until they have answered once. */
  private static final int UNREACHABLE_INTERVALS = 2;

  private final long timeoutIntervals;
  private long acknowledged;
  private long silentIntervals;
  private long unreachableIntervals;
  private long intervalsSinceReconnect;

  /** {@code acceptablePause}: for how long a busy node may be silent, as for the failure detector of the cluster. */
  ConnectionMonitor(Duration acceptablePause) {
    timeoutIntervals = acceptablePause.dividedBy(HEARTBEAT_INTERVAL) + ACKNOWLEDGEMENT_INTERVALS;
    intervalsSinceReconnect = timeoutIntervals;
  }

  /** Takes note of the number of the last message that the other node has acknowledged. */
  void acknowledged(long sequenceNumber) {
    if (sequenceNumber > acknowledged) {
      acknowledged = sequenceNumber;
      silentIntervals = 0;
    }
  }

  /**
   * Counts an interval, and returns whether the connections must be replaced. New ones get the whole timeout to prove themselves.
   *
   * @param reachable whether the failure detector of the cluster, which has its own connection, still gets answers
   */
  boolean onHeartbeat(boolean reachable) {
    silentIntervals++;
    unreachableIntervals = reachable ? 0 : unreachableIntervals + 1;
    boolean dead = silentIntervals >= timeoutIntervals || unreachableIntervals >= UNREACHABLE_INTERVALS;
    if (++intervalsSinceReconnect < timeoutIntervals || !dead) {
      return false;
    }
    intervalsSinceReconnect = 0;
    return true;
  }
}
