package io.entrain.recordings.session.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PickledNumberTest {
  /** Python has pickled these dictionaries, with protocols 2 to 5. Two have scalars of NumPy, and the last two no number. */
  @ParameterizedTest
  @CsvSource({
    "gAJ9cQBYAgAAAGZzcQFHQD4AAAAAAABzLg==, 30",
    "gASVEgAAAAAAAAB9lIwCZnOUR0AeAAAAAAAAcy4=, 7.5",
    "gAN9cQBYAgAAAGZzcQFLHnMu, 30",
    "gAWVDAAAAAAAAAB9lIwCZnOUTZABcy4=, 400",
    "gASVcQAAAAAAAAB9lIwCZnOUjBVudW1weS5jb3JlLm11bHRpYXJyYXmUjAZzY2FsYXKUk5SMBW51bXB5lIwFZHR5cGWUk5SMAmY4lImIh5RSl"
        + "ChLA4wBPJROTk5K/////0r/////SwB0lGJDCHsUrkfh+i5AlIaUUpRzLg==, 15.49",
    "gAN9cQBYAgAAAGZzcQFjbnVtcHkuY29yZS5tdWx0aWFycmF5CnNjYWxhcgpxAmNudW1weQpkdHlwZQpxA1gCAAAAaThxBImIh3EFUnEGKEsDW"
        + "AEAAAA8cQdOTk5K/////0r/////SwB0cQhiQwgeAAAAAAAAAHEJhnEKUnELcy4=, 30",
    "gASVCgAAAAAAAAB9lIwCZnOUTnMu, ",
    "gASVDgAAAAAAAAB9lIwCZnOUjAIzMJRzLg==, "})
  void shouldFindTheNumberOrNothingInEachBeginningOfAPickle(String base64, Double expected, @TempDir Path folder) throws IOException {
    byte[] pickle = Base64.getDecoder().decode(base64);
    Path file = folder.resolve("ops.npy");
    assertThat(PickledNumber.find(Files.write(file, pickle), "fs")).isEqualTo(Optional.ofNullable(expected));
    for (int length = 0; length < pickle.length; length++) {
      assertThat(PickledNumber.find(Files.write(file, Arrays.copyOf(pickle, length)), "fs").orElse(expected)).isEqualTo(expected);
    }
  }
}
