package io.entrain.config.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.files.JsonFields;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EarlierRecordingsTest {
  private static JsonNode json(String text) {
    return JsonFields.parse(Path.of("provenance"), text.replace('\'', '"')).node();
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '"', value = {
        "ab, 'folds': 5, true", "cd, 'folds': 5, false", "ab, 'folds': 4, false", "ab, 'smooth': 'none', true", "ab, 'new': 1, true"
      })
  void shouldRecogniseTheSameFilesAndSettings(String sha256, String setting, boolean same) {
    String learned = "{'files': [{'file': 'a', 'sha256': 'ab'}], 'settings': {'folds': 5, 'smooth': 'gaussian 10 ms'}}";
    String other = "{'files': [{'file': 'b', 'sha256': '%s'}], 'settings': {%s}}".formatted(sha256, setting);
    assertThat(EarlierRecordings.haveSameOrigin(json(learned), json(other))).isEqualTo(same);
  }
}
