package io.entrain.job.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.comparison.RecordingFile;
import io.entrain.files.DataFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TaskRecordingTest {
  @TempDir
  Path folder;

  @Test
  void shouldAcceptAFileThatWasOnlyTouchedAndRefuseOneWithOtherContent() throws IOException {
    Path file = Files.writeString(folder.resolve("study.h5"), "first");
    TaskRecording recording = TaskRecording.of(new RecordingFile(file));

    Files.setLastModifiedTime(file, FileTime.fromMillis(1000));
    assertThat(recording.open().path()).isEqualTo(file);

    Files.setLastModifiedTime(Files.writeString(file, "other"), FileTime.fromMillis(2000));
    assertThatThrownBy(recording::open).isInstanceOf(DataFileException.class).hasMessageContaining("has changed while the job was running");
  }
}
