package io.entrain.cluster.link;

import io.entrain.cluster.security.Secrets;
import java.security.MessageDigest;

/**
 * Proof that a side knows the token: an HMAC of its role, all fields of the hello, and random bytes of both sides.
 *
 * @param hello the body of the hello
 * @param challenge the body of the challenge
 */
record HandshakeProof(byte[] token, byte[] hello, byte[] challenge) {
  static final int BYTES = Secrets.BYTES;

  /** The side that gives the proof. Neither side can reuse the proof of the other. */
  enum Role {
    CONNECTING,
    ACCEPTING
  }

  byte[] of(Role role) {
    return Secrets.hmac(token, new byte[] {role == Role.CONNECTING ? (byte) 0 : 1}, hello, challenge);
  }

  /** Checks a proof in constant time. */
  boolean holds(Role role, byte[] proof) {
    return MessageDigest.isEqual(of(role), proof);
  }

  static byte[] nonce() {
    return Secrets.bytes(Hello.NONCE_BYTES);
  }
}
