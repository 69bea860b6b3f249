package io.entrain.cluster.link;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;

/** One end of a connection in memory, for one thread. Bytes arrive when the test delivers them. Counts what is written. */
final class MemoryWire implements Wire {
  /** Bytes that were written to the other end and not read yet; the first {@link #arrived} of them can be read. */
  private final ByteBuffer in;
  private int arrived;
  private MemoryWire other = this;
  private boolean closed;
  /** Whether the news has arrived that the other end is closed. */
  private boolean ended;
  private long writes;
  private long bytes;

  /** {@code capacity}: number of unread bytes after which the other end cannot write. */
  MemoryWire(int capacity) {
    in = ByteBuffer.allocate(capacity);
  }

  /** Creates the other end. */
  MemoryWire connect() {
    other = new MemoryWire(in.capacity());
    other.other = this;
    return other;
  }

  /** Lets all bytes arrive that the other end has written, and the end of the connection. */
  void deliver() {
    arrived = in.position();
    ended = other.closed;
  }

  long writes() {
    return writes;
  }

  long bytes() {
    return bytes;
  }

  @Override
  public boolean secure() {
    return true;
  }

  @Override
  public int read(ByteBuffer into) {
    int count = Math.min(arrived, into.remaining());
    if (count == 0) {
      return ended && arrived == 0 ? -1 : 0;
    }
    into.put(in.array(), 0, count);
    in.flip().position(count).compact();
    arrived -= count;
    return count;
  }

  @Override
  public boolean write(ByteBuffer from) throws IOException {
    if (ended) {
      throw new IOException("Broken pipe");
    }
    int count = Math.min(from.remaining(), other.in.remaining());
    from.get(other.in.array(), other.in.position(), count);
    other.in.position(other.in.position() + count);
    writes++;
    bytes += count;
    return !from.hasRemaining();
  }

  @Override
  public boolean holdsOutput() {
    return false;
  }

  @Override
  public SocketChannel channel() {
    throw new UnsupportedOperationException("nobody sleeps on a wire in memory");
  }

  @Override
  public void close() {
    closed = true;
  }
}
