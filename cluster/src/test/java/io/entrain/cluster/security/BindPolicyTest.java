package io.entrain.cluster.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.config.ConfigException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class BindPolicyTest {
  private final BindPolicy policy = new BindPolicy("entrain.tls.folder", BindPolicyTest::addresses);

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "127.8.9.10", "::1", "[::1]", "localhost", "::ffff:127.0.0.1"})
  void shouldAllowLoopbackWithoutTls(String host) {
    assertThat(check(host, false, false)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.0.0.0", "::", "10.0.0.5", "fe80::1", "node-1.lab.org", "mixed.lab.org", "unknown.lab.org", "<getHostAddress>"})
  void shouldRefuseOtherAddressesWithoutTls(String host) {
    assertThatThrownBy(() -> check(host, false, false)).isInstanceOf(ConfigException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.0.0.0", "10.0.0.5", "node-1.lab.org"})
  void shouldAllowAnyAddressWithTls(String host) {
    assertThat(check(host, true, false)).isEmpty();
    assertThat(check(host, true, true)).isEmpty();
  }

  @Test
  void shouldNameSettingValueRuleAndRemedy() {
    assertThatThrownBy(() -> check("0.0.0.0", false, false))
        .isInstanceOf(ConfigException.class)
        .message()
        .contains(
            "entrain.artery.host = 0.0.0.0: can be reached from other machines",
            "needs HTTPS for the API and mutual TLS for Artery and the data plane")
        .contains("entrain certs DIR --node NAME", "entrain.tls.folder", "127.0.0.1", "--insecure")
        .doesNotContain("entrain.api.host");
  }

  @Test
  void shouldNameAllAddressesThatAreNotLoopback() {
    List<BindPolicy.Listener> listeners =
        List.of(
            new BindPolicy.Listener("a", "127.0.0.1"), new BindPolicy.Listener("b", "::1"), new BindPolicy.Listener("c", "10.0.0.5"),
            new BindPolicy.Listener("d", "10.0.0.6"));

    assertThatThrownBy(() -> policy.check(listeners, false, false))
        .isInstanceOf(ConfigException.class)
        .message()
        .startsWith("c = 10.0.0.5, d = 10.0.0.6: ");
  }

  @Test
  void shouldWarnIfTheUserAcceptsTheRisk() {
    assertThat(check("0.0.0.0", false, true))
        .get()
        .asString()
        .contains("INSECURE", "entrain.artery.host = 0.0.0.0", "--insecure");
  }

  @Test
  void shouldNotWarnOnLoopback() {
    assertThat(check("127.0.0.1", false, true)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "  "})
  void shouldAlwaysRefuseAnEmptyAddress(String host) {
    assertThatThrownBy(() -> check(host, true, true)).isInstanceOf(ConfigException.class);
  }

  @Test
  void shouldResolveNamesByTheSystem() {
    BindPolicy real = new BindPolicy("entrain.tls.folder");

    assertThat(real.check(List.of(new BindPolicy.Listener("a", "127.0.0.1")), false, false)).isEmpty();
    assertThatThrownBy(() -> real.check(List.of(new BindPolicy.Listener("a", "0.0.0.0")), false, false))
        .isInstanceOf(ConfigException.class);
  }

  private Optional<String> check(String host, boolean tls, boolean insecure) {
    return policy.check(
        List.of(new BindPolicy.Listener("entrain.api.host", "127.0.0.1"), new BindPolicy.Listener("entrain.artery.host", host)), tls,
        insecure);
  }

  private static InetAddress[] addresses(String host) throws UnknownHostException {
    InetAddress loopback = InetAddress.ofLiteral("127.0.0.1");
    InetAddress remote = InetAddress.ofLiteral("10.0.0.5");
    return switch (host) {
      case "localhost" -> new InetAddress[] {loopback, InetAddress.ofLiteral("::1")};
      case "node-1.lab.org" -> new InetAddress[] {remote};
      case "mixed.lab.org" -> new InetAddress[] {loopback, remote};
      case "unknown.lab.org", "<getHostAddress>" -> throw new UnknownHostException(host);
      default -> InetAddress.getAllByName(host); // literal
    };
  }
}
