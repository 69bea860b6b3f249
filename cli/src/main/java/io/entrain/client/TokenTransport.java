package io.entrain.client;

import io.entrain.cluster.security.Addresses;
import io.entrain.config.ConfigException;
import java.net.URI;
import java.util.List;

/** Decides on which connections the token may travel: with TLS, or within this machine. Opens none, and looks no name up. */
public final class TokenTransport {
  private TokenTransport() {}

  /**
   * Checks that nobody in the network can read what is sent to these addresses.
   *
   * @param waiver how the user says that the network is trusted, for the message
   * @throws ConfigException if one of them has neither TLS nor a loopback address
   */
  public static void requireConfidential(List<URI> addresses, String waiver) {
    for (URI address : addresses) {
      if (!hasTls(address) && !Addresses.isLoopback(address)) {
        throw new ConfigException(
            ("%s: the token and your data would cross the network unencrypted; use https://, or 127.0.0.1 for a node on this machine. "
                + "If the nodes run with --insecure in a network that you trust, %s").formatted(address, waiver));
      }
    }
  }

  /** Whether a proxy of the JVM may be used. It cannot read a connection with TLS, and cannot reach the loopback of this machine. */
  static boolean allowsProxy(URI address) {
    return hasTls(address) && !Addresses.isLoopback(address);
  }

  private static boolean hasTls(URI address) {
    return "https".equalsIgnoreCase(address.getScheme());
  }
}
