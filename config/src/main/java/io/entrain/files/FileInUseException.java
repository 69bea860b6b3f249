package io.entrain.files;

import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;

/** Windows has refused to change a file. Usually another program has it open, but Java reports missing permission in the same way. */
public final class FileInUseException extends FileSystemException {
  private static final long serialVersionUID = 1L;

  FileInUseException(Path file, FileSystemException cause) {
    super(file.toString(), null, "it is open in another program, or write-protected" + detail(cause) + "; close it there");
    initCause(cause);
  }

  private static String detail(FileSystemException cause) {
    return cause instanceof AccessDeniedException ? "" : " (" + IoFailures.reason(cause).strip() + ")";
  }
}
