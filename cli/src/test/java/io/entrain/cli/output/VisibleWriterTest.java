package io.entrain.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VisibleWriterTest {
  /** The last three are a letter, a joiner that words need, and a progress bar. */
  @ParameterizedTest
  @CsvSource({"a\u202eb, a\\u202eb", "\u200f, \\u200f", "\u2067x, \\u2067x", "\u05d0, \u05d0", "\u200c, \u200c", "x\u001b[2K, x\u001b[2K"})
  void shouldShowOnlyDirectionMarksAsNumbers(String text, String shown) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    new VisibleWriter(out, StandardCharsets.UTF_8).println(text);
    assertThat(out.toString(StandardCharsets.UTF_8)).isEqualTo(shown + System.lineSeparator());
  }

  @ParameterizedTest
  @CsvSource({"IBM437, R\u00b2 91 \u00b1 2 \\u9f20", "IBM866, R^2 91 +/- 2 \\u9f20"})
  void shouldSuitTheCodePageOfAConsole(Charset codePage, String shown) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    new VisibleWriter(out, VisibleWriter.charsetOf(new PrintStream(out, true, codePage))).println("R\u00b2 91 \u00b1 2 \u9f20");
    assertThat(out.toString(codePage).strip()).isEqualTo(shown);
  }
}
