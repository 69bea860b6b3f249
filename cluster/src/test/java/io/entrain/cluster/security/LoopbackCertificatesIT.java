package io.entrain.cluster.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.config.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class LoopbackCertificatesIT {
  @TempDir
  Path home;

  @Test
  void shouldCreateCertificatesOnceAndReplaceThemBeforeTheyExpire() {
    Path token = home.resolve("token");
    TlsMaterial first = TlsMaterial.load(LoopbackCertificates.forToken(token));
    assertThat(TlsMaterial.load(LoopbackCertificates.forToken(token)).certificate()).isEqualTo(first.certificate());
    Clock nextYear = Clock.offset(Clock.systemUTC(), Duration.ofDays(350));
    assertThat(TlsMaterial.load(LoopbackCertificates.forToken(token, nextYear)).certificate()).isNotEqualTo(first.certificate());
    assertThat(first.warnings()).isEmpty();
  }

  @Test
  void shouldReportACertificateOfAnotherAuthority() throws IOException {
    Path token = home.resolve("token");
    LoopbackCertificates.forToken(token);
    try (Stream<Path> authority = Files.list(home.resolve("loopback/ca"))) {
      for (Path file : authority.toList()) {
        Files.delete(file);
      }
    }
    Files.delete(home.resolve("loopback/ca"));
    assertThatThrownBy(() -> LoopbackCertificates.forToken(token)).isInstanceOf(ConfigException.class)
        .hasMessageContaining(home.resolve("loopback/localhost") + ": contains a certificate of another authority");
  }

  @Test
  void shouldWorkWithoutThePublicCopy() throws IOException {
    Path token = home.resolve("token");
    TlsMaterial first = TlsMaterial.load(LoopbackCertificates.forToken(token));
    Files.delete(home.resolve("loopback/localhost/node.pem"));
    assertThat(TlsMaterial.load(LoopbackCertificates.forToken(token)).certificate()).isEqualTo(first.certificate());
  }
}
