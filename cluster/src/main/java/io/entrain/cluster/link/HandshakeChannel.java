package io.entrain.cluster.link;

import io.entrain.cluster.link.HandshakeReply.RefusedException;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;

/**
 * Sends and receives whole handshake messages over a wire. All operations block until a common deadline. Closing the channel leaves the
 * wire open.
 */
final class HandshakeChannel implements Closeable {
  /** Longest time given to a refused peer to read the reason. */
  private static final long LINGER_NANOS = 1_000_000_000L;

  private final Wire wire;
  private final long deadline;
  private final Selector selector;
  private final SelectionKey key;

  /**
   * The four messages of a handshake, in order. Each has a header of {@value #HEADER_BYTES} bytes (magic, 4; version, 2; code of the
   * message, 2) and a body of fixed size, big-endian. The header has this form in all versions.
   */
  enum Message {
    /** From the connecting side: a {@link Hello}. */
    HELLO(1, Hello.BYTES),
    /** From the accepting side: random bytes, so that no proof can be used twice. */
    CHALLENGE(2, Hello.NONCE_BYTES),
    /** From the connecting side: a {@link HandshakeProof} that it knows the token. */
    PROOF(3, HandshakeProof.BYTES),
    /**
     * From the accepting side: the code of a {@link HandshakeReply}, 4 bytes, and its own proof if it accepts. A refusal may be sent at any
     * time.
     */
    REPLY(4, Integer.BYTES + HandshakeProof.BYTES);

    static final int HEADER_BYTES = 8;
    static final int MAGIC = 0x454e_4c4b; // ENLK
    /** Also increases when the nodes would draw other random numbers. */
    static final short VERSION = 3;

    private final short code;
    private final int bodyBytes;

    Message(int code, int bodyBytes) {
      this.code = (short) code;
      this.bodyBytes = bodyBytes;
    }

    int bodyBytes() {
      return bodyBytes;
    }

    /** Returns the encoded message, ready to be read. */
    ByteBuffer with(byte[] body) {
      if (body.length != bodyBytes) {
        throw new IllegalArgumentException(this + ": " + body.length + " bytes instead of " + bodyBytes);
      }
      return ByteBuffer.allocate(HEADER_BYTES + bodyBytes).putInt(MAGIC).putShort(VERSION).putShort(code).put(body).flip();
    }

    static Message of(ByteBuffer header) throws RefusedException {
      int magic = header.getInt();
      short version = header.getShort();
      short type = header.getShort();
      if (magic != MAGIC) {
        throw new RefusedException(HandshakeReply.MALFORMED, "sent data that is not a handshake");
      }
      if (version != VERSION) {
        throw new RefusedException(HandshakeReply.VERSION, "speaks version " + version + " of the protocol, not " + VERSION);
      }
      for (Message message : values()) {
        if (message.code == type) {
          return message;
        }
      }
      throw new RefusedException(HandshakeReply.MALFORMED, "sent the unknown message " + type);
    }
  }

  /** Uses {@code wire} until {@link System#nanoTime()} reaches {@code deadline}. */
  HandshakeChannel(Wire wire, long deadline) throws IOException {
    this.wire = wire;
    this.deadline = deadline;
    selector = Selector.open();
    try {
      key = wire.channel().register(selector, 0);
    } catch (IOException e) {
      selector.close();
      throw e;
    }
  }

  void connect(InetSocketAddress address) throws IOException {
    SocketChannel channel = wire.channel();
    if (!channel.connect(address)) {
      while (!channel.finishConnect()) {
        await(SelectionKey.OP_CONNECT, deadline);
      }
    }
  }

  /** Completes the TLS handshake; does nothing on a plain wire. */
  void secure() throws IOException {
    while (!wire.secure()) {
      await(SelectionKey.OP_READ | (wire.holdsOutput() ? SelectionKey.OP_WRITE : 0), deadline);
    }
  }

  void send(Message message, byte[] body) throws IOException {
    ByteBuffer bytes = message.with(body);
    while (!wire.write(bytes)) {
      await(SelectionKey.OP_WRITE, deadline);
    }
  }

  /**
   * Waits for the given message.
   *
   * @return body of the message
   * @throws RefusedException if the peer sent a refusal or an unexpected message
   */
  byte[] receive(Message message) throws IOException, RefusedException {
    Message received = Message.of(receive(Message.HEADER_BYTES));
    if (received != message && received != Message.REPLY) {
      throw new RefusedException(HandshakeReply.MALFORMED, "sent " + received + " instead of " + message);
    }
    byte[] body = receive(received.bodyBytes()).array();
    if (received == Message.REPLY) {
      HandshakeReply reply = HandshakeReply.of(ByteBuffer.wrap(body).getInt());
      if (reply != HandshakeReply.ACCEPTED || received != message) {
        throw new RefusedException(reply, reply.reason());
      }
    }
    return body;
  }

  private ByteBuffer receive(int bytes) throws IOException {
    ByteBuffer into = ByteBuffer.allocate(bytes);
    while (into.hasRemaining()) {
      int count = wire.read(into);
      if (count < 0) {
        throw new EOFException("closed during the handshake");
      }
      if (count == 0) {
        await(SelectionKey.OP_READ, deadline);
      }
    }
    return into.flip();
  }

  /**
   * Closes the output and reads until the peer has closed too. If the connection were closed with unread input, the system would discard
   * the last message before the peer has read it.
   */
  void linger() throws IOException {
    wire.channel().shutdownOutput();
    long end = Math.min(deadline, System.nanoTime() + LINGER_NANOS);
    ByteBuffer ignored = ByteBuffer.allocate(4096);
    int count = 0;
    while (count >= 0 && System.nanoTime() < end) {
      count = wire.channel().read(ignored.clear());
      if (count == 0) {
        await(SelectionKey.OP_READ, end);
      }
    }
  }

  private void await(int operations, long until) throws IOException {
    key.interestOps(operations);
    long rest = until - System.nanoTime();
    if (rest <= 0) {
      throw new SocketTimeoutException("no answer in time during the handshake");
    }
    selector.select(Math.ceilDiv(rest, 1_000_000L));
    selector.selectedKeys().clear();
    if (Thread.currentThread().isInterrupted()) {
      throw new ClosedByInterruptException();
    }
  }

  @Override
  public void close() throws IOException {
    selector.close();
  }
}
