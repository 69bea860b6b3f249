package io.entrain.cluster.supervisor;

import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Optional;

/**
 * Decides from the heartbeats of a process whether it is dead. The times of heartbeats are compared only with each other, because the
 * clocks of nodes differ.
 */
final class LivenessDeadline {
  private static final long LIMIT_NANOS = Duration.ofSeconds(15).toNanos();

  private Optional<FileTime> last = Optional.empty();
  private long since;

  /**
   * Checks the last heartbeat. Returns true if it has not changed for 15 s.
   *
   * @param heartbeat time of the last heartbeat; empty if it cannot be read
   * @param nanoTime current time of a monotonic clock
   */
  boolean hasExpired(Optional<FileTime> heartbeat, long nanoTime) {
    if (heartbeat.isEmpty() || !heartbeat.equals(last)) {
      last = heartbeat;
      since = nanoTime;
      return false;
    }
    return nanoTime - since >= LIMIT_NANOS;
  }
}
