package io.entrain.training.checkpoint;

import io.entrain.files.DamagedFileException;
import io.entrain.files.DataFileException;
import io.entrain.files.IoFailures;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import java.util.zip.CRC32C;

/**
 * Name, size and checksum of a data file.
 *
 * @param name file name in the data directory
 * @param size size in bytes
 * @param crc32c CRC-32C checksum of the content, 8 hexadecimal digits
 */
public record StoredFile(String name, long size, String crc32c) {
  private static final int BUFFER_BYTES = 1 << 20;

  /** Computes size and checksum of a file that was written. */
  public static StoredFile of(Path file) {
    try {
      return new StoredFile(file.getFileName().toString(), Files.size(file), checksum(file));
    } catch (IOException e) {
      throw new DataFileException(file, "cannot be read back", IoFailures.reason(e), e);
    }
  }

  /**
   * Checks the size of the file.
   *
   * @throws DamagedFileException if the file is missing or differs
   */
  void requireSize(Path directory) {
    Path file = directory.resolve(name);
    translateFailures(file, () -> {
      long found = Files.size(file);
      if (found != size) {
        throw new DamagedFileException(
            file, "has " + found + " bytes", "must have " + size + "; it is incomplete or was changed");
      }
    });
  }

  /**
   * Checks size and checksum of the file.
   *
   * @throws DamagedFileException if the file is missing or differs
   */
  void verify(Path directory) {
    requireSize(directory);
    Path file = directory.resolve(name);
    translateFailures(file, () -> {
      String sum = checksum(file);
      if (!sum.equals(crc32c)) {
        throw new DamagedFileException(file, "has the checksum " + sum, "must have " + crc32c + "; it is damaged");
      }
    });
  }

  /**
   * Waits for a file of another process, then checks its size and checksum.
   *
   * @throws DamagedFileException if the file does not appear in time or differs
   */
  public void requireIntact(Path directory, VisibilityTimeout timeout) {
    timeout.waitUntil(() -> Files.exists(directory.resolve(name)));
    verify(directory);
  }

  private interface Reading {
    void run() throws IOException;
  }

  private static void translateFailures(Path file, Reading reading) {
    try {
      reading.run();
    } catch (NoSuchFileException e) {
      throw new DamagedFileException(file, "is missing", "the checkpoint needs it", e);
    } catch (IOException e) {
      throw new DamagedFileException(file, "cannot be read", IoFailures.reason(e), e);
    }
  }

  private static String checksum(Path file) throws IOException {
    CRC32C crc = new CRC32C();
    ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      while (channel.read(buffer.clear()) >= 0) {
        crc.update(buffer.flip());
      }
    }
    return HexFormat.of().toHexDigits((int) crc.getValue());
  }
}
