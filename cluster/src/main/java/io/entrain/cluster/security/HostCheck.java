package io.entrain.cluster.security;

import io.entrain.config.ConfigException;
import io.entrain.files.SafeText;
import java.util.Collection;
import java.util.HashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether the {@code Host} header of a request names this server. This prevents DNS rebinding: a web page can make its own host name
 * resolve to 127.0.0.1 and so reach local ports from the browser, which then sends that host name.
 *
 * <p>{@code localhost}, the configured names and all literal addresses are accepted, with any port. A web page cannot send an address,
 * because a browser sends the name from which it has loaded the page. Immutable.
 */
public final class HostCheck {
  private static final Pattern HEADER = Pattern.compile("(?:\\[(?<six>[^\\[\\]]+)\\]|(?<host>[^\\[\\]:]+))(?::(?<port>[0-9]{1,5}))?");

  private final Set<String> names = new HashSet<>();

  /**
   * @param key setting with the names, for messages
   * @param hosts additional names and addresses of this server
   * @throws ConfigException if one of them is neither a host name nor an address
   */
  public HostCheck(String key, Collection<String> hosts) {
    names.add("localhost");
    for (String host : hosts) {
      if (Addresses.isName(host)) {
        names.add(host.toLowerCase(Locale.ROOT));
      } else if (Addresses.address(host).isEmpty()) {
        throw new ConfigException(
            key + " = " + SafeText.printable(host) + ": must be the name or address of a host, without port, brackets or wildcard");
      }
    }
  }

  /** Accepts the host of a node, and the host names in its certificate. {@code key}: setting with the host, for messages. */
  public static HostCheck ofNode(String key, String host, Optional<TlsMaterial> tls) {
    Set<String> hosts = new HashSet<>(Set.of(host));
    tls.ifPresent(material -> hosts.addAll(material.hostNames()));
    return new HostCheck(key, hosts);
  }

  /**
   * Whether the request is addressed to this server.
   *
   * @param header value of the {@code Host} header, null if there is none
   */
  public boolean accepts(@Nullable String header) {
    if (header == null) {
      return false;
    }
    Matcher parts = HEADER.matcher(header);
    if (!parts.matches() || (parts.group("port") != null && !Addresses.isPort(Integer.parseInt(parts.group("port"))))) {
      return false;
    }
    String six = parts.group("six");
    if (six != null) {
      return six.indexOf(':') >= 0 && Addresses.address(six).isPresent();
    }
    String host = parts.group("host");
    return names.contains(host.toLowerCase(Locale.ROOT)) || Addresses.address(host).isPresent();
  }
}
