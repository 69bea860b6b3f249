package io.entrain.cluster.run;

import io.entrain.config.ConfigException;
import java.time.Duration;

/**
 * When to try again after a failure, and when to give up.
 *
 * @param firstWait wait before the first retry
 * @param factor ratio of each wait to the one before
 * @param maxWait upper limit of the wait
 * @param resetAfter time without a failure after which the next wait is {@code firstWait} again
 * @param jitter relative random variation of the wait, so that not all processes retry at the same moment
 * @param maxFailures allowed number of consecutive failures without progress; one more ends the run
 */
public record RetryPolicy(Duration firstWait, double factor, Duration maxWait, Duration resetAfter, double jitter, int maxFailures) {
  /** Waits of 10 s, 20 s and so on up to 2 min, reset after 10 min without a failure; 10 failures. */
  public static final RetryPolicy DEFAULT =
      new RetryPolicy(Duration.ofSeconds(10), 2, Duration.ofMinutes(2), Duration.ofMinutes(10), 0.1, 10);

  /** Time between two attempts to enter a directory that another process is working in. These attempts are not counted. */
  public static final Duration OCCUPIED_WAIT = Duration.ofSeconds(2);

  /**
   * @throws ConfigException if a value is out of range
   */
  public RetryPolicy {
    if (firstWait.isNegative() || maxWait.compareTo(firstWait) < 0 || resetAfter.isNegative()) {
      throw new ConfigException(
          "retry waits = " + firstWait + " to " + maxWait + ", reset after " + resetAfter
              + ": must not be negative, and the longest wait must not be shorter than the first");
    }
    if (!(factor >= 1 && factor <= 100) || !(jitter >= 0 && jitter < 1) || maxFailures < 0) {
      throw new ConfigException(
          "retry factor = %s, jitter = %s, failures = %s: must be 1 to 100, 0 to below 1, and at least 0"
              .formatted(factor, jitter, maxFailures));
    }
  }

  /**
   * The wait before a retry.
   *
   * @param failure number of consecutive failures, from 1
   * @param noise random number between -1 and 1 for the jitter
   */
  Duration wait(int failure, double noise) {
    double limit = maxWait.toNanos();
    double base = Math.min(limit, firstWait.toNanos() * StrictMath.pow(factor, failure - 1.0));
    return Duration.ofNanos(Math.round(Math.min(limit, base * (1 + jitter * noise))));
  }
}
