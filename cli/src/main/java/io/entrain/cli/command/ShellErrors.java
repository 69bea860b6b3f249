package io.entrain.cli.command;

import java.io.ByteArrayOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** The messages on scripts. Remembers whether a statement failed, because the shell itself goes on and ends with exit code 0. */
final class ShellErrors extends FilterOutputStream {
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private boolean found;

  ShellErrors(OutputStream out) {
    super(out);
  }

  boolean found() {
    return found;
  }

  @Override
  public void write(int character) throws IOException {
    out.write(character);
    if (character == '\n') {
      found |= line.toString(StandardCharsets.UTF_8).matches("(?:Error:|Exception ).*\\R?");
      line.reset();
    } else {
      line.write(character);
    }
  }

  @Override
  public void write(byte[] text, int offset, int length) throws IOException {
    for (int i = offset; i < offset + length; i++) {
      write(text[i]);
    }
  }
}
