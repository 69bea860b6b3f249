package io.entrain.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import io.entrain.config.upgrade.EarlierFits;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The rules for files on a file system with the paths of Windows. Jimfs lets open files be replaced, so that refusal is injected. */
class WindowsFilesTest {
  @AutoClose
  private final FileSystem windows = Jimfs.newFileSystem(Configuration.windows());
  @AutoClose
  private final FileSystem unix = Jimfs.newFileSystem(Configuration.unix());
  private final Path folder = windows.getPath("C:\\work");
  private final Path file = folder.resolve("scores.csv");
  private int attempts;

  private String failAtFirst(int failures, IOException failure) throws IOException {
    if (attempts++ < failures) {
      throw failure;
    }
    return "done";
  }

  @Test
  void shouldCreateAndReplaceFilesWithoutLeftovers() {
    assertThat(ExclusiveFile.create(file, "first")).isTrue();
    assertThat(ExclusiveFile.create(folder.resolve("SCORES.CSV"), "second")).isFalse();
    try (AtomicFileSet files = AtomicFileSet.begin(folder, "set", Set.of("scores.csv"))) {
      AtomicFile.writeText(files.folder().resolve("scores.csv"), "third");
      files.publish();
    }
    assertThat(file).hasContent("third");
    assertThat(Directories.names(folder)).containsExactly("scores.csv");
  }

  @Test
  void shouldRetryWhileAFileIsOpen() throws IOException {
    assertThat(RetryingFiles.retry(file, () -> failAtFirst(3, new AccessDeniedException("")))).isEqualTo("done");
  }

  @Test
  void shouldSayThatAFileStaysOpen() {
    assertThatThrownBy(() -> RetryingFiles.retry(file, () -> failAtFirst(100, new FileSystemException("", null, "Sharing violation"))))
        .isInstanceOf(FileInUseException.class).hasMessageContainingAll("scores.csv", "open in another program", "Sharing violation");
  }

  @Test
  void shouldNotRetryOnAFullDisk() {
    IOException full = new FileSystemException("", null, "There is not enough space on the disk");
    assertThatThrownBy(() -> RetryingFiles.retry(file, () -> failAtFirst(1, full))).isSameAs(full);
    assertThat(IoFailures.writing(file, full)).isInstanceOf(StorageException.class);
  }

  @Test
  void shouldNotRetryOnUnix() {
    IOException denied = new AccessDeniedException("");
    assertThatThrownBy(() -> RetryingFiles.retry(unix.getPath("a"), () -> failAtFirst(1, denied))).isSameAs(denied);
  }

  @Test
  void shouldStorePathsAndLineEndsAsOnUnix() {
    assertThat(Json.pretty(Json.of(Map.of("file", windows.getPath("..\\data\\session.h5")))))
        .isEqualTo("{\n  \"file\" : \"../data/session.h5\"\n}");
  }

  @Test
  void shouldReadStoredBackslashesUnlessTheyArePartOfAName() throws IOException {
    assertThat(EarlierFits.file(unix.getPath("/work/fit/..\\session.h5")).normalize()).hasToString("/work/session.h5");
    assertThat(PortablePaths.text(EarlierFits.file(Files.createFile(unix.getPath("a\\b"))))).isEqualTo("a\\b");
  }
}
