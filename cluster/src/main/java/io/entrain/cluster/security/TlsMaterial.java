package io.entrain.cluster.security;

import io.entrain.config.ConfigException;
import java.security.KeyStore.PrivateKeyEntry;
import java.security.cert.Certificate;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;

/**
 * Key, certificate and trusted authorities of a node, loaded and checked. All connections made from it use TLS 1.3.
 *
 * <p>Immutable; the files are read once. New certificates take effect when the node is restarted.
 */
public final class TlsMaterial {
  private static final String SERVER_USE = "1.3.6.1.5.5.7.3.1";
  private static final String CLIENT_USE = "1.3.6.1.5.5.7.3.2";

  private final TlsFiles files;
  private final String password;
  private final X509Certificate certificate;
  private final List<String> warnings;
  private final SSLContext context;

  private TlsMaterial(TlsFiles files, String password, PrivateKeyEntry key, List<X509Certificate> authorities, List<String> warnings) {
    this.files = files;
    this.password = password;
    this.certificate = (X509Certificate) key.getCertificate();
    this.warnings = List.copyOf(warnings);
    this.context = Tls13.context(Optional.of(key), authorities);
  }

  /**
   * Loads and checks the files.
   *
   * @throws ConfigException naming the file, if it is missing, damaged, accessible to other users or has another password; if a certificate
   *     is not valid now; if the certificate is not for both client and server, or if no trusted authority issued it
   */
  public static TlsMaterial load(TlsFiles files) {
    return load(files, Clock.systemUTC());
  }

  /** Like {@link #load(TlsFiles)}, at the time of a clock. */
  public static TlsMaterial load(TlsFiles files, Clock clock) {
    String password = Pkcs12.readPassword(files.passwordFile());
    PrivateKeyEntry key = Pkcs12.read(files.keyStore(), PrivateFile.Rule.SECRET, password).onlyKey();
    List<X509Certificate> authorities = Pkcs12.read(files.trustStore(), PrivateFile.Rule.TRUSTED, password).authorities();
    Instant now = clock.instant();
    List<String> warnings = new ArrayList<>();
    for (Certificate each : key.getCertificateChain()) {
      Certificates.checkPeriod(files.keyStore(), (X509Certificate) each, now).ifPresent(warnings::add);
    }
    requireBothUses(files, (X509Certificate) key.getCertificate());
    X509Certificate authority = authorityOf(files, key, authorities);
    Certificates.checkPeriod(files.trustStore(), authority, now).filter(warning -> warnings.isEmpty()).ifPresent(warnings::add);
    return new TlsMaterial(files, password, key, authorities, warnings);
  }

  /** Warnings about certificates that expire in less than 30 days, one line each. */
  public List<String> warnings() {
    return warnings;
  }

  public X509Certificate certificate() {
    return certificate;
  }

  /** The host names in the certificate, without addresses and wildcards. */
  public List<String> hostNames() {
    return Certificates.names(files.keyStore(), certificate).stream()
        .filter(name -> name.startsWith("dns:"))
        .map(name -> name.substring("dns:".length()))
        .filter(Addresses::isName)
        .toList();
  }

  /** For links between nodes; {@link Tls13} creates engines from it. */
  public SSLContext context() {
    return context;
  }

  /** Creates an engine for the API, whose clients present a token instead of a certificate. */
  public SSLEngine apiEngine() {
    return Tls13.apiEngine(context);
  }

  /**
   * Settings for Artery, which creates its own engines from the same files: keys of {@code akka.remote.artery.ssl.config-ssl-engine}. They
   * contain the password and must never be printed or logged. Both ends present certificates, and host names are verified.
   */
  public Map<String, Object> arterySettings() {
    return Map.of(
        "key-store",
        files.keyStore().toAbsolutePath().toString(),
        "trust-store",
        files.trustStore().toAbsolutePath().toString(),
        "key-store-password",
        password,
        "key-password",
        password,
        "trust-store-password",
        password,
        "protocol",
        Tls13.PROTOCOL,
        "enabled-algorithms",
        Tls13.CIPHER_SUITES,
        "require-mutual-authentication",
        true,
        "hostname-verification",
        true);
  }

  /** Does not contain the password. */
  @Override
  public String toString() {
    return "TlsMaterial[" + files.keyStore() + ", " + certificate.getSubjectX500Principal() + "]";
  }

  private static void requireBothUses(TlsFiles files, X509Certificate certificate) {
    try {
      List<String> uses = certificate.getExtendedKeyUsage();
      if (uses != null && !uses.containsAll(List.of(SERVER_USE, CLIENT_USE))) {
        throw new ConfigException(
            files.keyStore() + ": the certificate of " + certificate.getSubjectX500Principal() + " is only valid for " + uses
                + ": must be valid for serverAuth and clientAuth, because nodes are both servers and clients");
      }
    } catch (CertificateParsingException e) {
      throw new ConfigException(files.keyStore() + ": its certificate is damaged: " + e.getMessage(), e);
    }
  }

  private static X509Certificate authorityOf(TlsFiles files, PrivateKeyEntry key, List<X509Certificate> authorities) {
    return Arrays.stream(key.getCertificateChain())
        .flatMap(link -> authorities.stream().filter(authority -> Certificates.isIssuedBy((X509Certificate) link, authority)))
        .findFirst()
        .orElseThrow(
            () -> new ConfigException(
                files.keyStore() + ": its certificate, issued by "
                    + ((X509Certificate) key.getCertificate()).getIssuerX500Principal() + ", was not issued by an authority in "
                    + files.trustStore()
                    + ": must be issued by one of them, or other nodes refuse it"));
  }
}
