package io.entrain.recordings.conversion;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.attributes.AttributeTable;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RejectedUnitsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|', quoteCharacter = '`',
      value = {"note == 'quality'|1", "note != \"it's of low quality\"|1", "note == 'a' or quality != 'mua'|2", "(quality=='noise')|2"})
  void shouldKeepNoiseOnlyIfAFilterNamesItsColumn(String filter, int kept) {
    Choice choice = new Choice(2);
    RejectedUnits.drop(AttributeTable.ofRows(2).with("quality", new String[] {"good", "noise"}), Optional.of(filter), choice);
    assertThat(choice.kept()).hasSize(kept);
  }
}
