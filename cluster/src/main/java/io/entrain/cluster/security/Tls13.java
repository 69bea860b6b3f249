package io.entrain.cluster.security;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStore.PasswordProtection;
import java.security.KeyStore.PrivateKeyEntry;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.crypto.spec.PBEParameterSpec;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManagerFactory;

/** Settings of all TLS connections: only version 1.3 is allowed. */
public final class Tls13 {
  static final String PROTOCOL = "TLSv1.3";
  static final List<String> CIPHER_SUITES = List.of("TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256");

  /**
   * Java's default encryption of a key store, used here with one iteration instead of ten thousand: the password is random, so it cannot be
   * guessed.
   */
  private static final String PROTECTION = "PBEWithHmacSHA256AndAES_256";
  private static final int SALT_BYTES = 20;

  private Tls13() {}

  /** Creates a context that presents the given key, if any, and trusts only the given authorities, not those of the system. */
  static SSLContext context(Optional<PrivateKeyEntry> key, List<X509Certificate> authorities) {
    try {
      TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
      trust.init(trustStore(authorities));
      SSLContext context = SSLContext.getInstance(PROTOCOL);
      context.init(key.isPresent() ? keyManagers(key.get()) : null, trust.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException("cannot set up TLS", e);
    }
  }

  /** Creates an engine for the accepting end of a link between nodes. The other end must present a certificate. */
  public static SSLEngine acceptingEngine(SSLContext context) {
    SSLEngine engine = apiEngine(context);
    engine.setNeedClientAuth(true);
    return engine;
  }

  /**
   * Creates an engine for the connecting end.
   *
   * @param host name or address of the other end, for which its certificate must be valid
   */
  public static SSLEngine connectingEngine(SSLContext context, String host, int port) {
    SSLEngine engine = context.createSSLEngine(host, port);
    engine.setUseClientMode(true);
    engine.setSSLParameters(client());
    return engine;
  }

  /** Creates an engine for the API, whose clients present a token instead of a certificate. */
  static SSLEngine apiEngine(SSLContext context) {
    SSLEngine engine = context.createSSLEngine();
    engine.setUseClientMode(false);
    engine.setSSLParameters(parameters());
    return engine;
  }

  /** Parameters of clients, which verify the host name of the server. */
  static SSLParameters client() {
    SSLParameters parameters = parameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    return parameters;
  }

  private static SSLParameters parameters() {
    return new SSLParameters(CIPHER_SUITES.toArray(String[]::new), new String[] {PROTOCOL});
  }

  private static KeyManager[] keyManagers(PrivateKeyEntry key) throws GeneralSecurityException, IOException {
    char[] password = Secrets.secretText().toCharArray();
    KeyStore store = emptyStore();
    store.setEntry("node", key, new PasswordProtection(password, PROTECTION, new PBEParameterSpec(Secrets.bytes(SALT_BYTES), 1)));
    KeyManagerFactory keyManagers = KeyManagerFactory.getInstance("PKIX");
    keyManagers.init(store, password);
    return keyManagers.getKeyManagers();
  }

  private static KeyStore trustStore(List<X509Certificate> authorities) throws GeneralSecurityException, IOException {
    KeyStore store = emptyStore();
    for (int i = 0; i < authorities.size(); i++) {
      store.setCertificateEntry("authority-" + i, authorities.get(i));
    }
    return store;
  }

  private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    return store;
  }
}
