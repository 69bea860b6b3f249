package io.entrain.cli;

import java.time.Duration;
import java.util.Optional;

/** Estimates the time that a phase still needs. It leaves out the first step, in which files are read and code is compiled. */
final class TimeLeft {
  private long firstDone;
  private long firstNs;
  private long done;
  private long lastNs;

  /** Takes note of the number of steps that are complete, at a time of {@link System#nanoTime}. */
  synchronized void advanced(long finished, long nowNs) {
    if (finished <= done) {
      return;
    }
    if (done == 0) {
      firstDone = finished;
      firstNs = nowNs;
    }
    done = finished;
    lastNs = nowNs;
  }

  /** Empty until a further step is complete, and after the last one. */
  synchronized Optional<Duration> until(long total) {
    return done == firstDone || done >= total
        ? Optional.empty()
        : Optional.of(Duration.ofNanos(lastNs - firstNs).multipliedBy(total - done).dividedBy(done - firstDone));
  }
}
