package io.entrain.files;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A hidden file {@code .name.xxxxxxxx.tmp} in the same directory as the file that it will replace. The process that writes it holds a lock
 * on it, so that other processes can distinguish it from a leftover of a killed process.
 */
final class TemporaryFile implements AutoCloseable {
  private static final Pattern NAME = Pattern.compile("\\.(.+)\\.[0-9a-f]{8}\\.tmp");

  /** Position of the lock in a file. It is beyond the content, because on some systems other processes cannot read locked bytes. */
  static final long LOCKED_BYTE = Long.MAX_VALUE - 1;

  private static final Set<StandardOpenOption> OPTIONS =
      Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.READ, StandardOpenOption.WRITE);

  /** Local file systems, on which locks are reliable. */
  private static final Set<String> LOCAL_FILE_SYSTEMS =
      Set.of("ext2", "ext3", "ext4", "xfs", "btrfs", "zfs", "tmpfs", "overlay", "apfs", "NTFS");

  /**
   * On network file systems, locks may not be visible to other machines. There, a temporary file counts as a leftover if it was not
   * modified for this long.
   */
  private static final Duration ABANDONED_AFTER = Duration.ofHours(1);

  /** Names of this process's temporary files. They must not be opened again: closing the second channel would release the lock. */
  private static final Set<String> OPEN_FILES = ConcurrentHashMap.newKeySet();

  private final Path path;
  private final FileChannel channel;

  private TemporaryFile(Path path, FileChannel channel) {
    this.path = path;
    this.channel = channel;
  }

  /** Creates a temporary file with these attributes, and deletes leftovers for the same target. */
  static TemporaryFile create(Path target, FileAttribute<?>... attributes) throws IOException {
    removeLeftovers(target);
    TemporaryFile file = null;
    while (file == null) {
      file = tryCreate(target, attributes);
    }
    return file;
  }

  /** Null if another process deleted the file as a leftover before it was locked. */
  private static @Nullable TemporaryFile tryCreate(Path target, FileAttribute<?>... attributes) throws IOException {
    String unique = HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt());
    Path path = Directories.of(target).resolve("." + target.getFileName() + "." + unique + ".tmp");
    OPEN_FILES.add(name(path));
    FileChannel channel = null;
    boolean created = false;
    try {
      channel = FileChannel.open(path, OPTIONS, attributes);
      created = isLocked(channel) && Files.exists(path);
      return created ? new TemporaryFile(path, channel) : null;
    } finally {
      if (!created) {
        OPEN_FILES.remove(name(path));
        if (channel != null) {
          channel.close();
          Files.deleteIfExists(path);
        }
      }
    }
  }

  /** Deletes temporary files that killed processes left for a target. Files that cannot be deleted are ignored. */
  static void removeLeftovers(Path target) {
    try {
      for (Path file : list(Directories.of(target), name(target)::equals)) {
        removeIfOrphaned(file);
      }
    } catch (IOException _) {
      // leftovers do not prevent writing
    }
  }

  /** The temporary files in a directory whose target has a name that satisfies a predicate. */
  static List<Path> list(Path directory, Predicate<String> targets) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(file -> {
        Matcher matcher = NAME.matcher(name(file));
        return matcher.matches() && targets.test(matcher.group(1));
      }).toList();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  Path path() {
    return path;
  }

  /** The channel, open for writing and reading. */
  FileChannel channel() {
    return channel;
  }

  /** Renames the file to {@code target}. */
  void moveTo(Path target) throws IOException {
    RetryingFiles.move(path, target);
  }

  /** Closes the file. Deletes it if it was not moved. */
  @Override
  public void close() throws IOException {
    try (channel) {
      Files.deleteIfExists(path);
    } finally {
      OPEN_FILES.remove(name(path));
    }
  }

  private static void removeIfOrphaned(Path file) throws IOException {
    if (OPEN_FILES.contains(name(file))) {
      return;
    }
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      if (isLocked(channel) && (LOCAL_FILE_SYSTEMS.contains(Files.getFileStore(file).type()) || isAbandoned(file))) {
        Files.deleteIfExists(file);
      }
    }
  }

  /** Tries to lock the file. Returns true if this succeeds or the file system does not support locks. */
  private static boolean isLocked(FileChannel channel) {
    try {
      FileLock lock = channel.tryLock(LOCKED_BYTE, 1, false);
      return lock != null;
    } catch (OverlappingFileLockException _) {
      return false;
    } catch (IOException _) {
      return true;
    }
  }

  private static boolean isAbandoned(Path file) throws IOException {
    return Files.getLastModifiedTime(file).toInstant().isBefore(Instant.now().minus(ABANDONED_AFTER));
  }

  private static String name(Path file) {
    return file.getFileName().toString();
  }
}
