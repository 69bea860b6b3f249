package io.entrain.cluster.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.event.NoMarkerLogging$;
import akka.remote.artery.tcp.ConfigSSLEngineProvider;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.security.KeyStore.PrivateKeyEntry;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class TlsHandshakeIT {
  @TempDir
  private static Path folder;

  private static CertificateAuthority authority;
  private static TlsMaterial one;
  private static TlsMaterial two;
  private static TlsMaterial otherAuthority;
  private static TlsMaterial expired;

  @BeforeAll
  static void make() {
    authority = CertificateAuthority.openOrCreate(folder.resolve("certs"), KeyAlgorithm.ECDSA_P256, Validity.AUTHORITY);
    one = TlsMaterial.load(authority.issue(NodeName.parse("node-1,ip:10.0.0.1"), Validity.NODE).files());
    two = TlsMaterial.load(authority.issue(NodeName.parse("node-2.lab.org"), Validity.NODE).files());
    otherAuthority = TlsMaterial.load(
        CertificateAuthority.openOrCreate(folder.resolve("strange"), KeyAlgorithm.ECDSA_P256, Validity.AUTHORITY)
            .issue(NodeName.parse("node-1"), Validity.NODE)
            .files());
    NodeCertificate old = authority.issue(NodeName.parse("node-3"), new Validity(Duration.ofMinutes(1440 + 30), 1));
    expired = TlsMaterial.load(old.files(), Clock.fixed(old.expires().minusSeconds(60), ZoneOffset.UTC)); // as if loaded before it expired
  }

  @Test
  void shouldConnectTwoNodesOfOneAuthority() throws Exception {
    SSLEngine client = connecting(one, "node-2.lab.org");
    SSLEngine server = accepting(two);
    new TlsExchange(client, server).run();

    assertThat(client.getSession().getProtocol()).isEqualTo("TLSv1.3");
    assertThat(client.getSession().getPeerCertificates()[0]).isEqualTo(two.certificate());
    assertThat(server.getSession().getPeerCertificates()[0]).isEqualTo(one.certificate());
  }

  @Test
  void shouldConnectByAnAddressInTheCertificate() {
    assertThatCode(() -> connect(connecting(two, "10.0.0.1"), accepting(one))).doesNotThrowAnyException();
  }

  @Test
  void shouldConnectNodesWithRsaKeys() throws IOException {
    CertificateAuthority rsa = CertificateAuthority.openOrCreate(folder.resolve("rsa"), KeyAlgorithm.RSA_3072, Validity.AUTHORITY);
    TlsMaterial node = TlsMaterial.load(rsa.issue(NodeName.parse("node-1"), Validity.NODE).files());

    assertThatCode(() -> connect(connecting(node, "node-1"), accepting(node))).doesNotThrowAnyException();
  }

  @Test
  void shouldNotConnectToANodeOfAnotherAuthority() {
    assertThatThrownBy(() -> connect(connecting(one, "node-1"), accepting(otherAuthority)))
        .isInstanceOf(SSLException.class)
        .hasMessageContaining("unable to find valid certification path");
  }

  @Test
  void shouldNotAcceptANodeOfAnotherAuthorityOfTheSameName() {
    SSLEngine client = Tls13.connectingEngine(impostor(), "node-1", 7172);

    assertThatThrownBy(() -> connect(client, accepting(one)))
        .isInstanceOf(SSLException.class)
        .hasMessageContaining("PKIX path validation failed");
  }

  @Test
  void shouldNotConnectToANodeOfAnotherAuthorityOfTheSameName() {
    SSLEngine server = Tls13.acceptingEngine(impostor());

    assertThatThrownBy(() -> connect(connecting(one, "node-1"), server)).isInstanceOf(SSLException.class);
  }

  @Test
  void shouldNotAcceptANodeWithoutCertificate() throws IOException {
    ClientTrust noKey = ClientTrust.load(authority.pem());
    SSLEngine client = Tls13.connectingEngine(noKey.context(), "node-1", 7172);

    assertThatThrownBy(() -> connect(client, accepting(one)))
        .isInstanceOf(SSLException.class)
        .hasMessageContaining("Empty client certificate chain");
  }

  @Test
  void shouldAcceptApiClientsWithoutCertificate() {
    ClientTrust noKey = ClientTrust.load(authority.pem());
    SSLEngine client = Tls13.connectingEngine(noKey.context(), "node-1", 7171);

    assertThat(noKey.warnings()).isEmpty();
    assertThatCode(() -> connect(client, one.apiEngine())).doesNotThrowAnyException();
  }

  @Test
  void shouldNotConnectToAnotherHost() {
    assertThatThrownBy(() -> connect(connecting(one, "node-1"), accepting(two)))
        .isInstanceOf(SSLException.class)
        .hasMessageContaining("node-1");
    assertThatThrownBy(() -> connect(connecting(one, "10.0.0.2"), accepting(one))).isInstanceOf(SSLException.class);
  }

  @Test
  void shouldAcceptLocalhostOnlyIfItIsInTheCertificate() {
    assertThatThrownBy(() -> connect(connecting(one, "localhost"), accepting(two))).isInstanceOf(SSLException.class);
  }

  @Test
  void shouldNotConnectToANodeWhoseCertificateHasExpired() {
    assertThatThrownBy(() -> connect(connecting(one, "node-3"), accepting(expired)))
        .isInstanceOf(SSLException.class)
        .hasStackTraceContaining("CertificateExpiredException");
  }

  @Test
  void shouldNotAcceptANodeWhoseCertificateHasExpired() {
    assertThatThrownBy(() -> connect(connecting(expired, "node-1"), accepting(one)))
        .isInstanceOf(SSLException.class)
        .hasStackTraceContaining("CertificateExpiredException");
  }

  @Test
  void shouldRefuseOlderVersionsOfTls() {
    SSLEngine client = connecting(one, "node-2.lab.org");
    SSLParameters older = client.getSSLParameters();
    older.setProtocols(new String[] {"TLSv1.2"});
    older.setCipherSuites(client.getSupportedCipherSuites());
    client.setSSLParameters(older);

    assertThatThrownBy(() -> connect(client, accepting(two))).isInstanceOf(SSLException.class);
  }

  /** Akka creates its own engines from the settings. */
  @Test
  void shouldConnectTwoNodesThroughArtery() throws Exception {
    SSLEngine client = artery(one).createClientSSLEngine("node-2.lab.org", 7170);
    connect(client, artery(two).createServerSSLEngine("node-2.lab.org", 7170));

    assertThat(client.getSession().getProtocol()).isEqualTo("TLSv1.3");
  }

  @Test
  void shouldVerifyTheHostNameInArtery() {
    assertThatThrownBy(() -> connect(artery(one).createClientSSLEngine("node-3", 7170), artery(two).createServerSSLEngine("node-3", 7170)))
        .isInstanceOf(SSLException.class)
        .hasMessageContaining("node-3");
  }

  @Test
  void shouldRequireACertificateInArtery() {
    assertThat(artery(two).createServerSSLEngine("node-2.lab.org", 7170).getNeedClientAuth()).isTrue();
  }

  @Test
  void shouldConnectArteryToALinkEngine() {
    assertThatCode(
        () -> connect(connecting(one, "node-2.lab.org"), artery(two).createServerSSLEngine("node-2.lab.org", 7170)))
        .doesNotThrowAnyException();
  }

  private static SSLEngine accepting(TlsMaterial node) {
    return Tls13.acceptingEngine(node.context());
  }

  private static SSLEngine connecting(TlsMaterial node, String host) {
    return Tls13.connectingEngine(node.context(), host, 7172);
  }

  private static ConfigSSLEngineProvider artery(TlsMaterial node) {
    Config generator = ConfigFactory.parseMap(Map.of("random-number-generator", ""));
    return new ConfigSSLEngineProvider(ConfigFactory.parseMap(node.arterySettings()).withFallback(generator), NoMarkerLogging$.MODULE$);
  }

  /** Returns a context whose certificate only claims to be issued by the authority. */
  private static SSLContext impostor() {
    Keytool keytool = Keytool.ofThisJava();
    String name = authority.certificate().getSubjectX500Principal().getName().replaceFirst("CN=(.*),O=Entrain", "$1");
    PrivateKeyEntry forged = keytool.authority(folder, name, KeyAlgorithm.ECDSA_P256, Validity.AUTHORITY);
    PrivateKeyEntry node = keytool.node(folder, forged, NodeName.parse("node-1"), KeyAlgorithm.ECDSA_P256, Validity.NODE);
    assertThat(((X509Certificate) node.getCertificate()).getIssuerX500Principal())
        .isEqualTo(authority.certificate().getSubjectX500Principal());
    return Tls13.context(Optional.of(node), List.of(authority.certificate()));
  }

  private static void connect(SSLEngine client, SSLEngine server) throws SSLException {
    new TlsExchange(client, server).run();
  }
}
