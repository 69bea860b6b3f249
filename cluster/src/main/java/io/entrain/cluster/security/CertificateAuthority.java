package io.entrain.cluster.security;

import io.entrain.config.ConfigException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.KeyStore.PrivateKeyEntry;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;

/**
 * A private certificate authority for one cluster. Its folder contains
 *
 * <pre>
 * ca/     keystore.p12  password  ca.pem                                              the authority; nodes do not need it
 * NAME/   keystore.p12  truststore.p12  password  node.pem  node-key.pem  ca.pem      all files for the node NAME; copy them there
 * </pre>
 *
 * <p>Folders have permission 0700 and files 0600. Each folder is created completely or not at all. Anybody with access to {@code ca/} can
 * create certificates for nodes. There is no revocation: if the key of a node is compromised, create a new authority.
 */
public final class CertificateAuthority {
  static final String FOLDER = "ca";
  static final String PEM = "ca.pem";
  private static final String ALIAS = "ca";

  private final Path directory;
  private final PrivateKeyEntry key;
  private final Keytool keytool;

  private CertificateAuthority(Path directory, PrivateKeyEntry key, Keytool keytool) {
    this.directory = directory;
    this.key = key;
    this.keytool = keytool;
  }

  /**
   * Opens the authority in a directory; creates both if necessary.
   *
   * @param algorithm key algorithm of a new authority
   * @param validity validity of a new authority
   * @throws ConfigException see {@link #open}; also if the directory cannot be written or this Java has no {@code keytool}
   * @throws IllegalStateException if {@code keytool} fails
   */
  public static CertificateAuthority openOrCreate(Path directory, KeyAlgorithm algorithm, Validity validity) {
    return openOrCreate(directory, algorithm, validity, Keytool.ofThisJava());
  }

  static CertificateAuthority openOrCreate(Path directory, KeyAlgorithm algorithm, Validity validity, Keytool keytool) {
    Path absolute = directory.toAbsolutePath();
    if (!Files.exists(absolute.resolve(FOLDER), LinkOption.NOFOLLOW_LINKS)) {
      PrivateFile.createFolders(absolute);
      String name = "Entrain CA " + HexFormat.of().formatHex(Secrets.bytes(8));
      PrivateKeyEntry created = keytool.authority(absolute, name, algorithm, validity);
      try (StagedFolder folder = StagedFolder.in(absolute)) {
        String password = Pkcs12.createPassword(folder.path().resolve(TlsFiles.PASSWORD));
        PrivateFile.create(folder.path().resolve(TlsFiles.KEY_STORE), Pkcs12.withKey(ALIAS, created, password));
        PrivateFile.create(folder.path().resolve(PEM), Certificates.pem(List.of((X509Certificate) created.getCertificate())));
        folder.publish(absolute.resolve(FOLDER)); // false: another process was faster, and its authority is used
      }
    }
    return open(absolute, keytool);
  }

  /**
   * Opens the authority in a directory.
   *
   * @throws ConfigException naming the file, if it is missing, accessible to other users or damaged, has another password, or is not an
   *     authority
   */
  public static CertificateAuthority open(Path directory) {
    return open(directory.toAbsolutePath(), Keytool.ofThisJava());
  }

  private static CertificateAuthority open(Path directory, Keytool keytool) {
    Path store = directory.resolve(FOLDER).resolve(TlsFiles.KEY_STORE);
    PrivateKeyEntry key = Pkcs12.keyIn(directory.resolve(FOLDER));
    X509Certificate certificate = (X509Certificate) key.getCertificate();
    if (certificate.getBasicConstraints() < 0 || !Certificates.isIssuedBy(certificate, certificate)) {
      throw new ConfigException(
          store + ": contains a certificate of " + certificate.getSubjectX500Principal()
              + ", which cannot sign certificates: must be an authority");
    }
    return new CertificateAuthority(directory, key, keytool);
  }

  /**
   * Reads the public certificate of the authority in a directory, which needs no password.
   *
   * @throws ConfigException if the file is missing, damaged or writable by other users
   */
  static X509Certificate readCertificate(Path directory) {
    return Certificates.read(directory.resolve(FOLDER).resolve(PEM)).getFirst();
  }

  /** Returns the certificate that all nodes trust. */
  public X509Certificate certificate() {
    return (X509Certificate) key.getCertificate();
  }

  /** File with the certificate, for clients. */
  public Path pem() {
    return directory.resolve(FOLDER).resolve(PEM);
  }

  /**
   * Returns the certificate of a node; creates it if there is none. An existing certificate is never changed, even if it has expired.
   *
   * @throws ConfigException if the existing certificate is damaged, was issued by another authority or for other names; if the authority
   *     expires before the certificate would; or if this Java has no {@code keytool}
   * @throws IllegalStateException if {@code keytool} fails
   */
  public NodeCertificate issue(NodeName node, Validity validity) {
    Path target = directory.resolve(node.name());
    if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
      return existing(node, target);
    }
    try (StagedFolder folder = staged(node, validity)) {
      return folder.publish(target) ? NodeCertificate.read(target, NodeCertificate.Outcome.MADE) : existing(node, target);
    }
  }

  /**
   * Creates a new key and certificate for a node and replaces the existing ones.
   *
   * @throws ConfigException if the authority expires before the certificate would; if the folder contains other files or cannot be
   *     replaced; or if this Java has no {@code keytool}
   * @throws IllegalStateException if {@code keytool} fails
   */
  public NodeCertificate reissue(NodeName node, Validity validity) {
    Path target = directory.resolve(node.name());
    if (!Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
      return issue(node, validity);
    }
    NodeCertificate.requireNothingElse(target);
    try (StagedFolder folder = staged(node, validity)) {
      folder.replace(target);
    }
    return NodeCertificate.read(target, NodeCertificate.Outcome.REPLACED);
  }

  private NodeCertificate existing(NodeName node, Path target) {
    NodeCertificate found = NodeCertificate.read(target, NodeCertificate.Outcome.KEPT);
    if (!Certificates.isIssuedBy(found.certificate(), certificate())) {
      throw new ConfigException(
          target + ": contains a certificate of another authority, " + found.certificate().getIssuerX500Principal()
              + ": must be of " + certificate().getSubjectX500Principal() + "; replace it, or use another directory");
    }
    if (!node.hasSameAlternatives(found.names())) {
      throw new ConfigException(
          target + ": contains a certificate for " + String.join(",", found.names()) + ": must be for "
              + String.join(",", node.alternatives()) + "; replace it, or keep the names");
    }
    return found;
  }

  private StagedFolder staged(NodeName node, Validity validity) {
    Instant end = certificate().getNotAfter().toInstant();
    if (validity.end(Instant.now()).isAfter(end)) {
      throw new ConfigException(
          directory.resolve(FOLDER).resolve(TlsFiles.KEY_STORE) + ": the authority expires on " + Certificates.date(end)
              + ": certificates must expire before it; choose fewer days than " + validity.days() + ", or create a new authority");
    }
    KeyAlgorithm algorithm = KeyAlgorithm.of(certificate().getPublicKey());
    PrivateKeyEntry created = keytool.node(directory, key, node, algorithm, validity);
    StagedFolder folder = StagedFolder.in(directory);
    try {
      NodeCertificate.write(folder.path(), created, certificate());
      return folder;
    } catch (RuntimeException e) {
      folder.close();
      throw e;
    }
  }
}
