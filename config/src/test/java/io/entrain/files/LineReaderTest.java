package io.entrain.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LineReaderTest {
  @TempDir
  Path folder;

  @Test
  void shouldCountTheBytesOfLinesThatAreLongerThanItsBuffer() throws IOException {
    String line = "\u20ac".repeat(10_000);
    try (LineReader lines = new LineReader(Files.writeString(folder.resolve("log"), line + "\n\nlast\n"))) {
      assertThat(lines.next()).isEqualTo(line);
      assertThat(lines.position()).isEqualTo(30_001);
      assertThat(lines.next()).isEmpty();
      lines.seek(30_004);
      assertThat(lines.next()).isEqualTo("st");
      assertThat(lines.next()).isNull();
    }
  }

  @Test
  void shouldReturnALineOnlyWhenItIsComplete() throws IOException {
    Path file = Files.writeString(folder.resolve("log"), "ha");
    try (LineReader lines = new LineReader(file)) {
      assertThat(lines.next()).isNull();
      Files.writeString(file, "lf\n", StandardOpenOption.APPEND);
      assertThat(lines.next()).isEqualTo("half");
    }
  }
}
