package io.entrain.cluster.run;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A stopwatch for the time in which a run works, by the clocks of the leading nodes.
 *
 * @param counted the time up to {@code until}
 * @param until when the run was last seen to begin, continue or end its work; null: never
 * @param running whether the run has been working since then
 */
public record WorkTime(Duration counted, @Nullable Instant until, boolean running) {
  static final WorkTime NONE = new WorkTime(Duration.ZERO, null, false);

  /** The time after the run has begun to work, or has got further nodes. */
  public WorkTime started(Instant now) {
    return new WorkTime(total(now).orElse(counted), now, true);
  }

  /** The time after a sign of work. It also counts if the watch is stopped, because a run that is told to pause completes its loop. */
  public WorkTime progressed(Instant now) {
    return until == null ? this : new WorkTime(counted.plus(since(until, now)), now, running);
  }

  /** The time after the run has stopped working now. */
  public WorkTime stopped(Instant now) {
    return running ? progressed(now).interrupted() : this;
  }

  /** The time after the run has stopped working at an unknown moment. It counts up to the last sign of work. */
  public WorkTime interrupted() {
    return new WorkTime(counted, until, false);
  }

  /** How long the run has worked; empty if it was never seen to work. */
  public Optional<Duration> total(Instant now) {
    return Optional.ofNullable(until).map(last -> running ? counted.plus(since(last, now)) : counted);
  }

  /** A clock may be set back. */
  private static Duration since(Instant before, Instant now) {
    return now.isAfter(before) ? Duration.between(before, now) : Duration.ZERO;
  }
}
