package io.entrain.result.provenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.request.InitSources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SentDirectoryTest {
  @TempDir
  Path folder;

  private Path recordingOf(Path directory, Path named) throws IOException {
    Files.createDirectories(directory);
    ProvenanceFile.replace(Provenance.of(InitSources.ofRates(named, null, null), new Provenance.Recording(named, "0"), 1), directory);
    Provenance read = ProvenanceFile.read(directory);
    assertThat(read.sources().targetFiles()).containsExactly(read.recording().file());
    return read.recording().file();
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege")
  void shouldLeadToNoFileOutsideOfTheRootAndNoHiddenOne() throws IOException {
    Path real = folder.toRealPath();
    Path sent = Files.createDirectories(real.resolve("root/@anna/net"));
    Path outside = Files.createFile(real.resolve("session.h5"));
    assertThat(recordingOf(sent, outside)).as("before it is sent").isEqualTo(outside);

    Files.createFile(sent.resolve(SentDirectory.MARK));
    assertThat(recordingOf(sent, outside)).isEqualTo(sent.resolve("session.h5"));
    assertThat(recordingOf(sent.resolve("fold1"), outside)).isEqualTo(sent.resolve("session.h5"));
    Path hidden = Files.createFile(Files.createDirectory(real.resolve("root/.entrain")).resolve("secret.h5"));
    assertThat(recordingOf(sent, hidden)).isEqualTo(sent.resolve("secret.h5"));
    Path link = Files.createSymbolicLink(real.resolve("root/link.h5"), outside);
    assertThat(recordingOf(sent, link)).isEqualTo(sent.resolve("link.h5"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"@ben/study", "copied"})
  void shouldLeadToTheFileOfAnotherPersonOrOfNobodyOnlyIfItIsShared(String other) throws IOException {
    Path root = folder.toRealPath();
    Path sent = Files.createDirectories(root.resolve("@anna/net"));
    Files.createFile(sent.resolve(SentDirectory.MARK));
    Path own = Files.createFile(Files.createDirectories(root.resolve("@anna/files")).resolve("own.h5"));
    assertThat(recordingOf(sent, own)).isEqualTo(own);
    Path foreign = Files.createFile(Files.createDirectories(root.resolve(other)).resolve("session.h5"));
    assertThat(recordingOf(sent, foreign)).isEqualTo(sent.resolve("session.h5"));
    Files.createFile(Files.createDirectory(Ownership.of(root, foreign).shares()).resolve("anna"));
    assertThat(recordingOf(sent, foreign)).isEqualTo(foreign);
  }
}
