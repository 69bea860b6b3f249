package io.entrain.files;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.function.Predicate;

/**
 * Replaces a file atomically: after a crash, either the old or the new content is there, and it is complete. The new content is written to
 * a temporary file {@code .name.xxxxxxxx.tmp} in the same directory, forced to disk and renamed; then the directory is forced to disk.
 * Temporary files of killed processes are deleted.
 */
public final class AtomicFile {
  private AtomicFile() {}

  /** Writes the new content of a file. */
  @FunctionalInterface
  public interface Content {
    /** Writes the whole content to {@code channel}, which is empty and also open for reading. */
    void writeTo(FileChannel channel) throws IOException;
  }

  /**
   * Replaces {@code target}, or creates it.
   *
   * @throws DataFileException if it cannot be written; {@code target} is then unchanged, and the temporary file is deleted
   */
  public static void write(Path target, Content content) {
    try {
      try (TemporaryFile temporary = TemporaryFile.create(target)) {
        content.writeTo(temporary.channel());
        temporary.channel().force(true);
        temporary.moveTo(target);
      }
      forceDirectory(Directories.of(target));
    } catch (IOException e) {
      throw IoFailures.writing(target, e);
    }
  }

  /** Replaces {@code target} with a text in UTF-8. */
  public static void writeText(Path target, String text) {
    write(target, channel -> writeFully(channel, ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8))));
  }

  /** Replaces {@code target} with a copy of another file. */
  public static void copy(Path source, Path target) {
    try (InputStream input = Files.newInputStream(source)) {
      write(target, channel -> input.transferTo(Channels.newOutputStream(channel)));
    } catch (IOException e) {
      throw IoFailures.reading(source, e);
    }
  }

  /**
   * Deletes the temporary files that killed processes left in a directory, for all targets whose file name satisfies a predicate. Only the
   * process that writes these targets may call this.
   */
  public static void removeLeftovers(Path directory, Predicate<String> targets) {
    try {
      for (Path file : TemporaryFile.list(directory, targets)) {
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      throw IoFailures.writing(directory, e);
    }
  }

  /** Forces a directory to disk. Needed after files in it were renamed or deleted. */
  public static void forceDirectory(Path directory) throws IOException {
    if (directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
        channel.force(true);
      }
    }
  }

  /** The lines of a file that grows at its end. The last one is left out if it is incomplete, because a crash interrupted the writer. */
  public static List<String> completeLines(String text) {
    return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
  }

  /** Writes the whole buffer. A single write may be partial, for instance if the disk is nearly full. */
  public static void writeFully(FileChannel channel, ByteBuffer buffer) throws IOException {
    while (buffer.hasRemaining()) {
      channel.write(buffer);
    }
  }
}
