package io.entrain.recordings.conversion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConversionAdviceTest {
  private static final Path RECORDINGS = Path.of("src/test/resources/recordings");

  @TempDir
  Path directory;

  @Test
  void shouldNameAnEventAndAConditionOfTheRecording() {
    assertThatThrownBy(() -> ConversionAdvice.session(RECORDINGS.resolve("session.nwb")))
        .hasMessageEndingWith(
            "session.nwb: must be converted first: entrain convert src/test/resources/recordings/session.nwb session.h5"
                + " --align go_cue --by side");
  }

  @Test
  void shouldLeaveOutWhatTheRecordingDoesNotSay() {
    assertThat(ConversionAdvice.of(RECORDINGS.resolve("counts.npy")).orElseThrow().lines()).satisfiesExactly(
        command -> assertThat(command).endsWith("counts.npy counts.h5"),
        advice -> assertThat(advice).contains("--align EVENT --by COLUMN", "entrain inspect ").endsWith("counts.npy"));
  }

  @Test
  void shouldNotTakeOtherFilesForRecordings() throws IOException {
    Path notes = Files.writeString(directory.resolve("notes.csv"), "what,when\nfed,monday\n");
    assertThatThrownBy(() -> ConversionAdvice.session(notes)).hasMessageEndingWith("must be a file that 'entrain convert' wrote");
    assertThatThrownBy(() -> ConversionAdvice.session(directory.resolve("missing.h5"))).hasMessageContaining("no such file");
  }
}
