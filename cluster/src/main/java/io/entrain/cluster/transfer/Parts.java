package io.entrain.cluster.transfer;

import io.entrain.files.IoFailures;
import io.entrain.files.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HexFormat;

/** The parts in which files travel. */
public final class Parts {
  /** Length of all parts of a file but the last. Part of the control API. */
  public static final int BYTES = 4 << 20;

  /** Header of a response with the checksum of its part. */
  public static final String CHECKSUM_HEADER = "Entrain-Sha256";

  /** Header of a request with the checksum of what the client has in place of a part. If it is the same, the response has no content. */
  public static final String KNOWN_HEADER = "Entrain-Known-Sha256";

  private Parts() {}

  /** Number of parts of a file. An empty file has none. */
  public static long count(long size) {
    return Math.ceilDiv(size, BYTES);
  }

  /** Length of the part that begins at {@code offset}. */
  public static int length(long size, long offset) {
    return (int) Math.min(BYTES, size - offset);
  }

  /** SHA-256, as 64 hexadecimal digits. */
  public static String checksum(byte[] part) {
    return HexFormat.of().formatHex(Sha256.of(part));
  }

  /**
   * Reads a part of a file that is no link. The part is shorter if the file ends before.
   *
   * @throws io.entrain.files.DataFileException if the file cannot be read
   */
  public static byte[] read(Path file, long offset, int length) {
    try (InputStream in = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
      return in.skip(offset) == offset ? in.readNBytes(length) : new byte[0];
    } catch (IOException e) {
      throw IoFailures.reading(file, e);
    }
  }
}
