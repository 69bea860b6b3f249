package io.entrain.files;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** SHA-256 of texts and files. */
public final class Sha256 {
  private static final int FINGERPRINT_BYTES = 8;
  /**
   * The fingerprints of large files, which the stages of a job ask for again and again. The key has the time of the last change of status,
   * which programs cannot set. A file that has just changed is left out, because its next change could get the same time.
   */
  private static final Map<Map<String, Object>, String> CACHE = new ConcurrentHashMap<>();
  private static final long MIN_CACHED_BYTES = 1 << 22;
  private static final int MAX_CACHED_FILES = 256;
  private static final Duration TIME_RESOLUTION = Duration.ofSeconds(2);

  private Sha256() {}

  /** The 32 bytes of the digest of a text in UTF-8. */
  public static byte[] of(String text) {
    return of(text.getBytes(StandardCharsets.UTF_8));
  }

  public static byte[] of(byte[] bytes) {
    return sha256().digest(bytes);
  }

  /** The first 64 bits of the digest of a text in UTF-8, as 16 hexadecimal digits. */
  public static String fingerprint(String text) {
    return fingerprint(of(text));
  }

  /** The first 64 bits of the digest of a text in UTF-8 and some bytes after it, as 16 hexadecimal digits. */
  public static String fingerprint(String text, byte[] bytes) {
    MessageDigest digest = sha256();
    digest.update(text.getBytes(StandardCharsets.UTF_8));
    return fingerprint(digest.digest(bytes));
  }

  /** The first 64 bits of the digest of a file, as 16 hexadecimal digits. */
  public static String fingerprint(Path file) throws IOException {
    return fingerprint(file, Instant.now());
  }

  static String fingerprint(Path file, Instant now) throws IOException {
    boolean unix = file.getFileSystem().supportedFileAttributeViews().contains("unix");
    if (!unix || Files.size(file) < MIN_CACHED_BYTES) {
      return read(file);
    }
    Map<String, Object> state = Files.readAttributes(file, "unix:fileKey,size,lastModifiedTime,ctime");
    String known = CACHE.get(state);
    if (known != null) {
      return known;
    }
    boolean settled = state.get("ctime") instanceof FileTime changed && changed.toInstant().plus(TIME_RESOLUTION).isBefore(now);
    String fingerprint = read(file);
    if (settled) {
      if (CACHE.size() >= MAX_CACHED_FILES) {
        CACHE.clear();
      }
      CACHE.put(state, fingerprint);
    }
    return fingerprint;
  }

  private static String read(Path file) throws IOException {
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
