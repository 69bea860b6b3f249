package io.entrain.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class Sha256Test {
  @Test
  void shouldDigestAText() {
    assertThat(Sha256.of("abc")).asHexString().isEqualTo("BA7816BF8F01CFEA414140DE5DAE2223B00361A396177A9CB410FF61F20015AD");
  }

  @Test
  void shouldGiveAFileTheFingerprintOfItsText(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("a"), "abc");
    assertThat(Sha256.fingerprint(file)).isEqualTo(Sha256.fingerprint("abc")).isEqualTo("ba7816bf8f01cfea");
  }

  @Test
  void shouldNoticeThatALargeFileWasReplacedByOneOfTheSameSizeAndTime(@TempDir Path directory) throws IOException {
    String text = "a".repeat(5_000_000);
    Path file = Files.writeString(directory.resolve("a"), text + "1");
    Path other = Files.setLastModifiedTime(Files.writeString(directory.resolve("b"), text + "2"), Files.getLastModifiedTime(file));
    assertThat(Sha256.fingerprint(file, Instant.MAX)).isEqualTo(Sha256.fingerprint(file)).isEqualTo(Sha256.fingerprint(text + "1"));

    Files.move(other, file, StandardCopyOption.REPLACE_EXISTING);

    assertThat(Sha256.fingerprint(file)).isEqualTo(Sha256.fingerprint(text + "2"));
  }
}
