package io.entrain.cluster.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.config.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class PrivateFileTest {
  private static final byte[] CONTENT = {1, 2, 3};

  @TempDir
  private Path folder;

  private Path file;

  @BeforeEach
  void name() {
    file = folder.resolve("file");
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "tests Unix permissions")
  void shouldCreateAPrivateFile() {
    assertThat(PrivateFile.create(file, CONTENT)).isTrue();
    assertThat(file).hasBinaryContent(CONTENT);
    assertThat(Permissions.of(file)).isEqualTo("rw-------");
  }

  @Test
  void shouldNotReplaceAFile() throws IOException {
    Files.writeString(file, "before");

    assertThat(PrivateFile.create(file, CONTENT)).isFalse();
    assertThat(file).hasContent("before");
    assertThat(Permissions.below(folder)).containsExactly(file);
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege")
  void shouldNotWriteThroughALink() throws IOException {
    Files.createSymbolicLink(file, folder.resolve("nowhere"));

    assertThat(PrivateFile.create(file, CONTENT)).isFalse();
    assertThat(folder.resolve("nowhere")).doesNotExist();
  }

  @Test
  void shouldNameAFileThatCannotBeWritten() {
    Path unwritable = folder.resolve("missing").resolve("file");

    assertThatThrownBy(() -> PrivateFile.create(unwritable, CONTENT))
        .isInstanceOf(ConfigException.class)
        .hasMessage(unwritable + ": cannot be written: no such file or directory");
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "tests Unix permissions")
  void shouldAllowOthersToReadTrustedFilesButNotSecrets() throws IOException {
    PrivateFile.create(file, CONTENT);
    Permissions.set(file, "rw-r--r--");

    assertThat(PrivateFile.read(file, PrivateFile.Rule.TRUSTED)).isEqualTo(CONTENT);
    assertThatThrownBy(() -> PrivateFile.read(file, PrivateFile.Rule.SECRET)).hasMessageContaining("other users must not read it");
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "tests Unix permissions")
  void shouldRefuseATrustedFileThatOthersMayWrite() throws IOException {
    PrivateFile.create(file, CONTENT);
    Permissions.set(file, "rw-rw-r--");

    assertThatThrownBy(() -> PrivateFile.read(file, PrivateFile.Rule.TRUSTED))
        .isInstanceOf(ConfigException.class)
        .hasMessageContainingAll("has permission 0664", "must be 0644", "other users must not write it", "chmod 0644 " + file);
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "tests Unix permissions")
  void shouldNotChangeExistingFolders() throws IOException {
    Permissions.set(folder, "rwxr-x---");
    PrivateFile.createFolders(folder.resolve("a").resolve("b"));

    assertThat(Permissions.of(folder)).isEqualTo("rwxr-x---");
    assertThat(Permissions.of(folder.resolve("a"))).isEqualTo("rwx------");
    assertThat(Permissions.of(folder.resolve("a").resolve("b"))).isEqualTo("rwx------");
  }
}
