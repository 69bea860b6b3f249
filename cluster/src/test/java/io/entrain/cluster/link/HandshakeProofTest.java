package io.entrain.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cluster.link.HandshakeProof.Role;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

final class HandshakeProofTest {
  private static final byte[] CHALLENGE = new byte[Hello.NONCE_BYTES];
  private static final byte[] HELLO = Hello.to(1, TestNodes.epoch(0, 5, 2), new byte[Hello.NONCE_BYTES]).toBytes();
  private static final byte[] PROOF = proof("token", HELLO, CHALLENGE).of(Role.CONNECTING);

  @Test
  void shouldAcceptTheSameTokenAndHandshake() {
    assertThat(proof("token", HELLO, CHALLENGE).holds(Role.CONNECTING, PROOF)).isTrue();
  }

  @Test
  void shouldRefuseAnotherToken() {
    assertThat(proof("Token", HELLO, CHALLENGE).holds(Role.CONNECTING, PROOF)).isFalse();
  }

  @Test
  void shouldRefuseTheProofOfTheOtherSide() {
    assertThat(proof("token", HELLO, CHALLENGE).holds(Role.ACCEPTING, PROOF)).isFalse();
  }

  @Test
  void shouldCoverEveryByteOfTheHandshake() {
    for (int at = 0; at < HELLO.length; at++) {
      assertThat(proof("token", changed(HELLO, at), CHALLENGE).holds(Role.CONNECTING, PROOF)).isFalse();
    }
    for (int at = 0; at < CHALLENGE.length; at++) {
      assertThat(proof("token", HELLO, changed(CHALLENGE, at)).holds(Role.CONNECTING, PROOF)).isFalse();
    }
  }

  /** Nodes of different releases must agree. The values are those of Python's {@code hmac}. */
  @Test
  void shouldBeTheHmacOfRoleHelloAndChallenge() {
    HandshakeProof proof = proof("token", new byte[] {1, 2}, new byte[] {3});
    assertThat(HexFormat.of().formatHex(proof.of(Role.CONNECTING)))
        .isEqualTo("266eb0da7a8f9ca3e9346c2f6fab84f6a4719c938c465aad2881ed7d5fd92820");
    assertThat(HexFormat.of().formatHex(proof.of(Role.ACCEPTING)))
        .isEqualTo("87505426865e2c19bb5e61298bf44685d81624f16705419c155e5632481501a6");
  }

  private static HandshakeProof proof(String token, byte[] hello, byte[] challenge) {
    return new HandshakeProof(token.getBytes(StandardCharsets.UTF_8), hello, challenge);
  }

  private static byte[] changed(byte[] bytes, int at) {
    byte[] changed = bytes.clone();
    changed[at] ^= 1;
    return changed;
  }
}
