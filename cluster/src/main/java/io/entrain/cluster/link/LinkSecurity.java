package io.entrain.cluster.link;

import java.net.InetSocketAddress;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Authentication and encryption of the links of a node. Every link requires the shared token, which is never sent. Links to other machines
 * also require mutual TLS, unless the user accepts the risk ({@link #insecure}).
 */
public final class LinkSecurity {
  private final byte[] token;
  private final @Nullable SSLContext tls;
  private final boolean loopbackOnly;

  private LinkSecurity(byte[] token, @Nullable SSLContext tls, boolean loopbackOnly) {
    if (token.length == 0) {
      throw new IllegalArgumentException("the token is empty");
    }
    this.token = token.clone();
    this.tls = tls;
    this.loopbackOnly = loopbackOnly;
  }

  /** Token without TLS, on loopback only. */
  public static LinkSecurity onLoopback(byte[] token) {
    return new LinkSecurity(token, null, true);
  }

  /**
   * Token and mutual TLS 1.3. {@code tls} holds the certificate of this node and the authority that must have signed those of the peers.
   */
  public static LinkSecurity withMutualTls(byte[] token, SSLContext tls) {
    return new LinkSecurity(token, tls, false);
  }

  /** Token without TLS on any address. Anybody with access to the network between the nodes can read and forge spikes. */
  public static LinkSecurity insecure(byte[] token) {
    return new LinkSecurity(token, null, false);
  }

  byte[] token() {
    return token;
  }

  /** Returns null for links without TLS. */
  @Nullable
  SSLContext tls() {
    return tls;
  }

  /** Throws {@link IllegalArgumentException} if these links may not use the address. */
  void requireAllowed(InetSocketAddress address) {
    if (loopbackOnly && !address.isUnresolved() && !address.getAddress().isLoopbackAddress()) {
      throw new IllegalArgumentException(address + ": is not loopback; links to other machines need mutual TLS");
    }
  }
}
