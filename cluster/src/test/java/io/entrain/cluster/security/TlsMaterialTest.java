package io.entrain.cluster.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.config.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TlsMaterialTest {
  @TempDir
  private static Path temporary;

  private static Path original;
  private static Instant expires;

  @TempDir
  private Path folder;

  private Path node;
  private TlsFiles files;

  @BeforeAll
  static void makeOnce() {
    NodeCertificate certificate =
        CertificateAuthority.openOrCreate(temporary.resolve("certs"), KeyAlgorithm.ECDSA_P256, Validity.AUTHORITY)
            .issue(NodeName.parse("node-1,dns:entrain.default.svc,ip:127.0.0.2"), Validity.NODE);
    original = certificate.folder();
    expires = certificate.expires();
  }

  @BeforeEach
  void copy() throws IOException {
    node = FolderCopy.of(original, folder.resolve("node-1"));
    files = TlsFiles.in(node);
  }

  @Test
  void shouldLoadTheFilesOfTheAuthority() {
    TlsMaterial material = TlsMaterial.load(files);

    assertThat(material.certificate().getSubjectX500Principal().getName()).isEqualTo("CN=node-1,O=Entrain");
    assertThat(material.warnings()).isEmpty();
  }

  @Test
  void shouldLetANodeAcceptTheNamesOfItsCertificate() {
    HostCheck check = HostCheck.ofNode("host", "n1", Optional.of(TlsMaterial.load(files)));

    assertThat(check.accepts("n1")).isTrue();
    assertThat(check.accepts("entrain.default.svc:25580")).isTrue();
    assertThat(check.accepts("entrain.other.svc:25580")).isFalse();
  }

  @Test
  void shouldReturnSettingsForArtery() throws IOException {
    Map<String, Object> artery = TlsMaterial.load(files).arterySettings();

    assertThat(artery).containsEntry("key-store", node.resolve("keystore.p12").toString());
    assertThat(artery).containsEntry("trust-store", node.resolve("truststore.p12").toString());
    assertThat(artery).containsEntry("key-store-password", Files.readString(node.resolve("password")).strip());
    assertThat(artery).containsEntry("protocol", "TLSv1.3");
    assertThat(artery).containsEntry("require-mutual-authentication", true);
    assertThat(artery).containsEntry("hostname-verification", true);
  }

  @Test
  void shouldHideThePasswordInToString() throws IOException {
    TlsMaterial material = TlsMaterial.load(files);
    String password = Files.readString(node.resolve("password")).strip();

    assertThat(material.toString() + files).doesNotContain(password).contains(node.toString());
  }

  @Test
  void shouldAllowOnlyTls13() {
    TlsMaterial material = TlsMaterial.load(files);

    assertThat(Tls13.acceptingEngine(material.context()).getEnabledProtocols()).containsExactly("TLSv1.3");
    assertThat(Tls13.connectingEngine(material.context(), "node-1", 1).getEnabledProtocols()).containsExactly("TLSv1.3");
    assertThat(material.apiEngine().getEnabledProtocols()).containsExactly("TLSv1.3");
  }

  @Test
  void shouldRequireCertificatesOfNodesButNotOfApiClients() {
    TlsMaterial material = TlsMaterial.load(files);

    assertThat(Tls13.acceptingEngine(material.context()).getNeedClientAuth()).isTrue();
    assertThat(material.apiEngine().getNeedClientAuth()).isFalse();
  }

  @Test
  void shouldWarnWhenFewerThanThirtyDaysAreLeft() {
    assertThat(loadAt(expires.minus(Duration.ofDays(31))).warnings()).isEmpty();
    assertThat(loadAt(expires.minus(Duration.ofDays(29).plusHours(1))).warnings())
        .singleElement()
        .asString()
        .contains(
            files.keyStore() + ": the certificate of CN=node-1", "expires in 29 days, on " + Certificates.date(expires), "entrain certs");
  }

  @Test
  void shouldNameAnExpiredCertificateAndTheDate() {
    assertThatThrownBy(() -> loadAt(expires.plusSeconds(1)))
        .isInstanceOf(ConfigException.class)
        .hasMessageContainingAll(
            files.keyStore() + ": the certificate of CN=node-1", "expired on " + Certificates.date(expires), "entrain certs");
  }

  @Test
  void shouldRefuseACertificateThatIsNotValidYet() {
    assertThatThrownBy(() -> loadAt(expires.minus(Duration.ofDays(366))))
        .isInstanceOf(ConfigException.class)
        .hasMessageContainingAll("is not valid before", "set the clock");
  }

  @Test
  void shouldRefuseACertificateThatWasAlreadyExpiredWhenIssued() {
    CertificateAuthority authority = CertificateAuthority.open(temporary.resolve("certs"));
    NodeCertificate old = authority.issue(NodeName.parse("old"), new Validity(Duration.ofDays(20), 10));

    assertThatThrownBy(() -> TlsMaterial.load(old.files())).isInstanceOf(ConfigException.class).hasMessageContaining("expired on");
  }

  @ParameterizedTest
  @ValueSource(strings = {"keystore.p12", "password"})
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "tests Unix permissions")
  void shouldRefuseSecretsThatOthersMayRead(String file) throws IOException {
    Permissions.set(node.resolve(file), "rw-r--r--");

    assertThatThrownBy(() -> TlsMaterial.load(files)).isInstanceOf(ConfigException.class)
        .hasMessageContaining(file + ": has permission 0644");
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "tests Unix permissions")
  void shouldAllowOthersToReadButNotToWriteTheTrustStore() throws IOException {
    Permissions.set(files.trustStore(), "rw-r--r--");
    assertThat(TlsMaterial.load(files).warnings()).isEmpty();

    Permissions.set(files.trustStore(), "rw-rw-r--");
    assertThatThrownBy(() -> TlsMaterial.load(files)).hasMessageContaining("truststore.p12: has permission 0664");
  }

  @ParameterizedTest
  @ValueSource(strings = {"keystore.p12", "truststore.p12", "password"})
  void shouldNameAMissingFile(String file) throws IOException {
    Files.delete(node.resolve(file));

    assertThatThrownBy(() -> TlsMaterial.load(files)).isInstanceOf(ConfigException.class)
        .hasMessageContaining(file + ": cannot be read: no such");
  }

  @ParameterizedTest
  @ValueSource(strings = {"keystore.p12", "truststore.p12"})
  void shouldNameADamagedStore(String file) throws IOException {
    Permissions.secret(node.resolve(file), "no store");

    assertThatThrownBy(() -> TlsMaterial.load(files)).isInstanceOf(ConfigException.class).hasMessageContaining(file + ": is damaged");
  }

  @ParameterizedTest
  @ValueSource(strings = {"keystore.p12", "truststore.p12", "password"})
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege")
  void shouldRefuseSymbolicLinks(String file) throws IOException {
    Path moved = Files.move(node.resolve(file), node.resolve("moved"));
    Files.createSymbolicLink(node.resolve(file), moved);

    assertThatThrownBy(() -> TlsMaterial.load(files)).isInstanceOf(ConfigException.class)
        .hasMessageContaining(file + ": is a symbolic link");
  }

  @Test
  void shouldRefuseATrustStoreAsKeyStore() throws IOException {
    Files.copy(files.trustStore(), files.keyStore(), StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);

    assertThatThrownBy(() -> TlsMaterial.load(files)).isInstanceOf(ConfigException.class).hasMessageContaining("contains 0 keys");
  }

  @Test
  void shouldRefuseAKeyStoreAsTrustStore() throws IOException {
    Files.copy(files.keyStore(), files.trustStore(), StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);

    assertThatThrownBy(() -> TlsMaterial.load(files))
        .hasMessageContaining("truststore.p12: must contain at least one certificate of an authority");
  }

  @Test
  void shouldRefuseACertificateOfAnUnknownAuthority() throws IOException {
    CertificateAuthority other = CertificateAuthority.openOrCreate(folder.resolve("other"), KeyAlgorithm.ECDSA_P256, Validity.AUTHORITY);
    Files.delete(files.trustStore());
    PrivateFile.create(files.trustStore(), Pkcs12.withAuthority("ca", other.certificate(), Pkcs12.readPassword(files.passwordFile())));

    assertThatThrownBy(() -> TlsMaterial.load(files))
        .isInstanceOf(ConfigException.class)
        .hasMessageContainingAll(
            files.keyStore() + ": its certificate, issued by CN=Entrain CA", "was not issued by an authority in " + files.trustStore());
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "tests Unix permissions")
  void shouldRefuseACertificateForServersOnly() throws IOException {
    Path store = folder.resolve("server-only.p12");
    Keytool.ofThisJava().run(
        folder,
        List.of(
            "-genkeypair", "-alias", "node", "-keyalg", "EC", "-dname", "CN=server", "-ext", "eku=serverAuth", "-keystore",
            store.toString(),
            "-storepass:file", files.passwordFile().toString()));
    Permissions.set(store, "rw-------");

    assertThatThrownBy(() -> TlsMaterial.load(new TlsFiles(store, files.trustStore(), files.passwordFile())))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("must be valid for serverAuth and clientAuth");
  }

  private TlsMaterial loadAt(Instant now) {
    return TlsMaterial.load(files, Clock.fixed(now, ZoneOffset.UTC));
  }
}
