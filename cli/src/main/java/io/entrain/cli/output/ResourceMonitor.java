package io.entrain.cli.output;

import io.entrain.cli.resources.ResourceFile;
import io.entrain.cli.resources.ResourceMeter;
import io.entrain.cli.resources.ResourceSample;
import io.entrain.files.DataFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Measures at regular intervals what training uses: prints a line, and appends a row to {@code resources.csv}. */
public final class ResourceMonitor implements AutoCloseable {
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().name("entrain-monitor").daemon().factory());
  private final Screen screen;
  private final ResourceFile file;
  private final long start = System.nanoTime();
  /** Used by the timer only, because the libraries need some time to start. */
  private @Nullable ResourceMeter meter;
  private boolean writable = true;

  private ResourceMonitor(int seconds, ResourceFile file, Screen screen) {
    this.screen = screen;
    this.file = file;
    timer.execute(() -> begin(seconds));
  }

  /**
   * Starts to measure every {@code seconds}. Returns null if it is 0: never.
   *
   * @param continued whether earlier measurements of the data directory are kept
   */
  public static @Nullable ResourceMonitor start(int seconds, Path directory, boolean continued, Screen screen) {
    try {
      return seconds > 0 ? new ResourceMonitor(seconds, ResourceFile.open(directory, continued), screen) : null;
    } catch (DataFileException e) {
      screen.notice(e.getMessage() + "; resources are not measured");
      return null;
    }
  }

  private void begin(int seconds) {
    try {
      meter = new ResourceMeter();
      if (!meter.powerProblem().isEmpty()) {
        screen.notice("the power of the processors is not measured: " + meter.powerProblem());
      }
      var _ = timer.scheduleWithFixedDelay(this::measure, seconds, seconds, TimeUnit.SECONDS);
    } catch (RejectedExecutionException _) {
      // Training has already ended.
    } catch (RuntimeException | LinkageError e) {
      screen.notice("resources cannot be measured on this machine: " + e);
    }
  }

  private void measure() {
    ResourceSample sample = Objects.requireNonNull(meter).measure();
    screen.line(sample.text());
    if (writable) {
      try {
        file.append(Instant.now(), (System.nanoTime() - start) * 1e-9, sample);
      } catch (DataFileException e) {
        writable = false;
        screen.notice(e.getMessage() + "; further measurements are only printed");
      }
    }
  }

  /** Waits for a measurement in progress. */
  @Override
  public void close() {
    timer.shutdown();
    try {
      timer.awaitTermination(1, TimeUnit.MINUTES);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    if (meter != null) {
      meter.close();
    }
    file.close();
  }
}
