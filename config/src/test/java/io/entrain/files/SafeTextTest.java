package io.entrain.files;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SafeTextTest {
  private static final String HOSTILE = "a\nb\u001b[31m\u2028\u202e\0";

  @Test
  void shouldQuoteTextWithoutControlCharacters() {
    assertThat(SafeText.quoted("a\nb\u202e")).isEqualTo("'a?b?'");
  }

  @Test
  void shouldShortenQuotedText() {
    assertThat(SafeText.quoted("x".repeat(1000))).isEqualTo("'" + "x".repeat(80) + "...'");
  }

  @Test
  void shouldShowOnlyAsciiCharacters() {
    assertThat(SafeText.ascii("Mäuse\n")).isEqualTo("M\\u00e4use\\u000a");
  }

  @Test
  void shouldKeepLettersOfAllLanguagesInPrintableText() {
    assertThat(SafeText.printable("/data/Mäuse 1/実験")).isEqualTo("/data/Mäuse 1/実験");
  }

  @Test
  void shouldEscapeControlCharactersInPrintableText() {
    assertThat(SafeText.printable(HOSTILE)).isEqualTo("a\\u000ab\\u001b[31m\\u2028\\u202e\\u0000");
  }

  @Test
  void shouldShortenLongText() {
    assertThat(SafeText.printable("x".repeat(1000))).isEqualTo(SafeText.ascii("x".repeat(1000))).hasSize(203).endsWith("...");
  }

  @Test
  void shouldShowAnEmptyTextAsQuotes() {
    assertThat(SafeText.printable("")).isEqualTo("\"\"");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
      data/a-1.h5 | data/a-1.h5   | data/a-1.h5
      my data     | "my data"     | "my data"
      V1&LM       | "V1&LM"       | "V1&LM"
      @lab/net    | "@lab/net"    | "@lab/net"
      area != 'A' | "area != 'A'" | "area != 'A'"
      $it's       | '$it'\\''s'   | '$it''s'
      a!b         | 'a!b'         | "a!b"
      C:\\data    | 'C:\\data'    | C:\\data
      a b\\       | 'a b\\'       | "a b\\\\"
      """)
  void shouldQuoteWordsForAShellWhereNecessary(String text, String onUnix, String onWindows) {
    assertThat(SafeText.shellWord(text, false)).isEqualTo(onUnix);
    assertThat(SafeText.shellWord(text, true)).isEqualTo(onWindows);
  }

  @Test
  void shouldKeepTheEndOfLongSentences() {
    String advice = "the times in your table may be too late ".repeat(10).strip();
    assertThat(SafeText.printableWords(advice + " x\ny")).isEqualTo(advice + " " + SafeText.printable("x\ny"));
  }
}
