package io.entrain.cli.output;

import java.util.Map;
import me.tongfei.progressbar.DelegatingProgressBarConsumer;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;
import me.tongfei.progressbar.ProgressBarStyle;
import org.jspecify.annotations.Nullable;

/**
 * Shows a progress bar with the remaining time, one for each phase; without a terminal, plain lines ({@link ProgressLines}), and nothing if
 * a program reads the results and has not asked for progress. The library only formats the bar: if it drew the bar itself, it would open a
 * JLine terminal, which replaces the handlers of Ctrl-C.
 */
public final class ProgressDisplay implements AutoCloseable {
  private static final int WIDTH = 79;
  private static final int UPDATE_MS = 200;

  private final Screen screen;
  private @Nullable ProgressBar bar;
  private @Nullable ProgressLines lines;
  private TimeLeft left = new TimeLeft();
  private String phase = "";

  public ProgressDisplay(Screen screen) {
    this.screen = screen;
  }

  public synchronized void advanced(String phase, long done, long total) {
    if (!screen.interactive()) {
      if (screen.isRead() || screen.showsProgressAsJson()) {
        lines = lines == null ? new ProgressLines(this::print) : lines;
        lines.advanced(phase, done, total);
      }
      return;
    }
    if (total <= 1) { // the time that a single step takes is not known
      close();
      screen.drawBar(phase + " ...");
      return;
    }
    if (bar == null || !phase.equals(this.phase)) {
      close();
      left = new TimeLeft();
      bar = bar(phase, total, left);
      this.phase = phase;
    }
    left.advanced(done, System.nanoTime());
    if (done > bar.getCurrent()) {
      bar.stepTo(done);
    }
  }

  private void print(ProgressLines.Status status) {
    if (screen.isRead()) {
      screen.progress(status.text());
    } else {
      screen.result(Map.of("progress", status));
    }
  }

  /** Removes the bar. */
  @Override
  public synchronized void close() {
    if (lines != null) {
      lines.close();
      lines = null;
    }
    if (bar != null) {
      bar.close();
      bar = null;
      phase = "";
    }
    screen.drawBar("");
  }

  private ProgressBar bar(String phase, long total, TimeLeft estimate) {
    return new ProgressBarBuilder()
        .setTaskName(phase)
        .setInitialMax(total)
        .setEtaFunction(_ -> estimate.until(total, System.nanoTime()))
        .continuousUpdate()
        .setStyle(ProgressBarStyle.ASCII)
        .setUpdateIntervalMillis(UPDATE_MS)
        .setConsumer(new DelegatingProgressBarConsumer(screen::drawBar, WIDTH))
        .build();
  }
}
