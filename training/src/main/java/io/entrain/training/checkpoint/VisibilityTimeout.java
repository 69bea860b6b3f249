package io.entrain.training.checkpoint;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * The maximum time to wait for a file that was written by another machine but is not visible yet. Network file systems such as NFS cache
 * directory contents.
 */
public final class VisibilityTimeout {
  /** Does not wait. For directories that only one process uses. */
  public static final VisibilityTimeout NONE = of(Duration.ZERO);

  /** For directories that several machines use. */
  public static final VisibilityTimeout SHARED = of(Duration.ofSeconds(10));

  private static final long PAUSE_NANOS = 200_000_000;

  private final long limitNanos;
  private final LongSupplier clock;
  private final LongConsumer pause;

  /**
   * @param clock current time in nanoseconds
   * @param pause waits for at most the given number of nanoseconds
   */
  VisibilityTimeout(Duration limit, LongSupplier clock, LongConsumer pause) {
    limitNanos = limit.toNanos();
    this.clock = clock;
    this.pause = pause;
  }

  static VisibilityTimeout of(Duration limit) {
    return new VisibilityTimeout(limit, System::nanoTime, LockSupport::parkNanos);
  }

  /**
   * Blocks until a condition is true or the time is over. Returns whether the condition is true. Returns early if the thread is
   * interrupted; its interrupt status stays set.
   */
  public boolean waitUntil(BooleanSupplier condition) {
    long start = clock.getAsLong();
    while (!condition.getAsBoolean()) {
      long remaining = limitNanos - (clock.getAsLong() - start);
      if (remaining <= 0 || Thread.currentThread().isInterrupted()) {
        return false;
      }
      pause.accept(Math.min(remaining, PAUSE_NANOS));
    }
    return true;
  }
}
