package io.entrain.config.loading;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.expression.ValueException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataFileTest {
  @ParameterizedTest
  @CsvSource({"in/a.h5, in/a.h5", "in\\a.h5, in\\a.h5", "in\\a.h5:/weights, in\\a.h5", "in\\b.h5, in/a.h5"})
  void shouldKeepBackslashesOnlyIfTheyWereRecordedForThisFile(String recorded, String shown, @TempDir Path directory)
      throws IOException, ValueException {
    Files.createFile(Files.createDirectory(directory.resolve("in")).resolve("a.h5"));
    Files.writeString(directory.resolve(ParameterSnapshot.FILE_NAME), new ParameterSnapshot(Map.of("file", recorded)).json());
    assertThat(DataFile.of(directory, "in/a.h5").shown()).isEqualTo(shown);
  }
}
