package io.entrain.cluster.security;

import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Random secrets from the operating system, and values that are derived from secrets. Not used for simulations. */
public final class Secrets {
  private static final SecureRandom GENERATOR = new SecureRandom();
  /** Length of a secret and of an HMAC. */
  public static final int BYTES = 32;
  private static final String HMAC = "HmacSHA256";

  private Secrets() {}

  public static byte[] bytes(int count) {
    byte[] bytes = new byte[count];
    GENERATOR.nextBytes(bytes);
    return bytes;
  }

  /** Returns 256 random bits in base64url, 43 characters. */
  static String secretText() {
    return text(bytes(BYTES));
  }

  static String text(byte[] secret) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(secret);
  }

  /** HMAC-SHA256 of the parts in their order. */
  public static byte[] hmac(byte[] key, byte[]... parts) {
    try {
      Mac mac = Mac.getInstance(HMAC);
      mac.init(new SecretKeySpec(key, HMAC));
      List.of(parts).forEach(mac::update);
      return mac.doFinal();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java platform has " + HMAC, e);
    }
  }
}
