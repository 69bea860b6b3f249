package io.entrain.cluster.link;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import org.slf4j.LoggerFactory;

/** A non-blocking connection, with or without encryption. For one thread, except {@link #close}. */
interface Wire extends Closeable {
  /**
   * Continues the TLS handshake with the bytes that have arrived; true when it is complete. Must be repeated until then, before any other
   * call.
   */
  boolean secure() throws IOException;

  /**
   * Reads the bytes that have arrived.
   *
   * @param into receives the bytes; must have room
   * @return number of bytes read; 0 if none have arrived and none are buffered; -1 if the peer closed
   */
  int read(ByteBuffer into) throws IOException;

  /**
   * Writes as many bytes as the system accepts. The rest stays in {@code from} or in a buffer, and the call must be repeated.
   *
   * @return true when the system has accepted all bytes
   */
  boolean write(ByteBuffer from) throws IOException;

  /** Whether buffered output is pending. */
  boolean holdsOutput();

  SocketChannel channel();

  /** Cannot fail: no data can be lost, because all frames were sent, or the epoch has failed. */
  @Override
  default void close() {
    try {
      channel().close();
    } catch (IOException e) {
      LoggerFactory.getLogger(Wire.class).debug("cannot close a link", e);
    }
  }

  /** A connection without encryption. */
  record Plain(SocketChannel channel) implements Wire {
    @Override
    public boolean secure() {
      return true;
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
      return channel.read(into);
    }

    @Override
    public boolean write(ByteBuffer from) throws IOException {
      channel.write(from);
      return !from.hasRemaining();
    }

    @Override
    public boolean holdsOutput() {
      return false;
    }
  }
}
