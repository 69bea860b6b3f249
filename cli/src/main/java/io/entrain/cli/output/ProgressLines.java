package io.entrain.cli.output;

import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Says in plain lines what a long operation does and how long it will take, for logs and other outputs without a progress bar: 1 s after
 * its beginning, then after twice the time, and so on, at most ten minutes apart.
 */
public final class ProgressLines implements AutoCloseable {
  private static final long FIRST_MS = 1000;
  private static final long LONGEST_MS = 600_000;

  /** How far a phase is. {@code text} says it in words, with the time left. */
  public record Status(String phase, long done, long total, String text) {}

  private final Consumer<Status> output;
  private final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(1, Thread.ofPlatform().daemon().name("entrain-progress").factory());
  private String phase = "";
  private TimeLeft left = new TimeLeft();
  private long phaseStart;
  private long done;
  private long total;

  public ProgressLines(Consumer<Status> output) {
    this.output = output;
    schedule(FIRST_MS);
  }

  private void schedule(long delayMs) {
    Future<?> _ = timer.schedule(() -> print(delayMs), delayMs, TimeUnit.MILLISECONDS);
  }

  private synchronized void print(long delayMs) {
    if (!timer.isShutdown()) {
      output.accept(status());
      schedule(Math.min(2 * delayMs, LONGEST_MS));
    }
  }

  /** As {@link io.entrain.engine.parallel.ProgressListener#advanced}. */
  public synchronized void advanced(String current, long finished, long steps) {
    if (!current.equals(phase)) {
      phase = current;
      phaseStart = System.nanoTime();
      done = 0;
      left = new TimeLeft();
    }
    left.advanced(finished, System.nanoTime() - phaseStart);
    done = Math.max(done, finished);
    total = steps;
  }

  private Status status() {
    return new Status(phase, done, total, text(phase, done, total, Duration.ofNanos(System.nanoTime() - phaseStart), left));
  }

  /** What is done, and the time left; if that is not known, the time since the beginning. */
  static String text(String phase, long done, long total, Duration elapsed, TimeLeft left) {
    String steps = total > 1 ? phase + ": " + done + " of " + total : phase;
    return steps
        + left.until(total, elapsed.toNanos()).map(time -> ", " + RunText.time(time) + " left").orElse(", for " + RunText.time(elapsed));
  }

  /** No line follows this call. */
  @Override
  public synchronized void close() {
    timer.shutdownNow();
  }
}
