package io.entrain.cli.cluster;

import io.entrain.cli.output.ProgressLines;
import io.entrain.cli.output.Screen;
import io.entrain.client.TransferListener;
import java.util.Map;
import picocli.CommandLine.Option;

/** Shows a transfer of files on standard error. */
final class TransferProgress implements TransferListener, AutoCloseable {
  private final Screen screen;
  private final ProgressLines lines;
  private volatile boolean begun;

  /** The option with which programs follow a transfer. */
  static final class Options {
    @Option(names = "--progress", description = "With --output json: also print objects with the field 'progress' from time to time.")
    private boolean progress;

    TransferProgress on(Screen screen) {
      return new TransferProgress(screen.withProgressAsJson(progress));
    }
  }

  TransferProgress(Screen screen) {
    this.screen = screen;
    lines = new ProgressLines(status -> {
      if (begun && screen.showsProgressAsJson()) {
        screen.result(Map.of("progress", status));
      } else if (begun) {
        screen.progress(status.text());
      }
    });
  }

  @Override
  public void advanced(String phase, long done, long total) {
    lines.advanced(total >> 20 > 1 ? phase + " (MiB)" : phase, done >> 20, total >> 20);
    begun = true;
  }

  /** A program that follows the progress gets only warnings on standard error. */
  @Override
  public void sent(String text) {
    if (!screen.showsProgressAsJson()) {
      notice(text);
    }
  }

  @Override
  public void notice(String text) {
    screen.notice(text);
  }

  @Override
  public void close() {
    lines.close();
  }
}
