package io.entrain.cluster.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.cluster.security.ConfinedRoots;
import io.entrain.cluster.transfer.FileTree.Entry;
import io.entrain.config.ConfigException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RootFilesTest {
  @TempDir
  Path root;
  private RootFiles files;

  @BeforeEach
  void create() {
    files = new RootFiles(ConfinedRoots.of("root", List.of(root)));
  }

  /** Writes a file, and returns what a listing would say of it. */
  private Entry write(String name, String text) throws IOException {
    Path file = root.resolve("data").resolve(name);
    Files.createDirectories(file.getParent());
    Files.setLastModifiedTime(Files.writeString(file, text), FileTime.fromMillis(1000));
    return new Entry(name, text.length(), 1000);
  }

  private String read(Entry file) {
    return new String(files.read("data", file, 0, Parts.BYTES), StandardCharsets.UTF_8);
  }

  @Test
  void shouldReadTheListedBeginningOfAFileThatGrows() throws IOException {
    Entry listed = write("events.jsonl", "one\n");
    Files.writeString(root.resolve("data/events.jsonl"), "two\n", StandardOpenOption.APPEND);
    assertThat(read(listed)).isEqualTo("one\n");
  }

  @Test
  void shouldRefuseAFileThatWasReplacedOrDeleted() throws IOException {
    Entry listed = write("weights.h5", "one");
    assertThat(read(listed)).isEqualTo("one");
    Path file = Files.writeString(root.resolve("data/weights.h5"), "two");
    assertThatThrownBy(() -> read(listed)).isInstanceOf(TransferException.class);
    Files.delete(file);
    assertThatThrownBy(() -> read(listed)).isInstanceOf(TransferException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"../other", ".hidden", ".folder/a", "run.lock"})
  void shouldNeitherListNorRead(String name) throws IOException {
    Entry plain = write("folder/a", "plain");
    Entry other = write(name, "other");
    assertThat(files.list("data").files()).containsExactly(plain);
    assertThatThrownBy(() -> read(other)).isInstanceOfAny(ConfigException.class, TransferException.class);
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void shouldFollowNoLinks() throws IOException {
    write("a", "plain");
    write("../outside/b", "other");
    Files.createSymbolicLink(root.resolve("data/folder"), root.resolve("outside"));
    Files.createSymbolicLink(root.resolve("data/b"), root.resolve("outside/b"));
    assertThat(files.list("data").skipped()).containsExactlyInAnyOrder("folder", "b");
    assertThatThrownBy(() -> read(new Entry("b", 5, 1000))).isInstanceOf(TransferException.class);
    assertThatThrownBy(() -> read(new Entry("folder/b", 5, 1000))).isInstanceOf(TransferException.class);
  }

  @Test
  void shouldDescribeOnlyDirectoriesBelowTheRoot() throws IOException {
    write("entrain.conf", "seed = 1");
    assertThat(files.describe("data", 0).network()).containsOnlyKeys("entrain.conf");
    assertThat(files.describe(root.getParent().toString(), 0).exists()).isFalse();
  }
}
