package io.entrain.cluster.run;

import java.time.Duration;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Decides after each failure whether and when to try again. It reads no clock, so the same failures at the same times give the same
 * decisions. New loops, or a time without failures, shorten the next wait. Only progress resets the number of failures: a run that never
 * makes any is given up, however slowly it fails. Not thread-safe.
 */
public final class RetryBudget {
  private final RetryPolicy policy;
  private final SplittableRandom random;
  private int highestLoop;
  private int withoutProgress;
  private int consecutiveFailures;
  private @Nullable Duration lastFailure;

  /**
   * @param policy waiting times and limits
   * @param seed seed of the jitter
   * @param highestLoop highest loop completed so far
   * @param withoutProgress number of failures since that loop, as recorded by an earlier supervisor; 0 for a new run
   */
  public RetryBudget(RetryPolicy policy, long seed, int highestLoop, int withoutProgress) {
    this.policy = policy;
    this.random = new SplittableRandom(seed);
    this.highestLoop = highestLoop;
    this.withoutProgress = withoutProgress;
    this.consecutiveFailures = withoutProgress;
  }

  /** Continues with the failures that an earlier supervisor of a run has recorded. */
  public static RetryBudget after(RunRecord run, RetryPolicy policy, long seed) {
    return new RetryBudget(policy, seed, run.progress().completedLoop(), run.recoveries().withoutProgress());
  }

  /** What to do after a failure. */
  public sealed interface Decision {
    /** Start a new epoch after this time. */
    record Retry(Duration after) implements Decision {}

    /** End the run. */
    record GiveUp(String reason) implements Decision {}
  }

  /**
   * Records a failure and decides what to do.
   *
   * @param now time of a monotonic clock
   * @param lastLoop last completed loop
   */
  public Decision next(Duration now, int lastLoop) {
    if (lastLoop > highestLoop) {
      highestLoop = lastLoop;
      progressed();
    }
    if (lastFailure != null && now.minus(lastFailure).compareTo(policy.resetAfter()) >= 0) {
      consecutiveFailures = 0;
    }
    lastFailure = now;
    withoutProgress++;
    consecutiveFailures++;
    if (withoutProgress > policy.maxFailures()) {
      return new Decision.GiveUp("%d failures in a row without completing a loop after loop %d".formatted(withoutProgress, highestLoop));
    }
    return new Decision.Retry(policy.wait(consecutiveFailures, 2 * random.nextDouble() - 1));
  }

  /** Forgets the failures so far, because the run has got further than ever before. */
  public void progressed() {
    withoutProgress = 0;
    consecutiveFailures = 0;
  }
}
