package io.entrain.files;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Renames and deletes files. Windows refuses both while a file is open, if only in a virus scanner. There, these methods retry for about a
 * second, and then throw a {@link FileInUseException}.
 */
public final class RetryingFiles {
  private static final int MAX_RETRIES = 9;
  private static final Duration FIRST_DELAY = Duration.ofMillis(2);

  private RetryingFiles() {}

  /** An operation that changes nothing if it fails. */
  @FunctionalInterface
  public interface Operation<T> {
    T run() throws IOException;
  }

  /** Renames a file or a folder atomically. An existing file is replaced. */
  public static void move(Path source, Path target) throws IOException {
    retry(target, () -> Files.move(source, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING));
  }

  public static void deleteIfExists(Path file) throws IOException {
    retry(file, () -> Files.deleteIfExists(file));
  }

  /** Runs any operation that another program can block by having the file open. */
  public static <T> T retry(Path file, Operation<T> operation) throws IOException {
    for (int retries = 0;; retries++) {
      try {
        return operation.run();
      } catch (FileSystemException e) {
        if (!mayBeSharingViolation(file, e)) {
          throw e;
        }
        if (retries == MAX_RETRIES) {
          throw new FileInUseException(file, e);
        }
        LockSupport.parkNanos(FIRST_DELAY.toNanos() << retries);
      }
    }
  }

  /** Java has no class for this error, and its message is in the language of the system. */
  private static boolean mayBeSharingViolation(Path file, FileSystemException failure) {
    return PortablePaths.isWindows(file) && !IoFailures.isStorageFailure(failure)
        && (failure instanceof AccessDeniedException || failure.getClass() == FileSystemException.class);
  }
}
