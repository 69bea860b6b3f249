package io.entrain.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps other threads and processes from a result while one command writes or reads its files. Unlike a {@link RunLock}, it is waited for,
 * and its hidden file exists only while it is held, or after its holder was killed. Where no such file can be made or locked, as in a
 * read-only directory, it excludes only the threads of this process. Processes that share a lock do not exclude each other.
 */
final class ResultLock implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ResultLock.class);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
  private static final int MAX_OWNER_BYTES = 200;
  private static final int MAX_MISSING_FOLDERS = 10;
  private static final String UNKNOWN_OWNER = "another process";
  /** The first byte of a file that its holder has deleted. A process that has opened it before must not take it for the lock. */
  private static final String DELETED = "\0";
  /** The owners of this process's locks. Their files must not be opened again: closing the second channel would release the lock. */
  private static final Map<Path, String> HELD = new ConcurrentHashMap<>();

  private final Path file;
  private final boolean shared;
  /** The folders that are made only for the file, the innermost first. */
  private final List<Path> newFolders;
  private @Nullable FileChannel channel;
  private @Nullable FileLock locked;
  private int missingFolders;

  private ResultLock(Path file, boolean shared) {
    this.file = file;
    this.shared = shared;
    newFolders = Stream.iterate(file.getParent(), folder -> folder != null && Files.notExists(folder), Path::getParent).toList();
  }

  /**
   * Takes the lock as soon as it is free.
   *
   * @param file a real path
   * @param waiting receives the holder after each attempt that fails, and may end the wait with an exception
   */
  static ResultLock acquire(Path file, boolean shared, Consumer<String> waiting) {
    ResultLock lock = new ResultLock(file, shared);
    for (String holder = lock.attempt(); holder != null; holder = lock.attempt()) {
      waiting.accept(holder);
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
    return lock;
  }

  /** Returns the holder if that is another one, and null if this one is. */
  private @Nullable String attempt() {
    String owner = LockOwner.here(RunLock.thisNode(), Instant.now().truncatedTo(ChronoUnit.SECONDS)).toString();
    String holder = HELD.putIfAbsent(file, owner);
    if (holder == null) {
      holder = lockFile(owner);
      if (holder != null) {
        closeChannel();
        HELD.remove(file);
      }
    }
    return holder;
  }

  private @Nullable String lockFile(String owner) {
    try {
      Files.createDirectories(Directories.of(file));
      FileChannel opened =
          FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
      channel = opened;
      locked = opened.tryLock(TemporaryFile.LOCKED_BYTE, 1, shared);
      String earlier = text(opened);
      if (earlier.startsWith(DELETED) || locked == null) {
        return earlier.startsWith(DELETED) || earlier.isEmpty() ? UNKNOWN_OWNER : SafeText.printableWords(earlier);
      }
      write(opened.truncate(0), owner);
      return null;
    } catch (NoSuchFileException _) {
      // The last holder may just have removed its folder. Some folders, such as /proc, never take a file.
      return ++missingFolders < MAX_MISSING_FOLDERS ? UNKNOWN_OWNER : null;
    } catch (AccessDeniedException _) {
      return Files.isWritable(Directories.of(file)) && !Files.notExists(file) ? "the user who owns " + file : null;
    } catch (IOException e) {
      LOG.debug("{} cannot be locked", file, e);
      return null;
    }
  }

  private static String text(FileChannel source) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(MAX_OWNER_BYTES);
    source.read(bytes, 0);
    return StandardCharsets.UTF_8.decode(bytes.flip()).toString();
  }

  private static void write(FileChannel target, String text) throws IOException {
    AtomicFile.writeFully(target.position(0), StandardCharsets.UTF_8.encode(text));
  }

  @Override
  public void close() {
    try {
      if (channel != null && isLastHolder(channel)) {
        Files.delete(file);
        write(channel, DELETED);
      }
      closeChannel();
      for (Path folder : newFolders) {
        Files.delete(folder); // fails if it has got results
      }
    } catch (IOException e) {
      LOG.debug("{} or its folder stays", file, e);
    } finally {
      closeChannel();
      HELD.remove(file);
    }
  }

  /** Only the holder of the exclusive lock may delete the file. Another one may do so while the shared lock is exchanged for it. */
  private boolean isLastHolder(FileChannel opened) throws IOException {
    if (!shared || locked == null) {
      return true;
    }
    locked.release();
    return opened.tryLock(TemporaryFile.LOCKED_BYTE, 1, false) != null && !text(opened).startsWith(DELETED);
  }

  private void closeChannel() {
    try {
      if (channel != null) {
        channel.close();
      }
    } catch (IOException e) {
      LOG.debug("{} cannot be closed", file, e);
    }
    channel = null;
  }
}
