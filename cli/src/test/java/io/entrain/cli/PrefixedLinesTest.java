package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class PrefixedLinesTest {
  @Test
  void shouldPassOnOnlyWholeLinesHoweverTheTextIsDivided() throws IOException {
    byte[] text = "first\n\n\u9f20 third\nunfinished".getBytes(StandardCharsets.UTF_8);
    SplittableRandom random = new SplittableRandom(1);
    for (int attempt = 0; attempt < 100; attempt++) {
      ByteArrayOutputStream target = new ByteArrayOutputStream();
      try (PrefixedLines lines = new PrefixedLines("out ", target)) {
        int from = 0;
        while (from < text.length) {
          int length = random.nextInt(text.length - from + 1);
          lines.write(text, from, length);
          from += length;
          assertThat(target.toString(StandardCharsets.UTF_8)).matches("(out .*\n)*");
        }
      }
      assertThat(target.toString(StandardCharsets.UTF_8)).isEqualTo("out first\nout \nout \u9f20 third\nout unfinished\n");
    }
  }
}
