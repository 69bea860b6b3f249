package io.entrain.cli;

import io.entrain.client.TransferListener;

/** Shows a transfer of files on standard error. */
final class TransferProgress implements TransferListener, AutoCloseable {
  private final Screen screen;
  private final ProgressLines lines;
  private volatile boolean begun;

  TransferProgress(Screen screen) {
    this.screen = screen;
    lines = new ProgressLines(status -> {
      if (begun) {
        screen.progress(status.text());
      }
    });
  }

  @Override
  public void advanced(String phase, long done, long total) {
    lines.advanced(total >> 20 > 1 ? phase + " (MiB)" : phase, done >> 20, total >> 20);
    begun = true;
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
