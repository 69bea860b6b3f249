package io.entrain.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextFileTest {
  private final List<String> notes = new ArrayList<>();

  @TempDir
  Path directory;

  private String read(String text, String charset) throws IOException {
    Path file = Files.write(directory.resolve("t.csv"), text.getBytes(Charset.forName(charset)));
    try (BufferedReader reader = TextFile.open(file, notes::add)) {
      return String.join("|", reader.lines().toList());
    }
  }

  @ParameterizedTest
  @CsvSource({"UTF-8, ''", "UTF-8, \uFEFF", "UTF-16LE, \uFEFF", "UTF-16BE, \uFEFF"})
  void shouldReadUnicodeWithoutByteOrderMark(String charset, String mark) throws IOException {
    assertThat(read(mark + "area\nCaf\u00E9\n", charset)).isEqualTo("area|Caf\u00E9");
    assertThat(notes).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"Caf\u00E9", "H\u00F6rrinde", "dire\u00E7\u00E3o", "25\u00A0\u00B0C", "2 \u00B5A \u2013 weak", "5 \u20AC"})
  void shouldSayThatItReadsWindows1252(String word) throws IOException {
    assertThat(read("area\n" + word + "\n", "windows-1252")).isEqualTo("area|" + word);
    assertThat(notes).singleElement().asString().contains("windows-1252");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "windows-1252"})
  void shouldReadALetterThatComesAfterManyRows(String charset) throws IOException {
    assertThat(read("area\n" + "M1\n".repeat(200_000) + "Caf\u00E9\n", charset)).endsWith("M1|Caf\u00E9");
  }

  @ParameterizedTest
  @CsvSource({"windows-1251, \u0434\u0430", "Shift_JIS, \u5DE6\u53F3"})
  void shouldReadOtherScripts(String charset, String word) throws IOException {
    assertThat(read("side\n" + (word + "\n").repeat(100), charset)).endsWith("|" + word);
  }

  @ParameterizedTest
  @CsvSource({"windows-1252, Gr\u00F6\u00DFe", "windows-1252, S\u00FC\u00DF", "GBK, \u5DE6\u53F3"})
  void shouldNameTheEncodingThatItHasGuessed(String charset, String word) throws IOException {
    read("area\n" + word + "\n", charset);
    assertThat(notes).singleElement().asString().contains("is read as", "if letters in its labels are wrong, save it as 'CSV UTF-8'");
  }

  @Test
  void shouldNotReplaceTheBytesOfDamagedUnicode() {
    String damaged = new String("Caf\u00E9s\n".repeat(9999).getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1) + "\u00FF";
    assertThatThrownBy(() -> read(damaged, "ISO-8859-1")).hasCauseInstanceOf(CharacterCodingException.class);
  }

  @ParameterizedTest
  @CsvSource({"Shift_JIS, \u5DE6\u53F3", "x-MacRoman, Caf\u00E9"})
  void shouldRefuseAnEncodingThatIsNotDetected(String charset, String text) {
    assertThatThrownBy(() -> read("area\n" + text, charset)).isInstanceOf(DataFileException.class)
        .hasMessageContaining("t.csv").hasMessageContaining("save it as UTF-8");
  }

  @ParameterizedTest
  @CsvSource({"100, one|two|three", "10, two|three", "8, three", "3, ''"})
  void shouldReadTheLastWholeLines(int bytes, String lines) throws IOException {
    Path file = Files.writeString(directory.resolve("t.log"), "one\ntwo\nthree\n");
    assertThat(String.join("|", TextFile.lastLines(file, bytes))).isEqualTo(lines);
  }

  @Test
  void shouldReadAnyValidUtf8AsUtf8() throws IOException {
    Random random = new Random(1);
    for (int table = 0; table < 200; table++) {
      String word = table == 0 ? "\u8AA4" : Character.toString(random.nextInt(0xA0, table % 2 == 0 ? 0x800 : 0xD800));
      assertThat(read("outcome\n" + word + "\n" + "ok\n".repeat(random.nextInt(40)), "UTF-8")).startsWith("outcome|" + word);
    }
    assertThat(notes).isEmpty();
  }
}
