package io.entrain.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.comparison.RecordingFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordingFileTest {
  @TempDir
  Path folder;

  @Test
  void shouldReadEachPartOnce() throws IOException {
    RecordingFile recording = new RecordingFile(CoupledRecording.write(folder));
    Supplier<List<Object>> parts =
        () -> List.of(recording.session(), recording.hasTrials(), recording.trials(0).getFirst().read(), recording.sha256());
    List<Object> first = parts.get();
    Files.delete(recording.path());
    assertThat(parts.get()).isEqualTo(first);
  }

  @Test
  void shouldOpenOnlyAReplacedFileAgain() throws IOException {
    Path file = Files.setLastModifiedTime(Files.writeString(folder.resolve("session.h5"), "first"), FileTime.fromMillis(0));
    RecordingFile recording = new RecordingFile(file);
    String checksum = recording.sha256();
    assertThat(recording.reopenIfModified()).isSameAs(recording);
    Files.writeString(file, "second");
    assertThat(recording.reopenIfModified().sha256()).isNotEqualTo(checksum);
  }
}
