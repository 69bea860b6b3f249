package io.entrain.cluster.link;

import io.entrain.cluster.link.HandshakeChannel.Message;
import io.entrain.cluster.link.HandshakeReply.RefusedException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Performs the handshake of one accepted connection, in its own thread, and delivers the link if it is expected.
 *
 * @param wire the connection, which is closed unless it becomes a link
 * @param deadline as a value of {@link System#nanoTime()}
 * @param pending holds the connection until the peer is authenticated
 * @param expected supplies the expected links of the current epoch, or null if there is none
 */
record HandshakeServer(Wire wire, LinkSecurity security, long deadline, LinkAcceptor.Pending pending, Supplier<ExpectedLinks> expected)
    implements Runnable {
  private static final Logger LOG = LoggerFactory.getLogger(HandshakeServer.class);

  @Override
  public void run() {
    String from = String.valueOf(wire.channel().socket().getRemoteSocketAddress());
    boolean admitted = false;
    try {
      admit();
      admitted = true;
    } catch (RefusedException e) {
      LOG.atLevel(e.reply() == HandshakeReply.NOT_YET ? Level.DEBUG : Level.WARN).log("refused a link from {}: {}", from, e.getMessage());
    } catch (ClosedChannelException e) {
      LOG.debug("dropped the connection of {}", from, e);
    } catch (IOException e) {
      LOG.warn("refused a link from {}: {}", from, e.toString());
    } finally {
      pending.remove(wire.channel());
      if (!admitted) {
        wire.close();
      }
    }
  }

  private void admit() throws IOException, RefusedException {
    Hello hello;
    ExpectedLinks links = null;
    try (HandshakeChannel channel = new HandshakeChannel(wire, deadline)) {
      try {
        channel.secure();
        byte[] body = channel.receive(Message.HELLO);
        hello = Hello.read(body);
        HandshakeProof proof = challenge(channel, body);
        links = reserve(hello);
        try {
          channel.send(Message.REPLY, reply(HandshakeReply.ACCEPTED, proof.of(HandshakeProof.Role.ACCEPTING)));
        } catch (IOException e) {
          links.release(hello);
          throw e;
        }
      } catch (RefusedException e) {
        refuse(channel, e.reply());
        throw e;
      } catch (SSLException e) {
        linger(channel);
        throw e;
      }
    }
    links.deliver(hello, wire);
  }

  private HandshakeProof challenge(HandshakeChannel channel, byte[] hello) throws IOException, RefusedException {
    byte[] nonce = HandshakeProof.nonce();
    channel.send(Message.CHALLENGE, nonce);
    HandshakeProof proof = new HandshakeProof(security.token(), hello, nonce);
    if (!proof.holds(HandshakeProof.Role.CONNECTING, channel.receive(Message.PROOF))) {
      throw new RefusedException(
          HandshakeReply.TOKEN, "its token differs from the token of this node; it claims to be " + Hello.read(hello));
    }
    return proof;
  }

  private ExpectedLinks reserve(Hello hello) throws IOException, RefusedException {
    if (!pending.remove(wire.channel())) {
      throw new ClosedChannelException();
    }
    ExpectedLinks links = expected.get();
    HandshakeReply reply = links == null ? HandshakeReply.NOT_YET : links.reserve(hello);
    if (reply != HandshakeReply.ACCEPTED) {
      throw new RefusedException(reply, "it is " + hello + ", and this node " + reply.reason());
    }
    return links;
  }

  private static void refuse(HandshakeChannel channel, HandshakeReply reply) {
    try {
      channel.send(Message.REPLY, reply(reply, new byte[HandshakeProof.BYTES]));
    } catch (IOException e) {
      return;
    }
    linger(channel);
  }

  private static void linger(HandshakeChannel channel) {
    try {
      channel.linger();
    } catch (IOException e) {
      LOG.debug("a refused peer closed the connection before it read the reason", e);
    }
  }

  private static byte[] reply(HandshakeReply reply, byte[] proof) {
    return ByteBuffer.allocate(Message.REPLY.bodyBytes()).putInt(reply.code()).put(proof).array();
  }
}
