package io.entrain.cli.output;

import java.time.Duration;
import java.util.Optional;

/** Estimates the time that a phase still needs. It leaves out the first step, in which files are read and code is compiled. */
final class TimeLeft {
  /** Time for work between two steps, such as a checkpoint. */
  private static final Duration ALLOWED_PAUSE = Duration.ofSeconds(10);

  private long firstDone;
  private long firstNs;
  private long done;
  private long lastNs;
  private long longestStepNs;

  /** Whether the next step is so late that an estimate from earlier ones would mislead. {@code step}: how long those took. */
  static boolean isStalled(Duration sinceProgress, Duration step) {
    return sinceProgress.compareTo(step.multipliedBy(2).plus(ALLOWED_PAUSE)) > 0;
  }

  /** Takes note of the number of steps that are complete, at a time of a monotonic clock. */
  synchronized void advanced(long finished, long nowNs) {
    if (finished <= done) {
      return;
    }
    if (done == 0) {
      firstDone = finished;
      firstNs = nowNs;
    } else {
      longestStepNs = Math.max(longestStepNs, nowNs - lastNs);
    }
    done = finished;
    lastNs = nowNs;
  }

  /** Empty until a further step is complete, while nothing progresses, and after the last step. */
  synchronized Optional<Duration> until(long total, long nowNs) {
    return done == firstDone || done >= total || isStalled(Duration.ofNanos(nowNs - lastNs), Duration.ofNanos(longestStepNs))
        ? Optional.empty()
        : Optional.of(Duration.ofNanos(lastNs - firstNs).multipliedBy(total - done).dividedBy(done - firstDone));
  }
}
