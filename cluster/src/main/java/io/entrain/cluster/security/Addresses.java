package io.entrain.cluster.security;

import io.entrain.config.ConfigException;
import io.entrain.files.SafeText;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses hosts, ports, addresses and node names from options, settings and environment variables. Each method takes the name of the option,
 * setting or variable for its messages, and throws {@link ConfigException} if the text is invalid.
 *
 * <p>Hosts are normalised: names to lower case, IPv6 addresses to the full form without brackets. So addresses can be compared as text.
 */
public final class Addresses {
  private static final int LAST_PORT = 65535;
  private static final Pattern HOST_AND_PORT = Pattern.compile("(?<host>\\[[^\\[\\]]*\\]|[^\\[\\]:]*):(?<port>[0-9]{1,5})");
  /** The names of nodes and of people. */
  static final Pattern SAFE_NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");
  private static final List<String> SCHEMES = List.of("http", "https");

  private static final Pattern FOUR_NUMBERS = Pattern.compile("(?:0|[1-9][0-9]{0,2})(?:\\.(?:0|[1-9][0-9]{0,2})){3}");
  private static final Pattern WITH_COLONS = Pattern.compile("[0-9a-fA-F:.]*:[0-9a-fA-F:.]*");
  private static final String LABEL = "[A-Za-z0-9](?:[A-Za-z0-9-]{0,61}[A-Za-z0-9])?";
  private static final Pattern NAME = Pattern.compile(LABEL + "(?:\\." + LABEL + ")*");
  private static final Pattern ENDS_WITH_NUMBER = Pattern.compile("(?:.*\\.)?[0-9]+");
  private static final int MAX_LENGTH = 253;

  private Addresses() {}

  /** Parses a host name or a literal address. An IPv6 address may be in brackets. */
  public static String host(String source, String text) {
    boolean bracketed = text.startsWith("[") && text.endsWith("]");
    return literal(bracketed ? text.substring(1, text.length() - 1) : text)
        .filter(host -> !bracketed || host.indexOf(':') >= 0)
        .orElseThrow(() -> refuse(source, text, "must be the name or address of a host, without port, such as n1.lab.org or 10.0.0.5"));
  }

  /** Checks a port to listen on; 0 means any free port. */
  public static int port(String source, int port) {
    if (port < 0 || port > LAST_PORT) {
      throw refuse(source, Integer.toString(port), "must be 0 to " + LAST_PORT);
    }
    return port;
  }

  /** Parses {@code HOST:PORT} of another node; returns it in the form of {@link #text}. */
  public static String hostAndPort(String source, String text) {
    Matcher parts = HOST_AND_PORT.matcher(text.strip());
    if (parts.matches() && isPort(Integer.parseInt(parts.group("port")))) {
      String host = parts.group("host");
      Optional<String> literal = literal(host.startsWith("[") ? host.substring(1, host.length() - 1) : host);
      if (literal.isPresent()) {
        return text(literal.get(), Integer.parseInt(parts.group("port")));
      }
    }
    throw refuse(source, text, "must be HOST:PORT, such as n1.lab.org:25520, 10.0.0.5:25520 or [fd00::5]:25520");
  }

  /** Parses the address of a node's API: {@code http://HOST:PORT} or {@code https://HOST:PORT}. */
  public static URI url(String source, String text) {
    try {
      URI url = new URI(text.strip());
      boolean bare = url.getRawUserInfo() == null && url.getRawQuery() == null && url.getRawFragment() == null;
      boolean known = url.getScheme() != null && SCHEMES.contains(url.getScheme().toLowerCase(Locale.ROOT)) && url.getHost() != null;
      if (known && bare && (url.getPort() == -1 || isPort(url.getPort())) && List.of("", "/").contains(url.getRawPath())) {
        return url;
      }
    } catch (URISyntaxException _) {
      // reported below
    }
    throw refuse(source, text, "must be http://HOST:PORT or https://HOST:PORT");
  }

  /** Whether a URL names this machine by a loopback address or as {@code localhost}. Looks no name up. */
  public static boolean isLoopback(URI url) {
    String host = Objects.requireNonNullElse(url.getHost(), "").replaceAll("^\\[|]$", "");
    return host.equalsIgnoreCase("localhost") || address(host).filter(InetAddress::isLoopbackAddress).isPresent();
  }

  /** Checks a node name, which must be usable in messages, tables and URL paths. */
  public static String nodeName(String source, String text) {
    if (!SAFE_NAME.matcher(text).matches()) {
      throw refuse(source, text, "must be 1 to 64 letters, digits, '.', '_' and '-', and begin with a letter or digit");
    }
    return text;
  }

  /** Returns {@code HOST:PORT}, with brackets around an IPv6 address. */
  public static String text(String host, int port) {
    return bracketed(host) + ":" + port;
  }

  /** Returns the host as written in URLs: IPv6 addresses in brackets. */
  public static String bracketed(String host) {
    return host.indexOf(':') >= 0 ? "[" + host + "]" : host;
  }

  private static Optional<String> literal(String text) {
    Optional<InetAddress> address = address(text);
    if (address.isPresent()) {
      return address.map(InetAddress::getHostAddress);
    }
    return isName(text) ? Optional.of(text.toLowerCase(Locale.ROOT)) : Optional.empty();
  }

  /** Parses an IPv4 address in dotted decimal form or an IPv6 address without brackets and zone; empty for any other text. */
  static Optional<InetAddress> address(String text) {
    if (!FOUR_NUMBERS.matcher(text).matches() && !WITH_COLONS.matcher(text).matches()) {
      return Optional.empty();
    }
    try {
      return Optional.of(InetAddress.ofLiteral(text));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  /** Whether {@code text} is a valid host name that no resolver can take for an address. */
  static boolean isName(String text) {
    return text.length() <= MAX_LENGTH && NAME.matcher(text).matches() && !ENDS_WITH_NUMBER.matcher(text).matches();
  }

  static boolean isPort(int port) {
    return port >= 1 && port <= LAST_PORT;
  }

  private static ConfigException refuse(String source, String text, String rule) {
    return new ConfigException(source + " = " + SafeText.printable(text) + ": " + rule);
  }
}
