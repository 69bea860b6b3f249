package io.entrain.cluster.security;

import io.entrain.config.ConfigException;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Reads, writes and checks X.509 certificates. */
final class Certificates {
  private static final int LINE = 64;
  private static final Duration WARNING_PERIOD = Duration.ofDays(30);
  private static final DateTimeFormatter FORMAT =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

  private Certificates() {}

  /** Encodes certificates in PEM format, for programs not written in Java. */
  static byte[] pem(List<X509Certificate> certificates) {
    StringBuilder text = new StringBuilder();
    try {
      for (X509Certificate certificate : certificates) {
        text.append(block("CERTIFICATE", certificate.getEncoded()));
      }
    } catch (CertificateEncodingException e) {
      throw new IllegalStateException("cannot encode a certificate", e);
    }
    return text.toString().getBytes(StandardCharsets.US_ASCII);
  }

  /** Encodes a key in PEM format, as unencrypted PKCS8. */
  static byte[] pem(PrivateKey key) {
    return block("PRIVATE KEY", key.getEncoded()).getBytes(StandardCharsets.US_ASCII);
  }

  /**
   * Reads certificates in PEM format.
   *
   * @throws ConfigException if the file is missing, writable by other users, or contains no certificate
   */
  static List<X509Certificate> read(Path file) {
    byte[] content = PrivateFile.read(file, PrivateFile.Rule.TRUSTED);
    try {
      List<X509Certificate> certificates =
          CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(content)).stream()
              .map(X509Certificate.class::cast)
              .toList();
      if (!certificates.isEmpty()) {
        return certificates;
      }
    } catch (CertificateException e) {
      throw new ConfigException(file + ": is damaged, or not a certificate in PEM format: " + e.getMessage(), e);
    }
    throw new ConfigException(file + ": contains no certificate: must contain one in PEM format");
  }

  private static String block(String kind, byte[] content) {
    String body = Base64.getMimeEncoder(LINE, new byte[] {'\n'}).encodeToString(content);
    return "-----BEGIN " + kind + "-----\n" + body + "\n-----END " + kind + "-----\n";
  }

  /** Whether {@code issuer} issued {@code certificate}, by name and signature. */
  static boolean isIssuedBy(X509Certificate certificate, X509Certificate issuer) {
    if (!certificate.getIssuerX500Principal().equals(issuer.getSubjectX500Principal())) {
      return false;
    }
    try {
      certificate.verify(issuer.getPublicKey());
      return true;
    } catch (GeneralSecurityException _) {
      return false;
    }
  }

  /** Names and addresses in a certificate, as {@code dns:NAME} and {@code ip:ADDRESS}. {@code source}: its place, for messages. */
  static List<String> names(Path source, X509Certificate certificate) {
    try {
      Collection<List<?>> names = certificate.getSubjectAlternativeNames();
      return names == null
          ? List.of()
          : names.stream().map(name -> NodeName.alternative((int) name.getFirst(), name.getLast())).flatMap(Optional::stream).toList();
    } catch (CertificateParsingException e) {
      throw new ConfigException(source + ": the names in its certificate are damaged: " + e.getMessage(), e);
    }
  }

  static String date(Instant instant) {
    return FORMAT.format(instant);
  }

  /**
   * Checks the validity period of a certificate.
   *
   * @param file its file, for messages
   * @return a warning if fewer than 30 days are left
   * @throws ConfigException if it is expired or not valid yet
   */
  static Optional<String> checkPeriod(Path file, X509Certificate certificate, Instant now) {
    Instant begin = certificate.getNotBefore().toInstant();
    Instant end = certificate.getNotAfter().toInstant();
    String subject = file + ": the certificate of " + certificate.getSubjectX500Principal();
    if (now.isBefore(begin)) {
      throw new ConfigException(
          subject + " is not valid before " + date(begin) + ": the clock of this machine shows " + date(now) + "; set the clock");
    }
    if (now.isAfter(end)) {
      throw new ConfigException(subject + " expired on " + date(end) + "; create a new one with entrain certs");
    }
    Duration left = Duration.between(now, end);
    return left.compareTo(WARNING_PERIOD) < 0
        ? Optional.of(subject + " expires in " + left.toDays() + " days, on " + date(end) + "; create a new one with entrain certs")
        : Optional.empty();
  }
}
