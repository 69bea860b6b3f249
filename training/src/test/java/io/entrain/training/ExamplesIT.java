package io.entrain.training;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@code OptionsLearnIT} trains the examples. */
class ExamplesIT {
  private static final Path EXAMPLES = Path.of("../examples");

  @Test
  void shouldListEveryExample() throws IOException {
    String list = Files.readString(EXAMPLES.resolve("README.md"));
    try (Stream<Path> folders = Files.list(EXAMPLES).filter(Files::isDirectory)) {
      assertThat(folders).allSatisfy(folder -> assertThat(list).contains("](" + folder.getFileName() + ")"));
    }
  }
}
