package io.entrain.cluster.security;

import java.security.PublicKey;
import java.util.List;

/** Algorithms of the keys in certificates. */
public enum KeyAlgorithm {
  /** Elliptic curve P-256: short keys, fast. The default. */
  ECDSA_P256("EC", List.of("-keyalg", "EC", "-groupname", "secp256r1", "-sigalg", "SHA256withECDSA")),
  /** RSA with 3072 bits: similar strength, for sites that require RSA. */
  RSA_3072("RSA", List.of("-keyalg", "RSA", "-keysize", "3072", "-sigalg", "SHA384withRSA"));

  private final String name;
  private final List<String> options;

  KeyAlgorithm(String name, List<String> options) {
    this.name = name;
    this.options = options;
  }

  /** Options for {@code keytool}. */
  List<String> options() {
    return options;
  }

  static KeyAlgorithm of(PublicKey key) {
    return key.getAlgorithm().equals(RSA_3072.name) ? RSA_3072 : ECDSA_P256;
  }
}
