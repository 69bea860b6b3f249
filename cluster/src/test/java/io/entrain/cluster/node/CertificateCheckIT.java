package io.entrain.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cluster.security.CertificateAuthority;
import io.entrain.cluster.security.KeyAlgorithm;
import io.entrain.cluster.security.NodeCertificate;
import io.entrain.cluster.security.NodeName;
import io.entrain.cluster.security.Validity;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificateCheckIT {
  @TempDir
  private Path folder;

  private final List<String> warnings = new ArrayList<>();

  private void checkAt(NodeCertificate certificate, Instant time) {
    warnings.clear();
    new CertificateCheck(certificate.folder(), Clock.fixed(time, ZoneOffset.UTC), warnings::add).run();
  }

  @Test
  void shouldWarnInTheLastThirtyDaysAndAfterTheEnd() {
    NodeCertificate certificate =
        CertificateAuthority.openOrCreate(folder.resolve("certs"), KeyAlgorithm.ECDSA_P256, Validity.AUTHORITY)
            .issue(NodeName.parse("n1"), Validity.NODE);
    checkAt(certificate, certificate.expires().minus(Duration.ofDays(31)));
    assertThat(warnings).isEmpty();
    checkAt(certificate, certificate.expires().minus(Duration.ofDays(29)));
    assertThat(warnings).singleElement().asString().contains(certificate.folder().toString());
    checkAt(certificate, certificate.expires().plusSeconds(1));
    assertThat(warnings).singleElement().asString().startsWith("this node cannot be restarted with its certificates: ");
  }
}
