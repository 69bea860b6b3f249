package io.entrain.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WriteBehindTest {
  @Test
  void shouldWriteAllBytesOfAFileThatIsForcedMeanwhile(@TempDir Path folder) throws IOException {
    int piece = 1 << 20;
    byte[] content = new byte[40 * piece];
    new SplittableRandom(1).nextBytes(content);
    Path file = folder.resolve("large");

    AtomicFile.write(file, channel -> {
      try (WriteBehind writer = new WriteBehind(channel)) {
        for (int at = 0; at < content.length; at += piece) {
          writer.write(ByteBuffer.wrap(content, at, piece));
        }
      }
    });

    assertThat(Arrays.mismatch(Files.readAllBytes(file), content)).isEqualTo(-1);
  }
}
