package io.entrain.cluster.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.cluster.security.ConfinedRoots;
import io.entrain.cluster.transfer.Upload.SentFile;
import io.entrain.config.ConfigException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UploadsTest {
  private static final byte[] TEXT = bytes("text");

  @TempDir
  Path root;

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static SentFile file(String name, byte[] content) {
    return new SentFile(name, content.length, List.of(Parts.checksum(content)));
  }

  /** Each call stands for another node. */
  private Uploads node() {
    return new Uploads(ConfinedRoots.of("root", List.of(root)));
  }

  private Uploads.State offer(Upload upload) {
    return node().offer(upload, upload.directory(), Instant.now());
  }

  private void send(String name, byte[] content) {
    Upload upload = upload("data", List.of(file(name, content)));
    node().receive(offer(upload).id(), 0, content);
    offer(upload);
  }

  private static Upload upload(String directory, List<SentFile> files) {
    return new Upload(directory, files, null, null);
  }

  @Test
  void shouldShowTheDirectoryOnlyWhenAllPartsHaveArrived() {
    byte[] content = new byte[Parts.BYTES + 5];
    new SplittableRandom(1).nextBytes(content);
    byte[] first = Arrays.copyOf(content, Parts.BYTES);
    byte[] last = Arrays.copyOfRange(content, Parts.BYTES, content.length);
    SentFile large = new SentFile("raw/session.h5", content.length, List.of(Parts.checksum(first), Parts.checksum(last)));
    Upload upload = upload("data", List.of(new SentFile("empty", 0, List.of()), large));
    String id = offer(upload).id();
    node().receive(id, 1, last);
    assertThat(offer(upload).missing()).containsExactly(0);
    assertThat(root.resolve("data")).doesNotExist();

    node().receive(id, 0, first);
    assertThat(offer(upload).missing()).isEmpty();
    assertThat(root.resolve("data/raw/session.h5")).hasBinaryContent(content);
    assertThat(root.resolve("data/empty")).isEmptyFile();
    assertThat(root.resolve(".entrain/uploads")).isEmptyDirectory();
    assertThat(offer(upload).missing()).as("repeated after a lost answer").isEmpty();
  }

  @Test
  void shouldRefuseAPartThatWasNotAnnounced() {
    Upload upload = upload("data", List.of(file("a", TEXT)));
    String id = offer(upload).id();
    assertThatThrownBy(() -> node().receive(id, 0, bytes("test"))).hasMessageContaining("a: has another checksum");
    assertThatThrownBy(() -> node().receive(id, 1, TEXT)).hasMessage("part = 1: must be less than 1");
    assertThatThrownBy(() -> node().receive("..", 0, TEXT)).hasMessageContaining("there is no upload");
    assertThat(offer(upload).missing()).containsExactly(0);
  }

  @Test
  void shouldNotOverwriteADirectoryThatHasAppearedMeanwhile() {
    Upload slow = upload("data", List.of(file("a", bytes("slow"))));
    node().receive(offer(slow).id(), 0, bytes("slow"));
    send("a", TEXT);
    assertThatThrownBy(() -> offer(slow)).isInstanceOf(TransferException.class).hasMessageContaining("has another 'data'");
    assertThat(root.resolve("data/a")).hasBinaryContent(TEXT);
  }

  @Test
  void shouldRemoveOnlyAbandonedUploads() {
    Path staged = root.resolve(".entrain/uploads").resolve(offer(upload("old", List.of(file("a", TEXT)))).id());
    Upload other = upload("new", List.of(file("a", TEXT)));
    offer(other);
    assertThat(staged).exists();
    node().offer(other, other.directory(), Instant.now().plus(Uploads.ABANDONED_AFTER.multipliedBy(2)));
    assertThat(staged).doesNotExist();
  }

  @Test
  void shouldRefuseTooManyBytesBeforeAnyIsSent() {
    long size = Upload.MAX_BYTES + 1;
    Upload upload = upload("data", List.of(new SentFile("a", size, Collections.nCopies((int) Parts.count(size), "0".repeat(64)))));
    assertThatThrownBy(() -> offer(upload)).hasMessageStartingWith("the files have " + size + " bytes: must be at most");
    assertThat(root).isEmptyDirectory();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "../a", "a/../../b", "/a", "a//b", "a/", ".upload", "a/.b", "a\\b", "a\nb", "run.lock", "a/B.java", "B.JAVA"})
  void shouldRefuseNamesOfFiles(String name) {
    assertThatThrownBy(() -> file(name, TEXT)).isInstanceOf(ConfigException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "..", ".entrain", "/data", "others/data"})
  void shouldRefuseNamesOfDirectories(String name) {
    assertThatThrownBy(() -> upload(name, List.of(file("a", TEXT)))).hasMessageStartingWith("directory = ");
  }

  @ParameterizedTest
  @CsvSource({"a, a", "a, A", "a, a/b"})
  void shouldRefuseNamesThatCollide(String one, String other) {
    assertThatThrownBy(() -> upload("data", List.of(file(one, TEXT), file(other, TEXT)))).hasMessageContaining("must differ");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      entrain.conf       | thresh = "ROOT/other.h5:/x"           | must name a file in the data directory
      entrain.conf       | thresh = "a/../../other.h5:/x"        | must name a file in the data directory
      inner/entrain.conf | thresh = "ROOT/other.h5:/x"           | must name a file in the data directory
      entrain.conf       | stimulus.plugin = "ROOT/Mine.java"    | plugins cannot be sent
      entrain.conf       | include "../other.conf"               | must be in the data directory
      entrain.conf       | Ncells = -1                           | Ncells = -1
      """)
  void shouldRefuseParametersAndKeepNothing(String name, String parameters, String message) throws IOException {
    Files.createFile(root.resolve("other.h5"));
    assertThatThrownBy(() -> send(name, bytes(parameters.replace("ROOT", root.toString().replace('\\', '/')))))
        .isInstanceOf(ConfigException.class).hasMessageContaining(message);
    assertThat(root.resolve("data")).doesNotExist();
    assertThat(root.resolve(".entrain/uploads")).isEmptyDirectory();
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void shouldKeepOtherAccountsOutOfWhatIsSentOrCreatedByAJob() throws IOException {
    Upload upload = upload("data", List.of(file("a", TEXT)));
    for (String directory : List.of("data", "@anna/data")) {
      node().receive(node().offer(upload, directory, Instant.now()).id(), 0, TEXT);
      node().offer(upload, directory, Instant.now());
    }
    DirectoryOwners owners = new DirectoryOwners(ConfinedRoots.of("root", List.of(root)));
    owners.createForJob("@ben/fits/first");
    owners.createForJob("fit");
    for (String folder : List.of("data", "@anna", "@anna/data", "@ben", "@ben/fits", "fit")) {
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(root.resolve(folder)))).as(folder).isEqualTo("rwx------");
    }
  }
}
