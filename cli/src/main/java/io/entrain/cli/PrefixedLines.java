package io.entrain.cli;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** Passes on whole lines, each after a prefix, so that several streams can share one target. Closing it leaves the target open. */
final class PrefixedLines extends OutputStream {
  private final byte[] prefix;
  private final OutputStream target;
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();

  PrefixedLines(String prefix, OutputStream target) {
    this.prefix = prefix.getBytes(StandardCharsets.UTF_8);
    this.target = target;
  }

  @Override
  public void write(int character) throws IOException {
    write(new byte[] {(byte) character}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int from, int length) throws IOException {
    int begin = from;
    for (int index = from; index < from + length; index++) {
      if (bytes[index] == '\n') {
        append(bytes, begin, index + 1);
        send();
        begin = index + 1;
      }
    }
    append(bytes, begin, from + length);
  }

  private void append(byte[] bytes, int from, int to) {
    if (line.size() == 0 && from < to) {
      line.writeBytes(prefix);
    }
    line.write(bytes, from, to - from);
  }

  private void send() throws IOException {
    byte[] whole = line.toByteArray();
    line.reset();
    synchronized (target) {
      target.write(whole);
    }
  }

  /** Ends a line that has been begun. */
  @Override
  public void close() throws IOException {
    if (line.size() > 0) {
      write('\n');
    }
  }
}
