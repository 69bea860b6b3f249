package io.entrain.files;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.Locale;

/** Turns failures of the operating system and of jHDF into messages for users. */
public final class IoFailures {
  private IoFailures() {}

  public static DataFileException reading(Path file, IOException failure) {
    return new DataFileException(file, "cannot be read", reason(failure), failure);
  }

  /** The exception for a failed write: a {@link StorageException} if the disk is full or defective. */
  public static DataFileException writing(Path file, IOException failure) {
    return writing(file, "cannot be written", failure);
  }

  /** As {@link #writing(Path, IOException)}, with another description of what failed than {@code cannot be written}. */
  public static DataFileException writing(Path file, String what, IOException failure) {
    return isStorageFailure(failure)
        ? new StorageException(file, what, failure)
        : new DataFileException(file, what, reason(failure), failure);
  }

  /** Problems with names and permissions are reported as {@link FileSystemException}; a full disk only when a file is created. */
  static boolean isStorageFailure(IOException failure) {
    String reason = reason(failure).toLowerCase(Locale.ROOT);
    return !(failure instanceof FileSystemException) || reason.contains("no space left") || reason.contains("not enough space")
        || reason.contains("quota");
  }

  /** The reason for a failure, without the file name. */
  public static String reason(IOException failure) {
    return switch (failure) {
      case NoSuchFileException _ -> "no such file or directory";
      case AccessDeniedException _ -> "permission denied";
      case FileAlreadyExistsException _ -> "something else of that name is there already";
      case NotDirectoryException _ -> "it is not a directory";
      case CharacterCodingException _ -> "its text has an unknown encoding; save it as UTF-8 (in Excel, as 'CSV UTF-8')";
      case FileSystemException system when system.getReason() != null -> system.getReason();
      default -> failure.getMessage() == null ? failure.getClass().getSimpleName() : failure.getMessage();
    };
  }

  /** The message of the root cause. jHDF wraps each exception in a more general one. */
  public static String rootCause(Throwable failure) {
    Throwable inner = failure;
    while (inner.getCause() != null && inner.getCause() != inner) {
      inner = inner.getCause();
    }
    if (inner instanceof IOException io) {
      return reason(io);
    }
    return inner.getMessage() == null ? inner.getClass().getSimpleName() : inner.getMessage();
  }
}
