package io.entrain.cluster.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import io.entrain.config.ConfigException;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FileTreeOnWindowsTest {
  @AutoClose
  private final FileSystem windows = Jimfs.newFileSystem(Configuration.windows());
  private final Path directory = windows.getPath("C:\\work");

  @ParameterizedTest
  @ValueSource(strings = {"entrain.conf.", "a./b", "UPLOAD~1", "a/ENTRAI~1.CON", "a/nul", "COM1.csv", "D:/a", "run.lock::$DATA"})
  void shouldRefuseANameThatMeansAnotherFile(String name) {
    assertThatThrownBy(() -> FileTree.resolve(directory, name)).isInstanceOf(ConfigException.class).hasMessageContaining(name);
  }

  @Test
  void shouldListNamesWithSlashes() throws IOException {
    Files.createDirectory(directory.resolve("control"));
    Files.createFile(FileTree.resolve(directory, "control/null.csv"));
    assertThat(FileTree.of(directory).files()).extracting(FileTree.Entry::name).containsExactly("control/null.csv");
  }
}
