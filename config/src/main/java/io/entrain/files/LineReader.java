package io.entrain.files;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Reads the lines of a growing file in UTF-8 from any position, so that a long log need not be read from its start. Not thread-safe. */
public final class LineReader implements Closeable {
  private final FileChannel channel;
  private final ByteBuffer buffer = ByteBuffer.allocate(8 << 10).limit(0);
  private long position;

  public LineReader(Path file) throws IOException {
    channel = FileChannel.open(file);
  }

  /** The current length of the file, in bytes. */
  public long size() throws IOException {
    return channel.size();
  }

  /** The offset in bytes at which the next line begins. */
  public long position() {
    return position;
  }

  /** Continues at an offset in bytes. If that lies within a line, the next line is the rest of it. */
  public void seek(long offset) throws IOException {
    channel.position(offset);
    buffer.limit(0);
    position = offset;
  }

  /** The next line; null at the end of the file. A last line without a line feed is left for later, because it is still being written. */
  public @Nullable String next() throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    do {
      int begin = buffer.position();
      while (buffer.hasRemaining()) {
        if (buffer.get() == '\n') {
          line.write(buffer.array(), begin, buffer.position() - begin - 1);
          position += line.size() + 1;
          return line.toString(StandardCharsets.UTF_8);
        }
      }
      line.write(buffer.array(), begin, buffer.position() - begin);
      channel.read(buffer.clear());
    } while (buffer.flip().hasRemaining());
    seek(position);
    return null;
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
