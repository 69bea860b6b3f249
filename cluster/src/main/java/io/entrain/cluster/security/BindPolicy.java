package io.entrain.cluster.security;

import io.entrain.config.ConfigException;
import io.entrain.files.SafeText;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Decides on which addresses a node may listen. On loopback the token is sufficient. Ports that other machines can reach require TLS: HTTPS
 * for the API and mutual TLS for Artery and the links. The user can waive this in a trusted network.
 *
 * <p>A host name counts as loopback only if all its addresses are loopback addresses; an unknown name does not. The token is always
 * required.
 */
public final class BindPolicy {
  private final String tlsKey;
  private final Resolver resolver;

  /**
   * Address on which a node listens.
   *
   * @param key setting with the address, for messages
   * @param host name or literal address
   */
  public record Listener(String key, String host) {
    /** Setting and value, for messages. */
    @Override
    public String toString() {
      return key + " = " + SafeText.printable(host);
    }
  }

  /** Resolves host names; replaced in tests. */
  @FunctionalInterface
  interface Resolver {
    InetAddress[] addresses(String host) throws UnknownHostException;
  }

  /** @param tlsKey setting for the certificates, for messages */
  public BindPolicy(String tlsKey) {
    this(tlsKey, InetAddress::getAllByName);
  }

  BindPolicy(String tlsKey, Resolver resolver) {
    this.tlsKey = tlsKey;
    this.resolver = resolver;
  }

  /**
   * Checks the addresses before any port is opened.
   *
   * @param listeners all addresses on which this node will listen
   * @param tls whether certificates were loaded; they are then used by every listener
   * @param insecure whether {@code --insecure} was given
   * @return a warning of several lines, if the addresses are not secure but the user accepts the risk
   * @throws ConfigException with setting, value, rule and remedy, if the node must not listen
   */
  public Optional<String> check(List<Listener> listeners, boolean tls, boolean insecure) {
    for (Listener listener : listeners) {
      if (listener.host().isBlank()) {
        throw new ConfigException(listener.key() + " = \"\": must be an address or a name; loopback is 127.0.0.1");
      }
    }
    String exposed =
        listeners.stream().filter(listener -> !isLoopback(listener.host())).map(Listener::toString).collect(Collectors.joining(", "));
    if (exposed.isEmpty() || tls) {
      return Optional.empty();
    }
    if (!insecure) {
      throw new ConfigException(
          exposed + ": can be reached from other machines: needs HTTPS for the API and mutual TLS for Artery and the data plane; create"
              + " certificates with: entrain certs DIR --node NAME, and set " + tlsKey
              + "; or listen on 127.0.0.1; or, in a trusted network, give --insecure");
    }
    return Optional.of("""
        INSECURE: %s can be reached from other machines without TLS, because --insecure was given.
        INSECURE: anybody in this network can read and change all traffic, including the token and your data.""".formatted(exposed));
  }

  private boolean isLoopback(String host) {
    try {
      InetAddress[] addresses = resolver.addresses(host);
      return addresses.length > 0 && Arrays.stream(addresses).allMatch(InetAddress::isLoopbackAddress);
    } catch (UnknownHostException _) {
      return false;
    }
  }
}
