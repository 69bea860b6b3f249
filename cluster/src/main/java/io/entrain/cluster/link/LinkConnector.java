package io.entrain.cluster.link;

import io.entrain.cluster.link.HandshakeChannel.Message;
import io.entrain.cluster.link.HandshakeReply.RefusedException;
import io.entrain.cluster.link.LinkException.Kind;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.SocketChannel;
import java.util.Arrays;
import javax.net.ssl.SSLException;

/**
 * Opens the links of one epoch to other nodes. Repeats attempts until the peer has opened the same epoch, or refuses permanently.
 *
 * @param expected further attempts end when this is closed
 * @param deadline as a value of {@link System#nanoTime()}
 */
record LinkConnector(LinkSecurity security, LinkSettings settings, LinkEpoch epoch, ExpectedLinks expected, long deadline) {
  private static final long SHORTEST_PAUSE_NANOS = 5_000_000L;
  private static final long LONGEST_PAUSE_NANOS = 500_000_000L;

  /** Returns a wire to the peer after a successful handshake; else throws {@link LinkException}. */
  Wire connect(int peer, InetSocketAddress address) {
    long pause = SHORTEST_PAUSE_NANOS;
    Exception problem = null;
    while (true) {
      try {
        return attempt(peer, address);
      } catch (RefusedException e) {
        if (!e.reply().isTemporary()) {
          throw new LinkException(Kind.REFUSED, peer, name(peer, address) + " refused the link of " + epoch + ": it " + e.getMessage(), e);
        }
        problem = e;
      } catch (SSLException e) {
        throw new LinkException(
            Kind.REFUSED, peer, "the TLS handshake with " + name(peer, address) + " failed for " + epoch + ": " + e.getMessage(), e);
      } catch (ClosedByInterruptException e) {
        throw LinkException.interruptedOpening(epoch, e);
      } catch (SocketTimeoutException e) {
        problem = problem == null ? e : problem;
      } catch (IOException e) {
        problem = e;
      }
      long rest = deadline - System.nanoTime();
      if (rest <= 0) {
        throw new LinkException(
            Kind.TIMED_OUT, peer, name(peer, address) + " did not open its link of " + epoch + " in time: " + problem.getMessage(),
            problem);
      }
      expected.pause(Math.min(pause, rest));
      pause = Math.min(2 * pause, LONGEST_PAUSE_NANOS);
    }
  }

  private Wire attempt(int peer, InetSocketAddress address) throws IOException, RefusedException {
    InetSocketAddress target = new InetSocketAddress(address.getHostString(), address.getPort());
    if (target.isUnresolved()) {
      throw new UnknownHostException("unknown host " + address.getHostString());
    }
    security.requireAllowed(target);
    SocketChannel channel = SocketChannel.open();
    try {
      channel.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
      Wire wire = security.tls() == null ? new Wire.Plain(channel) : TlsWire.connected(channel, security.tls(), target);
      long end = Math.min(deadline, System.nanoTime() + settings.handshake().toNanos());
      try (HandshakeChannel handshake = new HandshakeChannel(wire, end)) {
        handshake.connect(target);
        handshake.secure();
        introduce(peer, handshake);
      }
      return wire;
    } catch (IOException | RefusedException | RuntimeException e) {
      channel.close();
      throw e;
    }
  }

  private void introduce(int peer, HandshakeChannel channel) throws IOException, RefusedException {
    byte[] hello = Hello.to(peer, epoch, HandshakeProof.nonce()).toBytes();
    channel.send(Message.HELLO, hello);
    HandshakeProof proof = new HandshakeProof(security.token(), hello, channel.receive(Message.CHALLENGE));
    channel.send(Message.PROOF, proof.of(HandshakeProof.Role.CONNECTING));
    byte[] reply = channel.receive(Message.REPLY);
    byte[] theirs = Arrays.copyOfRange(reply, Integer.BYTES, reply.length);
    if (!proof.holds(HandshakeProof.Role.ACCEPTING, theirs)) {
      throw new RefusedException(HandshakeReply.TOKEN, HandshakeReply.TOKEN.reason());
    }
  }

  private String name(int peer, InetSocketAddress address) {
    return epoch.name(peer) + " at " + address.getHostString() + ":" + address.getPort();
  }
}
