package io.entrain.files;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.config.ConfigException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prevents two processes on one machine from working in the same data directory. The operating system releases the lock when its owner ends
 * for any reason. On some network file systems the lock also works between machines. Where it does not, or where there are no locks,
 * the claim of an epoch keeps the files of both processes apart. The lock is exclusive, unless it is taken as {@link #shared}.
 */
public final class RunLock implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RunLock.class);
  /** System property with the name that other processes see for this machine. A job sets it to the name of its node. */
  public static final String NODE_PROPERTY = "entrain.lock.node";

  private static final String NAME = "run.lock";

  /**
   * Locks held by this process, by {@link #key}. They must be known here because on some systems a process loses its lock when it opens and
   * closes the file again. The map also keeps a lock from being garbage collected while its owner has no reference to it.
   */
  private static final Map<Object, RunLock> HELD = new HashMap<>();

  private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(2);

  /** First byte of the file. Heartbeats write it again. */
  private static final byte[] FIRST_BYTE = {'{'};

  private final Path directory;
  private final LockOwner owner;
  private final FileChannel channel;
  private final boolean released;
  private final Thread heartbeat;

  private RunLock(Path directory, LockOwner owner, FileChannel channel, boolean released) {
    this.directory = directory;
    this.owner = owner;
    this.channel = channel;
    this.released = released;
    heartbeat = Thread.ofPlatform().daemon().name("entrain-lock-heartbeat").start(this::writeHeartbeats);
  }

  /**
   * Takes the lock.
   *
   * @param dataDirectory data directory; must exist
   * @param owner named in the message that other processes get
   * @param warnings receives a message if the file system has no locks
   * @throws RunLockedException if another process holds the lock
   * @throws DataFileException if the file cannot be locked
   */
  public static RunLock acquire(Path dataDirectory, LockOwner owner, Consumer<String> warnings) {
    return acquire(dataDirectory, owner, false, warnings);
  }

  private static RunLock acquire(Path dataDirectory, LockOwner owner, boolean shared, Consumer<String> warnings) {
    Path directory = realPath(dataDirectory);
    synchronized (HELD) {
      requireNotHeld(directory);
      RunLock lock = lock(directory, owner, shared, warnings);
      HELD.put(key(directory), lock);
      return lock;
    }
  }

  /**
   * Takes the lock for a command that works on this machine.
   *
   * @throws ConfigException if another process holds the lock
   * @throws DataFileException if the file cannot be locked
   */
  public static RunLock forCommand(Path dataDirectory, Consumer<String> warnings) {
    return forThisProcess(dataDirectory, false, warnings);
  }

  /**
   * Takes a shared lock for one of the processes of a submitted job. Nobody gets the exclusive lock until all of them have released theirs.
   * They do not exclude each other, so one that hangs does not keep out its successor.
   *
   * @throws ConfigException if another process holds the exclusive lock, or this one holds any
   * @throws DataFileException if the file cannot be locked
   */
  public static RunLock shared(Path dataDirectory, Consumer<String> warnings) {
    return forThisProcess(dataDirectory, true, warnings);
  }

  /** The name that other processes see for this machine. */
  static String thisNode() {
    return System.getProperty(NODE_PROPERTY, "this machine");
  }

  private static RunLock forThisProcess(Path dataDirectory, boolean shared, Consumer<String> warnings) {
    try {
      return acquire(dataDirectory, LockOwner.here(thisNode(), Instant.now()), shared, warnings);
    } catch (RunLockedException e) {
      throw new ConfigException(e.getMessage(), e);
    }
  }

  /**
   * Does some work while no other process has the lock. This writes nothing, so it also works on a full disk.
   *
   * @throws RunLockedException if another process holds the lock
   */
  public static void withoutWriting(Path dataDirectory, Runnable work) {
    Path directory = realPath(dataDirectory);
    Path file = directory.resolve(NAME);
    synchronized (HELD) {
      requireNotHeld(directory);
      try (FileChannel channel = Files.exists(file) ? FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE) : null) {
        if (channel != null && lockedByOther(channel, directory, false, LOG::warn)) {
          throw refusal(channel, directory);
        }
        work.run();
      } catch (IOException e) {
        throw failure(directory, e);
      }
    }
  }

  private static void requireNotHeld(Path directory) {
    RunLock held = HELD.get(key(directory));
    if (held != null) {
      throw locked(directory, held.owner.toString());
    }
  }

  /**
   * Time of the last heartbeat of the lock's owner, which writes one every 2 s. A suspended process or a hanging machine keeps its lock but
   * writes no heartbeats. Empty if there is no lock file, or it cannot be read.
   */
  public static Optional<FileTime> heartbeat(Path dataDirectory) {
    try {
      return Optional.of(Files.getLastModifiedTime(dataDirectory.resolve(NAME)));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /** Whether the owner before this one has released the lock by {@link #close}. If not, its process has died. True if there was none. */
  public boolean wasReleased() {
    return released;
  }

  /** Writes through the channel that holds the lock. Opening and closing the file in another way would release the lock. */
  private void writeHeartbeats() {
    boolean warned = false;
    LockSupport.parkNanos(HEARTBEAT_INTERVAL.toNanos());
    while (!Thread.currentThread().isInterrupted()) {
      try {
        channel.write(ByteBuffer.wrap(FIRST_BYTE), 0);
      } catch (ClosedChannelException _) {
        return;
      } catch (IOException e) {
        if (!warned) {
          LOG.warn("{} cannot be written; other nodes may conclude that this process is dead", directory.resolve(NAME), e);
        }
        warned = true;
      }
      LockSupport.parkNanos(HEARTBEAT_INTERVAL.toNanos());
    }
  }

  /** Releases the lock. The empty file is kept: if it were deleted, two processes could hold a lock at the same time. */
  @Override
  public void close() {
    synchronized (HELD) {
      if (HELD.values().remove(this)) {
        clear();
        heartbeat.interrupt();
        try {
          channel.close();
        } catch (IOException e) {
          throw failure(directory, e);
        }
      }
    }
  }

  private void clear() {
    try {
      channel.truncate(0);
    } catch (IOException e) {
      LOG.debug("{} cannot be written", directory.resolve(NAME), e);
    }
  }

  private static RunLock lock(Path directory, LockOwner owner, boolean shared, Consumer<String> warnings) {
    Path file = directory.resolve(NAME);
    FileChannel channel = null;
    boolean acquired = false;
    try {
      channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
      if (lockedByOther(channel, directory, shared, warnings)) {
        throw refusal(channel, directory);
      }
      boolean released = channel.size() <= FIRST_BYTE.length; // a last heartbeat may have followed the release
      if (!shared) {
        write(channel, owner);
      }
      acquired = true;
      return new RunLock(directory, owner, channel, released);
    } catch (IOException e) {
      throw failure(directory, e);
    } finally {
      if (!acquired) {
        closeQuietly(channel);
      }
    }
  }

  private static boolean lockedByOther(FileChannel channel, Path directory, boolean shared, Consumer<String> warnings) {
    try {
      FileLock lock = channel.tryLock(TemporaryFile.LOCKED_BYTE, 1, shared);
      return lock == null;
    } catch (IOException e) {
      warnings.accept(
          "the file system of %s has no locks (%s): a second supervisor can start, but then only the results of the later one count"
              .formatted(directory, IoFailures.reason(e)));
      return false;
    }
  }

  private static void write(FileChannel channel, LockOwner owner) throws IOException {
    ObjectNode json = ChecksummedJson.object();
    owner.put(json);
    channel.truncate(0);
    AtomicFile.writeFully(channel, ByteBuffer.wrap(ChecksummedJson.render(json).getBytes(StandardCharsets.UTF_8)));
  }

  /** The file does not name the holders of a shared lock, because they come and go. The caller must close the channel. */
  private static RunLockedException refusal(FileChannel channel, Path directory) {
    return lockedByOther(channel, directory, true, LOG::warn)
        ? locked(directory, describeOwner(directory.resolve(NAME)))
        : new RunLockedException(directory + ": is in use by a job on a cluster, which 'entrain list' shows; stop that job, or wait");
  }

  private static String describeOwner(Path file) {
    try {
      return ChecksummedJson.read(file).map(LockOwner::get).map(LockOwner::toString).orElse("an unknown process");
    } catch (DataFileException _) {
      return "a process that has not written its name yet";
    }
  }

  private static RunLockedException locked(Path directory, String owner) {
    return new RunLockedException(directory + ": is in use by " + owner + ": only one process can work on it; stop that process, or wait");
  }

  /** Identifies the lock file itself: its name may pass to another file when the directory is moved away and created again. */
  private static Object key(Path directory) {
    try {
      Object key = Files.readAttributes(directory.resolve(NAME), BasicFileAttributes.class).fileKey();
      return key == null ? directory : key;
    } catch (IOException _) {
      return directory; // no lock file yet, or it cannot be read, which locking will report
    }
  }

  private static Path realPath(Path directory) {
    try {
      return directory.toRealPath();
    } catch (IOException e) {
      throw new DataFileException(directory, "cannot be used", IoFailures.reason(e), e);
    }
  }

  private static DataFileException failure(Path directory, IOException e) {
    return IoFailures.writing(directory.resolve(NAME), "cannot be locked", e);
  }

  private static void closeQuietly(@Nullable FileChannel channel) {
    if (channel != null) {
      try {
        channel.close();
      } catch (IOException _) {
        // another exception is already being thrown
      }
    }
  }
}
