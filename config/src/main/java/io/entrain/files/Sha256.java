package io.entrain.files;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;

/** SHA-256 of texts and files. */
public final class Sha256 {
  private static final int FINGERPRINT_BYTES = 8;

  private Sha256() {}

  /** The 32 bytes of the digest of a text in UTF-8. */
  public static byte[] of(String text) {
    return sha256().digest(text.getBytes(StandardCharsets.UTF_8));
  }

  /** The first 64 bits of the digest of a text in UTF-8, as 16 hexadecimal digits. */
  public static String fingerprint(String text) {
    return fingerprint(of(text));
  }

  /** The first 64 bits of the digest of a file, as 16 hexadecimal digits. */
  public static String fingerprint(Path file) throws IOException {
    MessageDigest digest = sha256();
    try (InputStream in = new DigestInputStream(Files.newInputStream(file), digest)) {
      in.transferTo(OutputStream.nullOutputStream());
    }
    return fingerprint(digest.digest());
  }

  /** The same for tables of numbers. */
  public static String fingerprint(List<float[]> tables) {
    MessageDigest digest = sha256();
    ByteBuffer bytes = ByteBuffer.allocate(Float.BYTES);
    for (float[] table : tables) {
      for (float value : table) {
        digest.update(bytes.putInt(0, Float.floatToIntBits(value)).array());
      }
    }
    return fingerprint(digest.digest());
  }

  private static String fingerprint(byte[] digest) {
    return HexFormat.of().formatHex(digest, 0, FINGERPRINT_BYTES);
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }
}
