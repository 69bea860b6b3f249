package io.entrain.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No test connects to the addresses of other machines: the decision is made before, and the missing token would end the call. */
class TokenTransportTest {
  @TempDir
  Path folder;

  @ParameterizedTest
  @CsvSource({"http://127.0.0.1:1, false", "http://127.8.9.1, false", "http://[::1]:1, false", "HTTP://LocalHost:1, false",
    "https://localhost:1, false", "https://n1.example:1, true", "HTTPS://192.0.2.1:1, true"})
  void shouldAllowTlsAndLoopbackAndAProxyOnlyForTlsToAnotherMachine(URI address, boolean proxy) {
    TokenTransport.requireConfidential(List.of(address), "");
    assertThat(TokenTransport.allowsProxy(address)).isEqualTo(proxy);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"http://192.0.2.1:1", "HTTP://n1.example", "http://127.0.0.1.example:1", "http://localhost.example:1",
        "http://[2001:db8::1]:1", "http://0.0.0.0:1", "http://localhost@n1.example:1"})
  void shouldRefusePlainHttpToAnotherMachine(URI address) {
    List<URI> addresses = List.of(URI.create("https://localhost:1"), address);
    assertThatThrownBy(() -> ClusterClient.connect(addresses, folder.resolve("missing"), null))
        .hasMessageContainingAll(address + ": the token and your data would cross the network unencrypted", "connectInsecure");
    assertThatThrownBy(() -> ClusterClient.connectInsecure(addresses, folder.resolve("missing"))).hasMessageContaining("missing");
    assertThat(TokenTransport.allowsProxy(address)).isFalse();
  }
}
