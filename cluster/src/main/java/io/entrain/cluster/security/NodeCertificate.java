package io.entrain.cluster.security;

import io.entrain.config.ConfigException;
import io.entrain.files.IoFailures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.KeyStore.PrivateKeyEntry;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The TLS files of a node.
 *
 * @param folder folder to copy to the node, with its permissions
 * @param certificate certificate of the node
 * @param outcome whether the files were created, kept or replaced
 */
public record NodeCertificate(Path folder, X509Certificate certificate, Outcome outcome) {
  private static final String NODE_PEM = "node.pem";
  private static final String NODE_KEY_PEM = "node-key.pem";
  private static final String NODE_ALIAS = "node";
  private static final String AUTHORITY_ALIAS = "ca";
  private static final Set<String> FILES =
      Set.of(TlsFiles.KEY_STORE, TlsFiles.TRUST_STORE, TlsFiles.PASSWORD, NODE_PEM, NODE_KEY_PEM, CertificateAuthority.PEM);

  /** What happened to the files. */
  public enum Outcome {
    /** They were created. */
    MADE,
    /** They existed and were not changed. */
    KEPT,
    /** They existed and were replaced, with a new key. */
    REPLACED
  }

  /** The files that {@link TlsMaterial} loads. */
  public TlsFiles files() {
    return TlsFiles.in(folder);
  }

  /** Names and addresses in the certificate, as {@code dns:NAME} and {@code ip:ADDRESS}. */
  public List<String> names() {
    return Certificates.names(folder, certificate);
  }

  /** End of the validity period. */
  public Instant expires() {
    return certificate.getNotAfter().toInstant();
  }

  /** Writes all files into an empty folder. */
  static void write(Path folder, PrivateKeyEntry node, X509Certificate authority) {
    TlsFiles files = TlsFiles.in(folder);
    String password = Pkcs12.createPassword(files.passwordFile());
    PrivateFile.create(files.keyStore(), Pkcs12.withKey(NODE_ALIAS, node, password));
    PrivateFile.create(files.trustStore(), Pkcs12.withAuthority(AUTHORITY_ALIAS, authority, password));
    PrivateFile.create(
        folder.resolve(NODE_PEM), Certificates.pem(Arrays.stream(node.getCertificateChain()).map(X509Certificate.class::cast).toList()));
    PrivateFile.create(folder.resolve(NODE_KEY_PEM), Certificates.pem(node.getPrivateKey()));
    PrivateFile.create(folder.resolve(CertificateAuthority.PEM), Certificates.pem(List.of(authority)));
  }

  /**
   * Checks that the folder contains only files of {@link #write}, so that it can be deleted.
   *
   * @throws ConfigException if it is not a folder or contains other files
   */
  static void requireNothingElse(Path folder) {
    if (!Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) {
      throw new ConfigException(folder + ": is not a folder: will not be replaced; remove it, or choose another name");
    }
    try (Stream<Path> content = Files.list(folder)) {
      Optional<Path> other = content.map(Path::getFileName).filter(name -> !FILES.contains(name.toString())).findAny();
      if (other.isPresent()) {
        throw new ConfigException(
            folder + ": contains " + other.get() + ", which does not belong to a node's certificate: will not be replaced; "
                + "remove it, or choose another name");
      }
    } catch (IOException e) {
      throw new ConfigException(folder + ": cannot be read: " + IoFailures.reason(e), e);
    }
  }

  /**
   * Reads the public certificate in a folder, which needs no password.
   *
   * @throws ConfigException if the file is missing, damaged or writable by other users
   */
  static X509Certificate readCertificate(Path folder) {
    return Certificates.read(folder.resolve(NODE_PEM)).getFirst();
  }

  /**
   * Reads the files in a folder.
   *
   * @throws ConfigException if a file is missing, damaged or accessible to other users
   */
  static NodeCertificate read(Path folder, Outcome outcome) {
    return new NodeCertificate(folder, (X509Certificate) Pkcs12.keyIn(folder).getCertificate(), outcome);
  }
}
