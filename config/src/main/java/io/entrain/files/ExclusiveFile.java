package io.entrain.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.util.Set;

/**
 * Creates a file that exists at most once, even if several processes or nodes try it at the same time. The content is written to a
 * temporary file, forced to disk, and then linked to the final name; this fails if the name is taken. So readers never see a half-written
 * file. If the file system has no hard links, the file is created exclusively and then written: a process that is killed in between leaves
 * a half-written file, and the name stays taken.
 */
public final class ExclusiveFile {
  private ExclusiveFile() {}

  /**
   * Creates a file with a text in UTF-8. Returns false if it exists already.
   *
   * @throws DataFileException if it cannot be written (it is then not created), or cannot be forced to disk
   */
  public static boolean create(Path target, String text) {
    return create(target, text.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Creates a file. Returns false if it exists already.
   *
   * @param attributes attributes that the file has from the first moment, such as permissions
   * @throws DataFileException if it cannot be written (it is then not created), or cannot be forced to disk
   * @throws UnsupportedOperationException if the file system does not support the attributes
   */
  public static boolean create(Path target, byte[] content, FileAttribute<?>... attributes) {
    try {
      boolean created;
      try (TemporaryFile temporary = TemporaryFile.create(target, attributes)) {
        removeInheritedAccess(temporary.path(), attributes);
        write(temporary.channel(), content);
        created = link(temporary.path(), target, content, attributes);
      }
      AtomicFile.forceDirectory(Directories.of(target));
      return created;
    } catch (IOException e) {
      throw IoFailures.writing(target, e);
    }
  }

  /** Windows may add entries of the folder to the access control list of a new file. Setting the list again removes them. */
  private static void removeInheritedAccess(Path file, FileAttribute<?>... attributes) throws IOException {
    for (FileAttribute<?> attribute : attributes) {
      if (attribute.name().startsWith("acl:")) {
        Files.setAttribute(file, attribute.name(), attribute.value());
      }
    }
  }

  private static boolean link(Path temporary, Path target, byte[] content, FileAttribute<?>... attributes) throws IOException {
    try {
      Files.createLink(target, temporary);
      return true;
    } catch (FileAlreadyExistsException _) {
      // NFS may repeat the request and then report that the link exists already
      return Files.exists(target) && Files.isSameFile(target, temporary);
    } catch (UnsupportedOperationException | FileSystemException _) {
      return createWithoutLink(target, content, attributes);
    }
  }

  /** Like {@link #create}, for file systems without hard links. */
  static boolean createWithoutLink(Path target, byte[] content, FileAttribute<?>... attributes) throws IOException {
    FileChannel channel;
    try {
      channel = FileChannel.open(target, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), attributes);
    } catch (FileAlreadyExistsException _) {
      return false;
    }
    try (channel) {
      write(channel, content);
      return true;
    } catch (IOException e) {
      Files.deleteIfExists(target);
      throw e;
    }
  }

  private static void write(FileChannel channel, byte[] content) throws IOException {
    AtomicFile.writeFully(channel, ByteBuffer.wrap(content));
    channel.force(true);
  }
}
