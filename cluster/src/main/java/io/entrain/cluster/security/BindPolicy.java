package io.entrain.cluster.security;

import io.entrain.files.SafeText;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Decides on which addresses a node may listen. On loopback the token is sufficient. Ports that other machines can reach require TLS: HTTPS
 * for the API and mutual TLS for Artery and the links. The user can waive this in a trusted network.
 *
 * <p>A host name counts as loopback only if all its addresses are loopback addresses; an unknown name does not. The token is always
 * required.
 */
public final class BindPolicy {
  private static final String REQUIREMENT = "HTTPS for the API and mutual TLS for Artery and the data plane";

  private final String tlsKey;
  private final Resolver resolver;

  /** Whether a node may listen on the given addresses. */
  public sealed interface Decision {
    /** The addresses are allowed. */
    record Allowed() implements Decision {}

    /**
     * The addresses are not secure, but the user accepts the risk.
     *
     * @param warning several lines, to be printed and logged unchanged
     */
    record AllowedWithWarning(String warning) implements Decision {}

    /**
     * The addresses are refused; the node must not listen.
     *
     * @param message setting, value, rule and what to do
     */
    record Refused(String message) implements Decision {}
  }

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
   * Decides before any port is opened.
   *
   * @param listeners all addresses on which this node will listen
   * @param tls whether certificates were loaded; they are then used by every listener
   * @param insecure whether {@code --insecure} was given
   */
  public Decision decide(List<Listener> listeners, boolean tls, boolean insecure) {
    for (Listener listener : listeners) {
      if (listener.host().isBlank()) {
        return new Decision.Refused(listener.key() + " = \"\": must be an address or a name; loopback is 127.0.0.1");
      }
    }
    List<Listener> exposed = listeners.stream().filter(listener -> !isLoopback(listener.host())).toList();
    if (exposed.isEmpty() || tls) {
      return new Decision.Allowed();
    }
    String where = exposed.stream().map(Listener::toString).collect(Collectors.joining(", "));
    return insecure ? new Decision.AllowedWithWarning(warning(where)) : new Decision.Refused(refusal(where));
  }

  private boolean isLoopback(String host) {
    try {
      InetAddress[] addresses = resolver.addresses(host);
      return addresses.length > 0 && Arrays.stream(addresses).allMatch(InetAddress::isLoopbackAddress);
    } catch (UnknownHostException _) {
      return false;
    }
  }

  private String refusal(String where) {
    return where + ": can be reached from other machines: needs " + REQUIREMENT
        + "; create certificates with: entrain certs DIR --node NAME, and "
        + "set " + tlsKey + "; or listen on 127.0.0.1; or, in a trusted network, give --insecure";
  }

  private static String warning(String where) {
    return """
        INSECURE: %s can be reached from other machines without TLS, because --insecure was given.
        INSECURE: anybody in this network can read and change all traffic, including the token and your data.""".formatted(where);
  }
}
