package io.entrain.cluster.security;

import io.entrain.config.ConfigException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocketFactory;

/**
 * TLS settings of a client: it trusts the authority of the cluster and identifies itself by the token, without a certificate.
 *
 * @param context must be used together with {@link #parameters}
 * @param warnings for the user, one line each
 */
public record ClientTrust(SSLContext context, List<String> warnings) {
  /**
   * Reads {@code ca.pem}.
   *
   * @throws ConfigException naming the file, if it is missing, damaged, writable by other users, or contains an expired certificate
   */
  public static ClientTrust load(Path pem) {
    List<X509Certificate> authorities = Certificates.read(pem);
    List<String> warnings =
        authorities.stream().map(each -> Certificates.checkPeriod(pem, each, Clock.systemUTC().instant())).flatMap(Optional::stream)
            .toList();
    return new ClientTrust(Tls13.context(Optional.empty(), authorities), warnings);
  }

  /** TLS 1.3 with verification of the host name. */
  public SSLParameters parameters() {
    return Tls13.client();
  }

  /** Makes connections with TLS 1.3 that verify the host name. */
  public SSLSocketFactory sockets() {
    return new Tls13Sockets(context.getSocketFactory());
  }
}
