package io.entrain.config.parsing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.config.ConfigException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ParameterTextTest {
  private static final String TEXT = "seed = 1\r\nrefrac = 200 \u00B5s # p\u00E9riode\r\n";

  @TempDir
  Path directory;

  private Path file(String text, Charset charset) throws IOException {
    return Files.write(directory.resolve("entrain.conf"), text.getBytes(charset));
  }

  @ParameterizedTest
  @CsvSource({"UTF-8, ''", "UTF-8, \uFEFF", "UTF-16LE, \uFEFF", "UTF-16BE, \uFEFF"})
  void shouldReadWhatEditorsAndShellsWrite(String charset, String mark) throws IOException {
    assertThat(ParameterText.read(file(mark + TEXT, Charset.forName(charset)))).isEqualTo(TEXT);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16LE", "UTF-16BE"})
  void shouldRefuseUtf16WithoutAByteOrderMark(String charset) throws IOException {
    Path file = file(TEXT, Charset.forName(charset));
    assertThatThrownBy(() -> ParameterText.read(file)).hasMessageStartingWith("seed = 1: ").hasMessageContaining("save the file as UTF-8");
  }

  @Test
  void shouldRefuseAFileThatWouldExhaustTheHeap() throws IOException {
    Path file = directory.resolve("entrain.conf");
    try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
      sparse.setLength(Runtime.getRuntime().maxMemory() / 400);
    }
    assertThatThrownBy(() -> ParameterText.read(file)).isInstanceOf(ConfigException.class).hasMessageContaining("is too large");
  }

  @Test
  void shouldReportTheLineWithAnotherEncoding() throws IOException {
    Path file = file(TEXT, StandardCharsets.ISO_8859_1);
    assertThatThrownBy(() -> ParameterText.read(file))
        .isInstanceOf(ConfigException.class)
        .hasMessageStartingWith("refrac = 200 ")
        .hasMessageEndingWith(
            ": contains a character that is neither UTF-8 nor UTF-16 with a byte order mark; save the file as UTF-8 (entrain.conf:2)");
  }

  @Test
  void shouldIgnoreTheEncodingOfComments() throws IOException {
    assertThat(ParameterText.read(file("seed = 1 # p\u00E9riode", StandardCharsets.ISO_8859_1))).startsWith("seed = 1 #");
  }

  @Test
  void shouldEndCommentsWhereOldMacsEndLines() throws IOException {
    assertThat(ParameterText.read(file("# mine\rseed = 7\r", StandardCharsets.UTF_8))).isEqualTo("# mine\nseed = 7\n");
  }

  @Test
  void shouldReadAnEmptyFile() throws IOException {
    assertThat(ParameterText.read(file("", StandardCharsets.UTF_8))).isEmpty();
  }
}
